import { NO_TIMESTAMP } from "@mobilecoin-ts/fog";
import type { LedgerStore } from "@mobilecoin-ts/ledger-store";
import type { WatcherDb } from "@mobilecoin-ts/ledger-sync";
import type { BlockIndex } from "@mobilecoin-ts/transaction";
import { TimestampResultCode } from "@mobilecoin-ts/wire/gen/watcher_pb";
import type { BlockTimestamp } from "./block-provider.ts";

/** A function that returns a block's timestamp. */
export type TimestampSource = (blockIndex: BlockIndex) => BlockTimestamp;

/** The range reads of this module's sources. Each returns 0 for the blocks that only the source itself can look up. */
const USUAL_TIMES = new WeakMap<TimestampSource, (start: number, end: number) => Float64Array | undefined>();

/** Returns the results of `source` for `count` blocks from `start`. A number is a time that was found, in Unix seconds. */
export function readTimes(
  source: TimestampSource,
  start: number,
  count: number,
): (number | BlockTimestamp)[] {
  if (count === 0) return [];
  const usualTimes = USUAL_TIMES.get(source)?.(start, start + count);
  const times: (number | BlockTimestamp)[] = [];
  for (let index = start; index < start + count; index++) {
    // The origin block has no timestamp, even if it is signed.
    const seconds = index === 0 ? 0 : usualTimes?.[index - start];
    times.push(seconds || source(BigInt(index)));
  }
  return times;
}

export function noTimestamp(code: TimestampResultCode): BlockTimestamp {
  return { code, timestamp: NO_TIMESTAMP };
}

/** Returns whether a block has a timestamp, or the search for one has ended. */
export function isTimestampFinal({ code, earlierTime }: BlockTimestamp): boolean {
  return code === TimestampResultCode.TimestampFound || earlierTime !== undefined;
}

/** Returns a source that reports the earliest time at which any watched node signed a block (03 section 2.13.4). */
export function watcherTimestamps(watcher: WatcherDb): TimestampSource {
  const source: TimestampSource = (blockIndex) => {
    try {
      const { result, ...times } = watcher.blockTimestamp(blockIndex);
      return { code: TimestampResultCode[result], ...times };
    } catch {
      return noTimestamp(TimestampResultCode.WatcherDatabaseError);
    }
  };
  USUAL_TIMES.set(source, (start, end) => {
    try {
      return watcher.readUsualTimes(start, end);
    } catch {
      // The source then looks up each block, and reports the error for those that it affects.
      return undefined;
    }
  });
  return source;
}

/**
 * Returns a source that reports when the ledger's own node signed a block. This is sufficient if that node is trusted,
 * as on a devnet.
 */
export function signatureTimestamps(ledger: LedgerStore): TimestampSource {
  const source: TimestampSource = (blockIndex) => {
    const signedAt = blockIndex === 0n ? 0n : ledger.blockSignedAt(blockIndex);
    if (signedAt !== 0n) return { code: TimestampResultCode.TimestampFound, timestamp: signedAt };
    const isOutOfBounds = blockIndex === 0n || blockIndex >= ledger.blockCount();
    return noTimestamp(
      isOutOfBounds ? TimestampResultCode.BlockIndexOutOfBounds : TimestampResultCode.Unavailable,
    );
  };
  USUAL_TIMES.set(source, (start, end) => ledger.ranges.readUsualTimes(start, end));
  return source;
}
