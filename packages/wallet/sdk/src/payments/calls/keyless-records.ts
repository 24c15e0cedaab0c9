/** The records of `CallMarks`. */
import { blake2b256, bytesToHex, utf8 } from "@mobilecoin-ts/crypto";
import { f, message } from "@mobilecoin-ts/wire";
import type { WalletRecords } from "../../store/wallet-records.ts";
import { canonicalLeg, canonicalTerms, payeesOf } from "../model/terms.ts";
import type { Intent, RepeatOrder } from "../plan/intent.ts";

/** A payment in the list of the keyless payments with an equal request. */
export interface KeylessEntry {
  readonly id: string;
  /** Whether the latest call for the payment has not succeeded, because it is running, has failed or was interrupted. */
  readonly isMarked: boolean;
  /** When a wallet object that had sent or waited for the payment saw it paid, in Unix milliseconds, or 0 if none has. */
  readonly paidAt: bigint;
}

/** The record kind of an origin, which is the request that a keyless payment was made for. The record's id is the payment's id. */
const ORIGIN = "keyless payment";
/** The record kind of a list. The record's id is the request. */
const LIST = "keyless request";

// Field 2 of an origin and of an entry is reserved, because stores may have a string there.
const originCodec = message<{ readonly request: string }>("KeylessOrigin", { request: f.string(1) });

const listCodec = message<{ readonly entries: readonly KeylessEntry[] }>("KeylessList", {
  entries: f.repeated(
    1,
    message<KeylessEntry>("KeylessEntry", { id: f.string(1), isMarked: f.bool(3), paidAt: f.uint64(4) }),
  ),
});

/** Returns a string that is equal for payments with the same payees, amounts and request ids, or gifts with the same amount and note. */
export function identifyPayment({ terms, requestIds }: Pick<Intent, "terms" | "requestIds">): string {
  if (terms.purpose !== "pay") return hash([canonicalTerms(terms), terms.detail]);
  const payees = payeesOf(terms).map((leg, i) => `${canonicalLeg(leg)} ${requestIds?.[i] ?? 0n}`);
  return hash(["pay", ...payees.sort()]);
}

/** Returns a string that is equal for sweeps with the same recipient and token. */
function identifySweep({ terms }: Pick<Intent, "terms">): string {
  return hash(["sweep", canonicalTerms({ ...terms, amount: 0n })]);
}

/** Returns the request that a payment without a key is listed under. */
export function identifyOrder(order: RepeatOrder): string {
  return order.isSweep ? identifySweep(order) : identifyPayment(order);
}

function hash(parts: readonly string[]): string {
  return bytesToHex(blake2b256("mobilecoin-ts keyless request", utf8(JSON.stringify(parts))));
}

/** Returns a payment's request, or undefined if its first call had a key. */
export async function findOrigin(records: WalletRecords, id: string): Promise<string | undefined> {
  const bytes = await records.get(ORIGIN, id);
  return bytes && originCodec.decode(bytes).request;
}

export async function storeOrigin(records: WalletRecords, id: string, request: string): Promise<void> {
  await records.update(ORIGIN, id, () => originCodec.encode({ request }));
}

/** Returns a request's payments in the order of their calls. */
export async function readEntries(records: WalletRecords, request: string): Promise<readonly KeylessEntry[]> {
  return decodeEntries(await records.get(LIST, request));
}

/** Changes a request's list atomically, and returns the result. */
export async function updateEntries(
  records: WalletRecords,
  request: string,
  change: (entries: readonly KeylessEntry[]) => readonly KeylessEntry[],
): Promise<readonly KeylessEntry[]> {
  const stored = await records.update(LIST, request, (bytes) => {
    const entries = change(decodeEntries(bytes));
    return entries.length === 0 ? undefined : listCodec.encode({ entries });
  });
  return decodeEntries(stored);
}

function decodeEntries(bytes: Uint8Array | undefined): readonly KeylessEntry[] {
  return bytes === undefined ? [] : listCodec.decode(bytes).entries;
}
