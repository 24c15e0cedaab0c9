import type { ChainSummary } from "@mobilecoin-ts/ledger";
import { type IndexName, LedgerStore } from "../ledger-store.ts";
import { IndexSums } from "./index-sums.ts";
import { StoredChain } from "./stored-chain.ts";

/** A unit of verification work that any thread can run. */
export type VerifyTask = BlocksTask | IndexTask;

/** A task that verifies the blocks in the range [`from`, `to`). */
export interface BlocksTask {
  readonly kind: "blocks";
  readonly from: bigint;
  readonly to: bigint;
  /** The secret for `IndexSums`. If undefined, each key image and output is looked up in the indexes instead. */
  readonly secret: Uint8Array | undefined;
}

/** A task that sums the index entries whose first two key bytes are in the range [`start`, `end`). */
export interface IndexTask {
  readonly kind: "index";
  readonly name: IndexName;
  readonly start: number;
  readonly end: number;
  /** Entries with this value or higher belong to later blocks and are skipped. */
  readonly positionLimit: bigint;
  readonly secret: Uint8Array;
}

export interface VerifyResult {
  /** The summary of the verified blocks. Only block tasks set it. */
  readonly summary?: ChainSummary;
  /** The checksums, in the format of `IndexSums.toBytes`. */
  readonly sums?: Uint8Array;
}

/**
 * Runs a task, keeping the ledger open only for its duration. Mapped pages count toward the memory of the process until
 * every thread has closed the ledger.
 *
 * @throws the same errors as `StoredChain` and `LedgerStore.open`.
 */
export async function runTask(directory: string, task: VerifyTask): Promise<VerifyResult> {
  await using store = LedgerStore.open(directory, { readOnly: true });
  return task.kind === "blocks" ? verifyBlocks(store, task) : sumIndex(store, task);
}

function verifyBlocks(store: LedgerStore, { from, to, secret }: BlocksTask): VerifyResult {
  const sums = secret === undefined ? undefined : new IndexSums(secret);
  const chain = new StoredChain(store, from, sums);
  while (chain.next < to) chain.verifyNext();
  return { summary: chain.summary, ...(sums !== undefined && { sums: sums.toBytes() }) };
}

const LOOKUPS: Readonly<Record<IndexName, (store: LedgerStore, key: Uint8Array) => bigint | undefined>> = {
  keyImages: (store, key) => store.keyImageBlockIndex(key),
  txOutIndexByHash: (store, key) => store.txOutIndexByHash(key),
  txOutIndexByPublicKey: (store, key) => store.txOutIndexByPublicKey(key),
};

function sumIndex(store: LedgerStore, { name, start, end, positionLimit, secret }: IndexTask): VerifyResult {
  const sums = new IndexSums(secret);
  for (const { key, place } of store.indexEntries(name, start, end)) {
    // Skip an entry that the scan returns but a lookup by key does not find, because such an entry is unusable.
    if (place < positionLimit && LOOKUPS[name](store, key) === place) sums.add(name, key, place);
  }
  return { sums: sums.toBytes() };
}
