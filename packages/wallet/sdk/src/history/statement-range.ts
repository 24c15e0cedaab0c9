import type { OwnedOutputs } from "../account/state/owned-outputs.ts";
import type { FogAccess, LedgerAccess } from "../network/ledger-access.ts";
import { readBlock } from "../restore/plan-scan.ts";

/** The inclusive bounds of a statement. Each is a block index or a UTC date, such as `2026-01-31`. */
export interface StatementRange {
  /** Defaults to the first block that the account has scanned. */
  readonly from?: string | undefined;
  /** Defaults to the last synced block. */
  readonly to?: string | undefined;
}

/** Returns a block's timestamp in Unix seconds, if it is known. */
type FindTime = (blockIndex: bigint) => bigint | undefined;

export interface RangeOptions extends StatementRange {
  /** The source of the time at which the account's scan starts. */
  readonly network: FogAccess | LedgerAccess;
  /** Whether the account was created at its first block, so that earlier blocks contain none of its payments. */
  readonly isNewAccount?: boolean;
  /** Supplies the timestamps that the wallet did not receive with its blocks. */
  readonly findTime?: FindTime;
}

const DAY_SECONDS = 86_400n;

/**
 * Returns the first block of a range, and the first block after it. Consecutive ranges share their boundary.
 *
 * @throws RangeError if the range is invalid, includes a block that was not scanned, or needs a timestamp that is unknown.
 */
export async function resolveRange(
  outputs: OwnedOutputs,
  options: RangeOptions,
): Promise<{ start: bigint; end: bigint }> {
  const { coverage } = outputs;
  const scanStart = coverage.kind === "fromBlock" && !options.isNewAccount ? coverage.firstBlock : 0n;
  const { from = String(scanStart), to, network, findTime } = options;
  const blockCount: bigint = outputs.blockCount;
  const resolve = async ({ isDate, value }: Bound, offset: bigint) => {
    const time = value + offset * DAY_SECONDS;
    const index = isDate ? await findBlockAt(outputs, time, blockCount, findTime) : value + offset;
    if (index > blockCount) {
      throw new RangeError(
        `block ${value} is not synced, because the account has scanned ${blockCount} blocks: specify an earlier block, or retry later`,
      );
    }
    if (index >= scanStart) return index;
    if (isDate) {
      const lastSkipped = scanStart - 1n;
      const signedAt =
        lastSkipped === 0n
          ? 0n
          : (findTime?.(lastSkipped) ?? (await readBlock(network, lastSkipped)).signedAt);
      if (signedAt !== undefined && signedAt < time) return scanStart;
    }
    throw new RangeError(
      `the account was scanned from block ${scanStart}, so a statement for this period could lack earlier payments: start the statement at that block, or import the account from an earlier one`,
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
