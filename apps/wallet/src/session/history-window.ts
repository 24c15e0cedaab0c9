import type { HistoryOptions, HistoryEntry as LedgerEntry } from "@mobilecoin-ts/sdk";
import type { PageWallet } from "@mobilecoin-ts/sdk/worker";

/** The number of entries to read at first, which fills Home, and then at a time. */
const FIRST_PAGE = 12;
const LATER_PAGE = 100;

/** The newest part of the SDK's history. It has every entry from block `from` up to `blockCount`, newest first. */
export interface HistoryWindow {
  readonly entries: readonly LedgerEntry[];
  /** The first block that is covered, which is 0 if the window has the whole history. */
  readonly from: bigint;
  readonly blockCount: bigint;
}

export interface HistorySource {
  readonly wallet: Pick<PageWallet, "history">;
  readonly contacts: HistoryOptions["contacts"];
}

/**
 * Returns a window that covers at least the blocks from `from` up to `blockCount`. Throws the same errors as `wallet.history`.
 *
 * @param previous An earlier window whose settled entries are still valid. Those before `from` are not read again.
 */
export async function readWindow(
  source: HistorySource,
  { from, blockCount }: Omit<HistoryWindow, "entries">,
  previous?: HistoryWindow,
): Promise<HistoryWindow> {
  const unsettled = previous?.entries.findLast(({ origin }) => origin === "unsettled");
  const validUntil = unsettled?.blockIndex ?? previous?.blockCount ?? from;
  let read = await extendWindow(source, { entries: [], from: blockCount, blockCount }, FIRST_PAGE);
  while (read.from > from || read.from > validUntil) read = await extendWindow(source, read);
  if (previous === undefined || previous.from >= read.from) return read;
  const older = previous.entries.filter(({ blockIndex }) => blockIndex < read.from);
  return { entries: [...read.entries, ...older], from: previous.from, blockCount };
}

/** Returns the window with about one more page of older entries. Throws the same errors as `wallet.history`. */
export async function extendWindow(
  { wallet, contacts }: HistorySource,
  { entries, from, blockCount }: HistoryWindow,
  limit = LATER_PAGE,
): Promise<HistoryWindow> {
  const older: LedgerEntry[] = [];
  let before = entries.at(-1)?.id;
  for (;;) {
    const page = await wallet.history({ before, limit, contacts });
    // The wallet may have synced beyond `blockCount` in the meantime.
    older.push(...page.entries.filter(({ blockIndex }) => blockIndex < from));
    before = page.cursor;
    if (before === undefined) return { entries: [...entries, ...older], from: 0n, blockCount };
    // The last block may continue on the next page.
    const lastBlock = older.at(-1)?.blockIndex ?? from;
    const whole = older.filter(({ blockIndex }) => blockIndex > lastBlock);
    if (whole.length >= limit * 0.75)
      return { entries: [...entries, ...whole], from: lastBlock + 1n, blockCount };
  }
}
