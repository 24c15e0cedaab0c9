import { NO_TIMESTAMP } from "@mobilecoin-ts/fog";
import { type Logger, sleep as platformSleep, type Sleep, silentLogger } from "@mobilecoin-ts/service";
import type { BlockIndex } from "@mobilecoin-ts/transaction";
import { TimestampResultCode } from "@mobilecoin-ts/wire/gen/watcher_pb";
import type { BlockProvider } from "./block-provider.ts";

const NO_TIMESTAMP_ADVICE =
  "this server is stalled until the block has a timestamp; unless the ledger belongs to a consensus node, run a watcher " +
  "on the archives of nodes that sign blocks, and pass --watcher-db to this server or to its mobilecoind";

export interface PollTimestampOptions {
  /** Cancels the wait, which has no time limit otherwise. */
  readonly signal?: AbortSignal;
  /** How long the watcher may lag before a warning is logged, and the interval between warnings. Defaults to 5 s. */
  readonly watcherTimeoutMs?: number;
  /** @internal Returns the nearest earlier time for a block that no archive has signed. */
  readonly usesEarlierTime?: boolean;
  readonly logger?: Logger;
  readonly sleep?: Sleep;
}

const BEHIND_DELAY_MS = 10;
const ERROR_DELAY_MS = 1_000;

/**
 * Waits for a block's timestamp and returns it in Unix seconds. Returns 2^64−1 for blocks that never have a timestamp
 * (06 section 2.10).
 *
 * @throws the signal's reason if it is aborted.
 */
export async function pollTimestamp(
  provider: Pick<BlockProvider, "timestamp">,
  blockIndex: BlockIndex,
  options: PollTimestampOptions = {},
): Promise<bigint> {
  const { signal, watcherTimeoutMs = 5_000, logger = silentLogger, sleep = platformSleep } = options;
  if (blockIndex === 0n) return NO_TIMESTAMP;
  const log = { block: blockIndex.toString() };
  for (let behindMs = 0; ;) {
    signal?.throwIfAborted();
    const answer = await provider.timestamp(blockIndex).catch((error: unknown) => {
      logger.error({ ...log, err: error }, "Could not obtain timestamp for block, will retry");
      return undefined;
    });
    if (answer?.earlierTime !== undefined) return options.usesEarlierTime ? answer.earlierTime : NO_TIMESTAMP;
    switch (answer?.code) {
      case TimestampResultCode.TimestampFound:
        return answer.timestamp;
      case TimestampResultCode.BlockIndexOutOfBounds:
        logger.warn(log, "block index was out of bounds, so the block has no timestamp");
        return NO_TIMESTAMP;
      case TimestampResultCode.WatcherBehind:
        behindMs += BEHIND_DELAY_MS;
        if (behindMs > watcherTimeoutMs) {
          logger.warn({ ...log, waitedMs: behindMs }, "watcher is still behind on block index");
          behindMs = 0;
        }
        await sleep(BEHIND_DELAY_MS, signal);
        break;
      case TimestampResultCode.Unavailable:
        logger.fatal(
          { ...log, advice: NO_TIMESTAMP_ADVICE },
          "watcher configuration is wrong and timestamps will not be available",
        );
        await sleep(ERROR_DELAY_MS, signal);
        break;
      case TimestampResultCode.WatcherDatabaseError:
        logger.fatal(log, "The watcher database has an error");
        await sleep(ERROR_DELAY_MS, signal);
        break;
      default:
        await sleep(ERROR_DELAY_MS, signal);
    }
  }
}
