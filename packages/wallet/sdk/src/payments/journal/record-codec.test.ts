import { AccountKey, publicAddressCodec } from "@mobilecoin-ts/account";
import { txCodec } from "@mobilecoin-ts/transaction";
import { f, message } from "@mobilecoin-ts/wire";
import { expect, test } from "vitest";
import { createUnsignedAttempt } from "../../testing/attempts.ts";
import { ledgerOfStrangers, MOB, readSigned, walletOf } from "../../testing/people.ts";
import type { PreparedPayment } from "../model/prepared-payment.ts";
import { UNKNOWN_TERMS } from "../model/terms.ts";
import { decodeHeader, decodeRecord, encodeRecord } from "./record-codec.ts";
import {
  encodeTransaction,
  type StoredTransaction,
  transactionFields,
  unsignedCodec,
} from "./record-fields.ts";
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
  readonly unsigned?: StoredTransaction["unsigned"];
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
  unsigned: f.message(10, unsignedCodec, { optional: true }),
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

const readVersion1 = async (fields: Partial<Version1>) => decodeRecord(account, await stored(fields)).summary;

test("a version 1 record with an unsigned transaction waits for its signer", async () => {
  const encoded = encodeTransaction(createUnsignedAttempt("a").built);
  const { unsigned } = message<StoredTransaction>("Transaction", transactionFields).decode(encoded);
  expect(await readVersion1({ attempts: [], unsigned })).toMatchObject({
    state: { kind: "unsigned" },
    attempts: [{ isSigned: false }],
    generation: 0,
  });
});

test("a paid version 1 record has its transaction's outputs, or else those that its key derives", async () => {
  const { state, attempts } = await readVersion1({ paidIn: 7n });
  expect(state).toMatchObject({ outputs: attempts[0]!.outputs });
  const elsewhere = { paidIn: 7n, attempts: [] };
  expect((await readVersion1(elsewhere)).state).toMatchObject({ outputs: [{ amount: { value: 1n } }] });
  expect(await readVersion1({ ...elsewhere, terms: { ...terms, purpose: "adopted" } })).toMatchObject({
    state: { outputs: [] },
    generation: undefined,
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
