import { bytesToHex, equalBytes } from "@mobilecoin-ts/crypto";
import type { Amount } from "@mobilecoin-ts/transaction";
import type { AccountBlock } from "../account/archive/account-blocks.ts";
import type { HistoryEntry } from "./entry.ts";

/** Some of the outputs that an account received and spent in one block. */
export type Flows = AccountBlock;

/** An entry with the flows that it accounts for. */
export interface Explanation {
  readonly entry: HistoryEntry;
  readonly flows: Flows;
}

export function includesKey(keys: readonly Uint8Array[], key: Uint8Array): boolean {
  return keys.some((other) => equalBytes(other, key));
}

/** Returns the flows of one transaction. Each input is identified by its key image or its public key. */
export function selectFlows(
  flows: Flows,
  inputs: readonly Uint8Array[],
  outputKeys: readonly Uint8Array[],
): Flows {
  return {
    ...flows,
    locks: flows.locks.filter(({ publicKey }) => includesKey(outputKeys, publicKey)),
    received: flows.received.filter(({ txOut }) => includesKey(outputKeys, txOut.publicKey)),
    spent: flows.spent.filter(
      ({ keyImage, txOut }) => includesKey(inputs, keyImage) || includesKey(inputs, txOut.publicKey),
    ),
  };
}

export function subtractFlows(flows: Flows, { received, spent }: Flows): Flows {
  return {
    ...flows,
    received: flows.received.filter((output) => !received.includes(output)),
    spent: flows.spent.filter((output) => !spent.includes(output)),
  };
}

/** Returns the inflows minus the outflows for each token whose balance changed, ordered by token id. */
export function sumFlows({
  received,
  spent,
}: Record<"received" | "spent", readonly { readonly amount: Amount }[]>): readonly Amount[] {
  const sums = new Map<bigint, bigint>();
  for (const { amount } of received)
    sums.set(amount.tokenId, (sums.get(amount.tokenId) ?? 0n) + amount.value);
  for (const { amount } of spent) sums.set(amount.tokenId, (sums.get(amount.tokenId) ?? 0n) - amount.value);
  return [...sums]
    .map(([tokenId, value]) => ({ value, tokenId }))
    .filter(({ value }) => value !== 0n)
    .sort((a, b) => Number(a.tokenId - b.tokenId));
}

/**
 * Returns an entry's id, block and time. The id depends only on the ledger: `anchor` is an output's public key, or the token
 * id for the block's unexplained remainder.
 */
export function locateEntry(
  { blockIndex, time }: Flows,
  anchor: Uint8Array | bigint,
): Pick<HistoryEntry, "id" | "blockIndex" | "time"> {
  return {
    id: `${blockIndex}-${typeof anchor === "bigint" ? anchor : bytesToHex(anchor)}`,
    blockIndex,
    time,
  };
}
