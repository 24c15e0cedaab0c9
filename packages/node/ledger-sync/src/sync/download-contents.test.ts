import {
  archiveBlockPath,
  type BlockData,
  encodeArchiveBlock,
  encodeArchiveBlocks,
  mergedArchivePath,
} from "@mobilecoin-ts/ledger";
import { numberedBlock } from "@mobilecoin-ts/ledger/testing";
import { abortable, type Clock } from "@mobilecoin-ts/runtime";
import { silentLogger } from "@mobilecoin-ts/service";
import { describe, expect, test } from "vitest";
import { type ArchiveSourceOptions, archiveFetcher, archiveSource } from "../sources/contents-source.ts";
import { FakeClock } from "../testing/fake-clock.ts";
import { downloadContents, MAX_BLOCKS_AHEAD, SourceRotation } from "./download-contents.ts";

const chain: BlockData[] = [];
while (chain.length < 30) chain.push(numberedBlock(chain.at(-1)?.block));
const headers = chain.map(({ block }) => block);
const singles = chain.map((data) => [archiveBlockPath(data.block.index), encodeArchiveBlock(data)] as const);
const merged = [0, 10, 20].map(
  (first) =>
    [mergedArchivePath(10n, BigInt(first)), encodeArchiveBlocks(chain.slice(first, first + 10))] as const,
);
const FILES: Readonly<Record<string, ReadonlyMap<string, Uint8Array>>> = {
  complete: new Map([...singles, ...merged]),
  lagging: new Map([...singles.slice(0, 15), ...merged.slice(0, 1)]),
  unmerged: new Map(singles),
};

const never = new Promise<never>(() => {});
const stoppedClock: Clock = { now: () => 0, sleep: (_ms, signal) => abortable(never, signal) };

/** Returns in-memory archives of the given kinds, and the requests that they have received. */
function createArchives(kinds: readonly string[]) {
  const requests = { all: 0, served: 0 };
  const options: ArchiveSourceOptions = {
    attempts: 1,
    mergeBuckets: [10n],
    fetch: async (url, init) => {
      const [, , kind = "", ...path] = new URL(String(url)).pathname.split("/");
      requests.all++;
      if (kind === "hung") return abortable(never, init?.signal ?? undefined);
      const bytes = FILES[kind]?.get(path.join("/"));
      if (bytes === undefined) return new Response(null, { status: kind === "down" ? 503 : 404 });
      requests.served++;
      return new Response(new Uint8Array(bytes));
    },
  };
  return { urls: kinds.map((kind, i) => `https://archive.invalid/${i}/${kind}/`), options, requests };
}

type Archives = ReturnType<typeof createArchives>;

async function readWithSync({ urls, options }: Archives, probeClock = stoppedClock) {
  const sources = new SourceRotation(
    urls.map((url) => archiveSource(url, options)),
    probeClock,
  );
  const blocks: BlockData[] = [];
  await downloadContents(
    {
      headers,
      sources,
      rejectionReason: () => undefined,
      clock: stoppedClock,
      log: silentLogger,
      signal: undefined,
    },
    (data) => blocks.push(data) > 0,
  );
  return blocks.map(({ block }) => block);
}

function readWithFetcher({ urls, options }: Archives) {
  const fetcher = archiveFetcher(urls, options);
  return Array.fromAsync(headers, async ({ index }) => (await fetcher.block(index))?.block);
}

describe.each([
  ["a sync", readWithSync],
  ["a fetcher", readWithFetcher],
])("%s with ten archives", (_, read) => {
  test.each(["complete", "down", "lagging", "unmerged"])(
    "downloads only merged files if nine are %s",
    async (kind) => {
      const archives = createArchives([...Array<string>(9).fill(kind), "complete"]);
      expect(await read(archives)).toEqual(headers);
      expect(archives.requests.served).toBe(3);
      expect(archives.requests.all).toBeLessThanOrEqual(kind === "complete" ? 3 : 12);
    },
  );

  test("probes less often if none has merged files", async () => {
    const archives = createArchives(Array<string>(10).fill("unmerged"));
    expect(await read(archives)).toEqual(headers);
    expect(archives.requests.all - chain.length).toBeLessThan(25);
  });
});

test("a hung archive is probed once", async () => {
  const archives = createArchives(["hung", "complete"]);
  let now = 0;
  const expiresOnce: Clock = {
    now: () => now,
    sleep: async (ms, signal) => {
      await (now > 0 ? abortable(never, signal) : new Promise(setImmediate));
      now += ms;
    },
  };
  expect(await readWithSync(archives, expiresOnce)).toEqual(headers);
  expect(archives.requests).toEqual({ all: 4, served: 3 });
});

test("does not time out while it delivers blocks that are already downloaded", async () => {
  const blocks = [...chain];
  while (blocks.length < MAX_BLOCKS_AHEAD + 10) blocks.push(numberedBlock(blocks.at(-1)?.block));
  const source = archiveSource("https://archive.invalid/", {
    mergeBuckets: [BigInt(blocks.length)],
    fetch: async () => new Response(new Uint8Array(encodeArchiveBlocks(blocks))),
  });
  const clock = new FakeClock();
  let taken = 0;
  await downloadContents(
    {
      headers: blocks.map(({ block }) => block),
      sources: new SourceRotation([source], stoppedClock),
      rejectionReason: () => undefined,
      clock,
      log: silentLogger,
      signal: undefined,
    },
    async () => {
      if (taken++ < 4) await clock.sleep(10_000);
      return true;
    },
  );
  expect(taken).toBe(blocks.length);
});
