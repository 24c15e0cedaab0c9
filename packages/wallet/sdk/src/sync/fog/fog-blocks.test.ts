import { Code, ConnectError } from "@connectrpc/connect";
import type { LedgerClient } from "@mobilecoin-ts/fog/client";
import { expect, test } from "vitest";
import { serviceError } from "../../connect/service-error.ts";
import { fogBlocks } from "./fog-blocks.ts";

/** Downloads `total` blocks from a server whose `serve` returns how many of the requested blocks it sends. */
async function download(total: number, outputsPerBlock: number, serve = (length: number) => length) {
  const outputs = new Array(outputsPerBlock);
  const seen = { blocks: 0, requests: 0, roundTrips: 0, maxAhead: 0 };
  let roundTrip: Promise<void> | undefined;
  const blocks: LedgerClient["blocks"] = async ([range]) => {
    const { startBlock, endBlock } = range!;
    seen.requests++;
    seen.maxAhead = Math.max(seen.maxAhead, Number(endBlock) - seen.blocks);
    roundTrip ??= new Promise(setImmediate).then(() => {
      seen.roundTrips++;
      roundTrip = undefined;
    });
    await roundTrip;
    return Array.from({ length: serve(Number(endBlock - startBlock)) }, (_, i) => ({
      index: startBlock + BigInt(i),
      firstTxOutIndex: 0n,
      outputs,
      timestamp: 0n,
    })).reverse();
  };
  for await (const batch of fogBlocks({ blocks }, 0n, BigInt(total), undefined)) {
    expect(batch.every(({ index }, i) => index === BigInt(seen.blocks + i))).toBe(true);
    seen.blocks += batch.length;
  }
  expect(seen.blocks).toBe(total);
  return seen;
}

const failAbove = (limit: number, error: unknown) => (length: number) => {
  if (length > limit) throw error;
  return length;
};
const tooLarge = new ConnectError("too large", Code.ResourceExhausted);
const timeout = serviceError(new ConnectError("slow", Code.DeadlineExceeded), {
  service: "fogLedger",
  uri: "",
});

test("downloads 4,000 small blocks per round trip, and never reads further ahead", async () => {
  expect(await download(40_400, 2)).toMatchObject({ requests: 44, roundTrips: 11, maxAhead: 4000 });
});

test("does not enlarge its requests if the blocks are large", async () => {
  expect((await download(2000, 50)).maxAhead).toBe(400);
});

test.each([
  ["a size limit", failAbove(70, tooLarge)],
  ["a slow link", failAbove(150, timeout)],
  ["partial responses", (length: number) => Math.min(length, 70)],
])("delivers every block in order despite %s", async (_, serve) => {
  expect((await download(5000, 2, serve)).requests).toBeLessThan(200);
});

test.each([tooLarge, timeout])("fails if smaller requests do not help: %s", async (error) => {
  await expect(download(5000, 2, failAbove(0, error))).rejects.toBe(error);
});
