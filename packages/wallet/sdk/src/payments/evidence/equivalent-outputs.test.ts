/** The outputs of an adopted transaction that an equivalent transaction may lack. See docs/internals/adr/0007. */
import { formatMemo, type InputRules } from "@mobilecoin-ts/transaction";
import { expect, test, vi } from "vitest";
import { createTx } from "../../testing/attempts.ts";
import {
  changeAddress,
  createDestinationMemo,
  createOutput,
  openLedger,
  payee,
  payer,
  unrelated,
} from "../../testing/evidence.ts";
import { otherOutput } from "../model/outputs.ts";
import { findEquivalentPayment } from "./equivalent-evidence.ts";
import { LedgerReader } from "./ledger-reader.ts";

const own = payer.defaultSubaddress;
const stamp = new Uint8Array(66).fill(1, 42);
const OUTPUTS = {
  payee: () => createOutput(payee, 1n),
  change: () => createOutput(changeAddress, 1n),
  changeWithMemo: () => createOutput(own, 1n, { memo: createDestinationMemo(1n) }),
  changeWithStamp: () => createOutput(own, 1n, { memo: stamp }),
  lock: () => createOutput(changeAddress, 0n, { memo: stamp }),
  ownWithoutMemo: () => createOutput(own, 1n),
  ownWithUnknownMemo: () => createOutput(own, 1n, { memo: new Uint8Array(66).fill(255) }),
  ownPayee: () =>
    createOutput(own, 1n, {
      memo: formatMemo({
        kind: "authenticatedSender",
        senderHash: new Uint8Array(16),
        mac: new Uint8Array(16),
      }),
    }),
};
type Kind = keyof typeof OUTPUTS;

async function examine(present: Kind[], missing: Kind[], inputRules?: InputRules) {
  const { ledger, source, appendAndSync } = await openLedger();
  const outputs = present.map((kind) => OUTPUTS[kind]());
  await appendAndSync(outputs);
  const { prefix } = createTx([...outputs, ...missing.map((kind) => OUTPUTS[kind]())]);
  const inputs = [undefined, inputRules].map((rules) => ({ ring: [], proofs: [], inputRules: rules }));
  const paid = await findEquivalentPayment(payer, new LedgerReader(source, ledger), { ...prefix, inputs });
  return { paid, outputs: outputs.map(({ publicKey }) => otherOutput("unknown", publicKey)) };
}

test.each<[Kind[], Kind[], boolean]>([
  [["payee", "payee"], ["change", "lock"], true],
  [["payee"], ["changeWithMemo"], true],
  [["payee"], ["changeWithStamp"], true],
  [["payee"], ["ownWithoutMemo", "lock"], true],
  [["ownWithoutMemo"], ["change"], true],
  [["ownPayee"], ["ownWithoutMemo"], true],
  [["change"], [], false],
  [["change"], ["payee"], false],
  [["payee"], ["payee"], false],
  [["payee"], ["ownPayee"], false],
  [["payee"], ["ownWithUnknownMemo"], false],
  [["payee"], ["ownWithoutMemo", "change"], false],
  [["payee"], ["ownWithoutMemo", "changeWithStamp"], false],
  [["payee"], ["ownWithoutMemo", "ownWithoutMemo"], false],
  [["ownWithoutMemo"], ["ownWithoutMemo"], false],
])("a block with %j and without %j is equivalent: %s", async (present, missing, isPaid) => {
  const { paid, outputs } = await examine(present, missing);
  expect(paid).toEqual(isPaid ? { blockIndex: 2n, outputs } : undefined);
});

test("a swap has no equivalent transaction", async () => {
  const rules = {
    requiredOutputs: [],
    maxTombstoneBlock: 0n,
    partialFillOutputs: [],
    partialFillChange: undefined,
    minPartialFillValue: 0n,
  };
  expect((await examine(["payee"], [], rules)).paid).toBeUndefined();
});

test.each<[Kind[], number[]]>([
  [["change", "lock", "payee", "payee"], [2]],
  [["ownWithoutMemo", "payee", "payee"], [1]],
  [["change", "ownWithoutMemo", "ownWithoutMemo"], [1]],
  [
    ["lock", "ownWithoutMemo", "ownWithoutMemo", "ownWithoutMemo"],
    [1, 2],
  ],
])("a search for %j reveals only the keys at %j", async (kinds, positions) => {
  const { remote, source } = await openLedger();
  const query = vi.spyOn(remote, "txOutIndex");
  const outputs = kinds.map((kind) => OUTPUTS[kind]());
  await findEquivalentPayment(payer, new LedgerReader(source, remote), createTx(outputs).prefix);
  expect(query.mock.calls.map(([key]) => key)).toEqual(positions.map((i) => outputs[i]!.publicKey));
});

const [first, second] = [OUTPUTS.ownWithoutMemo(), OUTPUTS.ownWithoutMemo()];

test.each([
  ["the first of two outputs", true, [first, second], first],
  ["the second of two outputs", true, [first, second], second],
  ["only the public key of the sole output", false, [first], { ...unrelated, publicKey: first.publicKey }],
])("a block with a spend and %s of a self-payment is equivalent: %s", async (_, isPaid, outputs, found) => {
  const { ledger, source, input, appendAndSync } = await openLedger();
  await appendAndSync([found], [input.keyImage]);
  const paid = await findEquivalentPayment(payer, new LedgerReader(source, ledger), createTx(outputs).prefix);
  expect(paid).toEqual(
    isPaid ? { blockIndex: 2n, outputs: [otherOutput("unknown", found.publicKey)] } : undefined,
  );
});
