import { AccountKey, publicAddressCodec } from "@mobilecoin-ts/account";
import { txCodec } from "@mobilecoin-ts/transaction";
import { f, message } from "@mobilecoin-ts/wire";
import { expect, test } from "vitest";
import { ledgerOfStrangers, MOB, readSigned, walletOf } from "../../testing/people.ts";
import type { PreparedPayment } from "../model/prepared-payment.ts";
import { UNKNOWN_TERMS } from "../model/terms.ts";
import { decodeHeader, decodeRecord, encodeRecord } from "./record-codec.ts";
import { newRecord, transition } from "./state.ts";

const account = AccountKey.random();
const to = AccountKey.random().defaultSubaddress;
const terms = { purpose: "pay", tokenId: 0n, amount: 1n, recipients: Object.freeze([to]) };

interface Version1 {
  readonly version: number;
  readonly id: string;
  readonly terms: typeof terms;
  readonly attempts: readonly PreparedPayment[];
  readonly isSent: boolean;
  readonly refusal: string | undefined;
  readonly paidIn: bigint | undefined;
  readonly voidReason: string;
}

/** The record as release 0.2 wrote it. */
const version1 = message<Version1>("PaymentRecord", {
  version: f.uint32(1),
  id: f.string(2),
  terms: f.message(
    3,
    message("PaymentTerms", {
      purpose: f.string(1),
      tokenId: f.uint64(2),
      amount: f.uint64(3),
      recipients: f.repeated(4, publicAddressCodec),
    }),
  ),
  attempts: f.repeated(
    4,
    message<PreparedPayment>("PaymentAttempt", {
      tx: f.message(1, txCodec),
      txHash: f.bytes(2),
      fee: f.uint64(3),
      tombstoneBlock: f.uint64(4),
      outputPublicKey: f.bytes(5),
      confirmationNumber: f.bytes(6),
    }),
  ),
  isSent: f.bool(5),
  refusal: f.string(6, { optional: true }),
  paidIn: f.uint64(7, { optional: true }),
  voidReason: f.string(8),
});

async function stored(fields: Partial<Version1>): Promise<Uint8Array> {
  const ledger = ledgerOfStrangers();
  ledger.fund(account.defaultSubaddress, [MOB]);
  await using wallet = await walletOf(account, ledger);
  const attempts = [await readSigned(wallet, await wallet.prepare({ to, amount: 1n }))];
  const nothing = { isSent: false, refusal: undefined, paidIn: undefined, voidReason: "" };
  return version1.encode({ version: 1, id: "order-1", terms, attempts, ...nothing, ...fields });
}

test.each<[Partial<Version1>, object, boolean]>([
  [{}, { kind: "prepared" }, true],
  [{ isSent: true }, { kind: "pending", sender: undefined }, true],
  [{ isSent: true, refusal: "TxFeeError" }, { kind: "refused", result: "TxFeeError" }, true],
  [{ voidReason: "discarded" }, { kind: "abandoned" }, true],
  [{ voidReason: "expired" }, { kind: "void", reason: "expired" }, false],
  [{ isSent: true, paidIn: 7n }, { kind: "paid", blockIndex: 7n }, false],
])("a version 1 record with %o is converted", async (fields, state, isOpen) => {
  const bytes = await stored(fields);
  const { summary: record, embedded = [] } = decodeRecord(account, bytes);
  expect(record).toMatchObject({ id: "order-1", terms, state, attempts: [{ isExposed: true }] });
  expect(decodeHeader(bytes).isOpen).toBe(isOpen);
  const attempts = embedded.map(({ built: _, ...attempt }) => attempt);
  expect(decodeRecord(account, encodeRecord(record))).toEqual({
    summary: { ...record, attempts, allAttempts: attempts },
  });
});

test("a record of a later release is rejected", async () => {
  const bytes = await stored({ version: 5 });
  expect(() => decodeRecord(account, bytes)).toThrow(expect.objectContaining({ code: "StoreTooNew" }));
});

test("a cancel request has a version that release 0.5 rejects, until the ledger contains the cancellation", () => {
  const barred = transition(newRecord({ id: "key", terms: UNKNOWN_TERMS }, 0n), {
    type: "cancelRequested",
    isFinal: true,
  });
  const cancelled = { ...barred, state: { kind: "void", reason: "keyReused", isCancelled: true } } as const;
  const header = message<{ version: number }>("Header", { version: f.uint32(1) });
  expect([barred, cancelled].map((record) => header.decode(encodeRecord(record)).version)).toEqual([4, 3]);
  expect(decodeRecord(account, encodeRecord(barred)).summary).toMatchObject({
    cancelRequest: "barred",
    discards: 1,
  });
});
