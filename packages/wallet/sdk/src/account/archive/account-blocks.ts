import type { BlockIndex } from "@mobilecoin-ts/transaction";
import type { Lock } from "../outputs/lock-output.ts";
import type { UnverifiedTxOut, WalletTxOut } from "../outputs/wallet-tx-out.ts";
import { type ChunkSummary, type Entries, listBlocks } from "./history-chunk.ts";

/** The outputs that an account received and spent in one block, in ledger order. */
export interface AccountBlock {
  readonly blockIndex: BlockIndex;
  /** The block's timestamp in Unix seconds, if known. */
  readonly time: bigint | undefined;
  /** The received outputs in their current state. Unverified outputs have no key image. */
  readonly received: readonly (WalletTxOut | UnverifiedTxOut)[];
  readonly spent: readonly WalletTxOut[];
  readonly locks: readonly Lock[];
}

export interface BlockQuery {
  /** The lowest block index to include. */
  readonly from?: BlockIndex | undefined;
  /** The block index at which the range ends. That block is excluded. */
  readonly to?: bigint | undefined;
  readonly limit: number;
  /** Whether the page starts at the oldest block in the range, instead of the newest. */
  readonly oldestFirst?: boolean | undefined;
}

/** A part of the spent history, in memory or in the store. */
export interface HistoryPart extends Pick<ChunkSummary, "span"> {
  /** Returns the same result as `listBlocks`, at a lower cost than reading the entries. */
  readBlockList?(): Promise<readonly BlockIndex[]>;
  readEntries(): Entries | Promise<Entries>;
}

/**
 * Returns a page of the blocks in which an account received or spent outputs. It reads only the parts that contribute
 * to the page, one at a time.
 *
 * @param unspent The outputs that are not in any of the parts.
 */
export async function readAccountBlocks(
  unspent: readonly UnverifiedTxOut[],
  parts: readonly HistoryPart[],
  { from = 0n, to = 1n << 64n, limit, oldestFirst }: BlockQuery,
): Promise<AccountBlock[]> {
  const compare = (a: BlockIndex, b: BlockIndex) => Number(oldestFirst ? a - b : b - a);
  const selectPage = (blocks: readonly BlockIndex[]) =>
    [...new Set(blocks.filter((block) => block >= from && block < to))].sort(compare).slice(0, limit);
  const findStart = ({ span }: HistoryPart) => (oldestFirst ? (span?.first ?? from) : (span?.last ?? to));

  let page = selectPage(unspent.map(({ blockIndex }) => blockIndex));
  const firstBlocks = new Map<HistoryPart, BlockIndex | undefined>();
  const inRange = parts.filter(({ span }) => span === undefined || (span.first < to && span.last >= from));
  for (const part of inRange.sort((a, b) => compare(findStart(a), findStart(b)))) {
    const end = page[limit - 1];
    if (end !== undefined && compare(end, findStart(part)) < 0) break;
    const own = selectPage((await part.readBlockList?.()) ?? listBlocks(await part.readEntries()));
    firstBlocks.set(part, own[0]);
    page = selectPage([...page, ...own]);
  }

  const blocks = new Map<
    BlockIndex | undefined,
    { blockIndex: BlockIndex; received: UnverifiedTxOut[]; spent: WalletTxOut[]; locks: Lock[] }
  >(page.map((blockIndex) => [blockIndex, { blockIndex, received: [], spent: [], locks: [] }]));
  for (const output of unspent) blocks.get(output.blockIndex)?.received.push(output);
  for (const [part, firstBlock] of firstBlocks) {
    if (!blocks.has(firstBlock)) continue;
    const { spent, locks } = await part.readEntries();
    for (const lock of locks) blocks.get(lock.blockIndex)?.locks.push(lock);
    for (const output of spent) {
      blocks.get(output.blockIndex)?.received.push(output);
      blocks.get(output.spentIn)?.spent.push(output);
    }
  }
  return [...blocks.values()].map((block) => ({
    ...block,
    received: sortOldestFirst(block.received),
    spent: sortOldestFirst(block.spent),
    time: block.received[0]?.receivedAt ?? block.spent[0]?.spentAt,
  }));
}

/** Sorts outputs in place, oldest first. This takes linear time if they are already nearly sorted. */
export function sortOldestFirst<Output extends UnverifiedTxOut>(outputs: Output[]): Output[] {
  return outputs.sort((a, b) => (a.globalIndex < b.globalIndex ? -1 : 1));
}
