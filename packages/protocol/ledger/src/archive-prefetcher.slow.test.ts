import { sleep } from "@mobilecoin-ts/runtime";
import { f, message } from "@mobilecoin-ts/wire";
import { beforeEach, expect, onTestFinished, test, vi } from "vitest";
import { ArchiveFetcher } from "./archive-fetcher.ts";

const MIB = 1024 * 1024;
const CHUNK_BYTES = 200_000;
const DCAP_BYTES = 20_700;
const SPEED = 1_000_000;
const codec = message<{ block: Uint8Array }>("Merged", { block: f.bytesView(1) });

beforeEach(() => {
  vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout", "performance", "Date"] });
  vi.setTimerTickMode("nextTimerAsync");
  return () => void vi.useRealTimers();
});

/** An archive's speed in bytes per second, or its fault. */
type Behavior = number | "hung" | "down" | "empty";

/** Returns a reader of simulated archives, and the counters of their traffic. */
function createReader(
  behaviors: readonly Behavior[],
  end: bigint,
  findBlockBytes: (first: bigint) => number,
  sizes = [100, 1_000, 10_000],
) {
  const traffic = { sent: 0, read: 0, open: 0 };
  const stop = new AbortController();
  onTestFinished(() => stop.abort());
  async function* send(block: Uint8Array, count: number, speed: number, signal: AbortSignal | undefined) {
    traffic.open++;
    try {
      for (let at = 0, credit = 0; at < count * block.length;) {
        if (credit <= 0) {
          credit += Math.min(CHUNK_BYTES, speed, count * block.length - at);
          await sleep((1_000 * credit) / speed, signal);
        }
        const part = block.subarray(at % block.length).subarray(0, credit);
        at += part.length;
        credit -= part.length;
        traffic.sent += part.length;
        yield part;
      }
    } finally {
      traffic.open--;
    }
  }
  const fetcher = new ArchiveFetcher({
    urls: behaviors.map((_, i) => `https://archive.invalid/${i}/`),
    async openFile({ pathname }, signal) {
      const [, archive, size, hex] = /^\/(\d+)\/merged-(\d+)\/.*\/(\w+)\.pb$/.exec(pathname)!;
      const behavior = behaviors[Number(archive)]!;
      await sleep(behavior === "hung" ? 1e6 : 50, signal);
      if (behavior === "down" || behavior === "hung") throw new Error("unavailable");
      if (!sizes.includes(Number(size))) return undefined;
      const block = codec.encode({ block: new Uint8Array(findBlockBytes(BigInt(`0x${hex}`))) });
      return behavior === "empty"
        ? send(block, 0, SPEED, signal)
        : send(block, Number(size), behavior, signal);
    },
  });
  /** Reads the first `count` blocks, and returns the speed as a multiple of one connection's. */
  async function read(count = end): Promise<number> {
    const startedAt = performance.now();
    for (let index = 0n; index < count;) {
      const run = await fetcher.takeMerged(index, 50, stop.signal, undefined, (later) => later < end);
      if (run === undefined) throw new Error(`no merged file has block ${index}`);
      index += BigInt(run.blocks.length);
      for (const { length } of run.blocks) traffic.read += length;
      // Reading each block as it arrives would make the test slow.
      if (run.blocks.length < 50) await sleep(20);
    }
    return (1_000 * traffic.read) / (performance.now() - startedAt) / SPEED;
  }
  return { traffic, read, stop };
}

const TEN = Array<Behavior>(10).fill(SPEED);

test.each([
  [1_100, 10_000n, undefined],
  [DCAP_BYTES, 10_000n, undefined],
  [4_000, 4_000n, [100]],
])("five archives share blocks of %i bytes (%s blocks, file sizes %j)", async (bytes, end, sizes) => {
  const { traffic, read } = createReader(TEN.slice(5), end, () => bytes, sizes);
  expect(await read()).toBeGreaterThan(3);
  expect(traffic.sent).toBeLessThan(1.05 * traffic.read);
});

test.each<[Behavior, number]>([
  [20_000, 0],
  [20_000, 3],
  [300_000, 3],
  ["hung", 3],
  ["down", 3],
  ["empty", 3],
])("one archive (%s, at position %i) does not hold nine others back", async (behavior, position) => {
  const { read } = createReader(TEN.with(position, behavior), 3_600n, () => DCAP_BYTES, [100]);
  expect(await read()).toBeGreaterThan(6);
});

test.each([
  ["DCAP blocks", () => DCAP_BYTES],
  ["blocks that grow unexpectedly", (first: bigint) => (first === 0n ? 4_000 : DCAP_BYTES)],
  ["oversized blocks", (first: bigint) => (first === 0n ? 4_000 : 12 * MIB)],
])("stays within the budget with %s while the reader pauses, and stops on an abort", async (_, findBytes) => {
  const { traffic, read, stop } = createReader(TEN, 1_000_000n, findBytes);
  await read(950n);
  await sleep(25_000);
  expect(traffic.sent - traffic.read).toBeGreaterThan(30 * MIB);
  expect(traffic.sent - traffic.read).toBeLessThan(48 * MIB);
  stop.abort();
  await sleep(1);
  expect(traffic.open).toBe(0);
});

test("resumes files that are larger than their reservations", async () => {
  const { traffic, read } = createReader(TEN.slice(5), 5_000n, (first) => (first === 0n ? 1_100 : 3_000));
  await read();
  expect(traffic.sent).toBeLessThan(1.05 * traffic.read);
});

test("uses large files if the archives have no others", async () => {
  const { traffic, read } = createReader(TEN.slice(5), 10_000n, () => 100, [10_000]);
  await read();
  expect(traffic.read).toBe(10_000 * 100);
});
