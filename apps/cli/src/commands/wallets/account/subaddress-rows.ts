import {
  CHANGE_SUBADDRESS,
  encodePrintable,
  GIFT_CODE_SUBADDRESS,
  type PublicAddress,
} from "@mobilecoin-ts/account";
import { formatTokenAmount, type Snapshot, type UnverifiedTxOut } from "@mobilecoin-ts/sdk";
import type { TokenSource } from "@mobilecoin-ts/sdk/internal/values";
import type { NamedAccount } from "../../../wallet/account-store.ts";
import type { SubaddressStore } from "../../../wallet/subaddress-store.ts";

/** Amounts in smallest units, keyed by token id. */
export type Balances = ReadonlyMap<bigint, bigint>;

/** One subaddress of an account, with its totals. */
export interface SubaddressRow {
  readonly index: bigint;
  readonly name: string | undefined;
  /** The address code, or undefined for reserved subaddresses, which must not be shared. */
  readonly address: string | undefined;
  readonly received: Balances;
  readonly balances: Balances;
}

const RESERVED: ReadonlyMap<bigint, string> = new Map([
  [CHANGE_SUBADDRESS, "(change)"],
  [GIFT_CODE_SUBADDRESS, "(gift codes)"],
]);

/**
 * Returns a row for the default subaddress, for each subaddress that the user created, and for any other subaddress
 * that has received funds.
 */
export function subaddressRows(
  snapshot: Snapshot,
  { key }: NamedAccount,
  notes: SubaddressStore,
): readonly SubaddressRow[] {
  const names = new Map(notes.list().map(({ index, name }) => [index, name]));
  const received = receivedBySubaddress(snapshot);
  const indices = new Set([0n, ...names.keys(), ...received.keys()]);
  return [...indices].sort(ascending).map((index) => {
    const reserved = RESERVED.get(index);
    return {
      index,
      name: reserved ?? names.get(index),
      address: reserved === undefined ? codeOf(key.subaddress(index)) : undefined,
      received: received.get(index) ?? new Map(),
      balances: unspent(snapshot, index),
    };
  });
}

function receivedBySubaddress({ outputs, unverified }: Snapshot): ReadonlyMap<bigint, Balances> {
  const sums = new Map<bigint, Map<bigint, bigint>>();
  for (const { subaddressIndex, amount } of [...outputs, ...unverified]) {
    const subaddressTotals = sums.get(subaddressIndex) ?? new Map<bigint, bigint>();
    subaddressTotals.set(amount.tokenId, (subaddressTotals.get(amount.tokenId) ?? 0n) + amount.value);
    sums.set(subaddressIndex, subaddressTotals);
  }
  return sums;
}

/** Returns the unspent total of each token, for one subaddress or for the whole account. */
export function unspent({ outputs }: Snapshot, subaddress?: bigint): Balances {
  return totals(
    outputs.filter(({ spentIn }) => spentIn === undefined),
    subaddress,
  );
}

/** Returns the total of each token in these outputs, for one subaddress or for all of them. */
export function totals(outputs: readonly UnverifiedTxOut[], subaddress?: bigint): Balances {
  const sums = new Map<bigint, bigint>();
  for (const { subaddressIndex, amount } of outputs) {
    if (subaddress !== undefined && subaddress !== subaddressIndex) continue;
    sums.set(amount.tokenId, (sums.get(amount.tokenId) ?? 0n) + amount.value);
  }
  return sums;
}

/** Returns the balances sorted by token id. */
export function sorted(balances: Balances): readonly (readonly [tokenId: bigint, value: bigint])[] {
  return [...balances].sort(([a], [b]) => ascending(a, b));
}

export function jsonOf(balances: Balances): readonly object[] {
  return sorted(balances).map(([tokenId, value]) => ({ tokenId, value }));
}

export function textOf(balances: Balances, network: TokenSource): string {
  if (balances.size === 0) return formatTokenAmount(0n);
  return sorted(balances)
    .map(([tokenId, value]) => formatTokenAmount(value, tokenId, network))
    .join(", ");
}

function ascending(a: bigint, b: bigint): number {
  return Number(a > b) - Number(a < b);
}

export function codeOf(address: PublicAddress): string {
  return encodePrintable({ kind: "publicAddress", address });
}
