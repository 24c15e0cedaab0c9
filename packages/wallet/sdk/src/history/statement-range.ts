import type { OwnedOutputs } from "../sync/owned-outputs.ts";

/** The inclusive bounds of a statement. Each is a block index or a UTC date, such as `2026-01-31`. */
export interface StatementRange {
  /** Defaults to the first block. */
  readonly from?: string | undefined;
  /** Defaults to the last synced block. */
  readonly to?: string | undefined;
}

/** Returns a block's timestamp in Unix seconds, if it is known. */
export type FindTime = (blockIndex: bigint) => bigint | undefined;

const DAY_SECONDS = 86_400n;

/**
 * Returns the first block of a range, and the first block after it. Consecutive ranges share their boundary.
 *
 * @throws RangeError if the range is invalid, names a block that is not synced, or needs a timestamp that is unknown.
 */
export async function resolveRange(
  outputs: OwnedOutputs,
  { from = "0", to }: StatementRange,
  findTime: FindTime | undefined,
): Promise<{ start: bigint; end: bigint }> {
  const blockCount: bigint = outputs.blockCount;
  const resolve = async ({ isDate, value }: Bound, offset: bigint) => {
    if (isDate) return findBlockAt(outputs, value + offset * DAY_SECONDS, blockCount, findTime);
    if (value + offset <= blockCount) return value + offset;
    throw new RangeError(
      `block ${value} is not synced, because the account has scanned ${blockCount} blocks: specify an earlier block, or retry later`,
    );
  };
  const first = parseBound(from);
  const last = to === undefined ? undefined : parseBound(to);
  const start = await resolve(first, 0n);
  const end = last === undefined ? blockCount : await resolve(last, 1n);
  if (start > end || (first.isDate === last?.isDate && first.value > last.value))
    throw new RangeError(`the range ends (${to}) before it starts (${from}): swap the two bounds`);
  return { start, end };
}

/** A block index, or the start of a day in Unix seconds. */
interface Bound {
  readonly isDate: boolean;
  readonly value: bigint;
}

function parseBound(text: string): Bound {
  if (/^\d{1,20}$/.test(text)) return { isDate: false, value: BigInt(text) };
  const time = Date.parse(`${text}T00:00:00Z`);
  // `Date.parse` accepts days that a month does not have.
  if (Number.isNaN(time) || new Date(time).toISOString().slice(0, 10) !== text)
    throw new RangeError("invalid statement bound: expected a block index, or a date such as 2026-01-31");
  return { isDate: true, value: BigInt(time / 1000) };
}

/** Returns the index that follows the account's last block before a time, which is in Unix seconds. */
async function findBlockAt(
  outputs: OwnedOutputs,
  time: bigint,
  blockCount: bigint,
  findTime: FindTime | undefined,
): Promise<bigint> {
  let [low, high] = [0n, blockCount];
  while (low < high) {
    const middle = (low + high) / 2n;
    const [block] = await outputs.readBlocks({ from: middle, to: high, limit: 1, oldestFirst: true });
    const signedAt = block && (block.time ?? findTime?.(block.blockIndex));
    // The origin block is never signed, and precedes every date.
    if (block !== undefined && signedAt === undefined && block.blockIndex > 0n)
      throw new RangeError(
        `block ${block.blockIndex} has no timestamp: specify block indices instead of dates. A ledger that is synced from archives has no timestamps, so for dates, run the wallet service with --watcher-db and wait until its watcher has reached that block`,
      );
    if (block !== undefined && (signedAt ?? 0n) < time) low = block.blockIndex + 1n;
    else high = middle;
  }
  return low;
}
