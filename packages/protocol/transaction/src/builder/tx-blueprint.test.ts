import { fromBinary, toBinary } from "@bufbuild/protobuf";
import {
  type TxBlueprint as TxBlueprintMessage,
  TxBlueprintSchema,
} from "@mobilecoin-ts/wire/gen/external_pb";
import { describe, expect, test } from "vitest";
import { EmptyMemoBuilder } from "../memos/memo-builders/empty-memo-builder.ts";
import type { MemoBuilder } from "../memos/memo-builders/memo-builder.ts";
import { RthMemoBuilder } from "../memos/memo-builders/rth-memo-builder.ts";
import { SignedContingentInputBuilder } from "../swaps/sci-builder.ts";
import { withMembershipProofs } from "../swaps/signed-contingent-input.ts";
import { LocalRingSigner } from "../tx/ring-signer.ts";
import { blockVersion } from "../tx-out/block-version.ts";
import { DEFAULT_MINIMUM_FEE } from "../tx-out/constants.ts";
import { reservedSubaddresses } from "./reserved-subaddresses.ts";
import { TestWorld } from "./testing-world.ts";
import { TransactionBuilder } from "./transaction-builder.ts";
import { unsignedTxFromBlueprint } from "./tx-blueprint.ts";
import { decodeTxBlueprint, encodeTxBlueprint } from "./tx-blueprint-codec.ts";
import { signUnsignedTx } from "./unsigned-tx.ts";

const V3 = blockVersion(3);
const mob = (value: bigint) => ({ value, tokenId: 0n });
const history = () => new RthMemoBuilder({ destinationMemo: true, paymentRequestId: 7n });

/** Returns a builder with every kind of ring and output. Its keys and hints are identical on each call. */
function payment(memoBuilder?: MemoBuilder) {
  const world = new TestWorld(V3, "blueprint");
  const { random } = world;
  const [alice, bob] = [world.account(), world.account()];
  const credentials = world.credentials(world.fund(alice, mob(9n)));
  const offer = new SignedContingentInputBuilder({ blockVersion: V3, credentials, random });
  offer.addRequiredOutput(mob(5n), alice.defaultSubaddress);
  const sci = offer.build(new LocalRingSigner(alice));
  const builder = new TransactionBuilder({
    blockVersion: V3,
    fee: mob(DEFAULT_MINIMUM_FEE),
    memoBuilder,
    random,
  });
  builder.addInput(world.credentials(world.fund(bob, mob(DEFAULT_MINIMUM_FEE + 6n))));
  builder.addPresignedInput(withMembershipProofs(sci, world.proofsOf(sci.txOutGlobalIndices)));
  builder.addOutput(mob(7n), alice.subaddress(3n));
  builder.addChangeOutput(mob(3n), reservedSubaddresses(bob));
  builder.setTombstoneBlock(150n);
  return { world, bob, builder };
}

const { world, bob, builder } = payment();
const blueprint = builder.buildBlueprint();

describe("a blueprint", () => {
  const expected = payment(history()).builder.buildUnsigned();

  test("becomes the valid transaction that a builder with the same memo policy would create", () => {
    const unsigned = unsignedTxFromBlueprint(blueprint, history());
    expect(unsigned).toEqual(expected);
    expect(unsigned.txPrefix).not.toEqual(builder.buildUnsigned().txPrefix);
    world.validate(signUnsignedTx(unsigned, { signer: new LocalRingSigner(bob) }));
  });

  test("may list its change before its other outputs", () => {
    const reversed = { ...blueprint, outputs: blueprint.outputs.toReversed() };
    expect(unsignedTxFromBlueprint(reversed, history())).toEqual(expected);
  });

  test("cannot mix tokens before block version 3", () => {
    const mixed = { ...blueprint, blockVersion: 2, fee: { value: 1n, tokenId: 1n } };
    expect(() => unsignedTxFromBlueprint(mixed, new EmptyMemoBuilder())).toThrow(
      expect.objectContaining({ code: "MixedTransactionsNotAllowed" }),
    );
  });
});

describe("the encoding of a blueprint", () => {
  const encoded = encodeTxBlueprint(blueprint);

  test("matches the API message", () => {
    const api = fromBinary(TxBlueprintSchema, encoded, { readUnknownFields: false });
    expect(api.outputs.map(({ output }) => output.case)).toEqual(["sci", "recipient", "change"]);
    expect(decodeTxBlueprint(toBinary(TxBlueprintSchema, api))).toEqual(blueprint);
  });

  test.each<[string, (api: TxBlueprintMessage) => unknown]>([
    ["fee", (api) => Object.assign(api, { fee: undefined })],
    ["outputs[1]", (api) => Object.assign(api.outputs[1]!, { output: { case: undefined } })],
    [
      "outputs[1].recipient.e_fog_hint",
      (api) => Object.assign(api.outputs[1]!.output.value!, { eFogHint: undefined }),
    ],
    [
      "outputs[2].change.tx_private_key",
      (api) => Object.assign(api.outputs[2]!.output.value!, { txPrivateKey: undefined }),
    ],
  ])("requires %s", (field, remove) => {
    const api = fromBinary(TxBlueprintSchema, encoded);
    remove(api);
    expect(() => decodeTxBlueprint(toBinary(TxBlueprintSchema, api))).toThrow(
      expect.objectContaining({ code: "MissingField", data: { field } }),
    );
  });
});
