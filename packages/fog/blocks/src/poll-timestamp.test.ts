import { NO_TIMESTAMP } from "@mobilecoin-ts/fog";
import { TimestampResultCode } from "@mobilecoin-ts/wire/gen/watcher_pb";
import { expect, test } from "vitest";
import type { BlockProvider, BlockTimestamp } from "./block-provider.ts";
import { BlockProviderError } from "./error.ts";
import { pollTimestamp } from "./poll-timestamp.ts";
import { noTimestamp } from "./timestamps.ts";

const found: BlockTimestamp = { code: TimestampResultCode.TimestampFound, timestamp: 1_700_000_000n };

/** Polls scripted responses, and returns the delays between them and the final result. */
async function poll(...answers: readonly (BlockTimestamp | Error)[]) {
  const waits: number[] = [];
  const left = answers.values();
  const provider: Pick<BlockProvider, "timestamp"> = {
    timestamp: async () => {
      const answer = left.next().value;
      if (answer === undefined || answer instanceof Error) throw answer;
      return answer;
    },
  };
  const timestamp = await pollTimestamp(provider, 5n, { sleep: async (ms) => void waits.push(ms) });
  return { timestamp, waits };
}

test("waits indefinitely for a timestamp", async () => {
  const behind = noTimestamp(TimestampResultCode.WatcherBehind);
  const unavailable = noTimestamp(TimestampResultCode.Unavailable);
  const broken = noTimestamp(TimestampResultCode.WatcherDatabaseError);
  const away = new BlockProviderError("Grpc", "away");
  expect(await poll(behind, behind, unavailable, broken, away, found)).toEqual({
    timestamp: found.timestamp,
    waits: [10, 10, 1_000, 1_000, 1_000],
  });
});

test("does not wait for blocks that never have a timestamp", async () => {
  expect(await poll(noTimestamp(TimestampResultCode.BlockIndexOutOfBounds))).toEqual({
    timestamp: NO_TIMESTAMP,
    waits: [],
  });
});

test("stops waiting when the signal is aborted", async () => {
  const provider = { timestamp: async () => noTimestamp(TimestampResultCode.WatcherBehind) };
  await expect(pollTimestamp(provider, 5n, { signal: AbortSignal.timeout(30) })).rejects.toThrow();
});
