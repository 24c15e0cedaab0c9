/** The outputs of an adopted transaction that an equivalent transaction may lack. See docs/adr/0007. */
import { formatMemo, type InputRules } from "@mobilecoin-ts/transaction";
import { expect, test } from "vitest";
import { createTx } from "../../testing/attempts.ts";
import {
  changeAddress,
  createDestinationMemo,
  createOutput,
  openLedger,
  payee,
  payer,
} from "../../testing/evidence.ts";
import { otherOutput } from "../outputs.ts";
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
