import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout } from "node:timers/promises";
import {
  archiveBlockPath,
  type BlockData,
  encodeArchiveBlock,
  encodeArchiveBlocks,
  mergedArchivePath,
} from "@mobilecoin-ts/ledger";
import { numberedBlock } from "@mobilecoin-ts/ledger/testing";
import { importArchive, LedgerStore } from "@mobilecoin-ts/ledger-store";
import { systemClock } from "@mobilecoin-ts/runtime";
import { VirtualClock } from "@mobilecoin-ts/service/internal/virtual-clock";
import { afterAll, beforeAll, describe, expect, onTestFinished, test, vi } from "vitest";
import { networkOfPeers } from "../network/quorum-set-json.ts";
import { fileDestination } from "../publish/file-destination.ts";
import { archiveFetcher, archiveSource } from "../sources/contents-source.ts";
import { serveArchive } from "../testing/archive-server.ts";
import { fakePeer } from "../testing/fake-sources.ts";
import { catchUp } from "./follow-ledger.ts";

const chain: BlockData[] = [];
while (chain.length < 300) chain.push(numberedBlock(chain.at(-1)?.block));
const directory = mkdtempSync(join(tmpdir(), "slow-archives-"));
const [merged, unmerged] = [join(directory, "merged"), join(directory, "unmerged")];

beforeAll(async () => {
  for (const [i, data] of chain.entries()) {
    const { index } = data.block;
    for (const archive of [merged, unmerged])
      await fileDestination(archive).write(archiveBlockPath(index), encodeArchiveBlock(data));
    if (i % 100 === 0)
      await fileDestination(merged).write(
        mergedArchivePath(100n, index),
        encodeArchiveBlocks(chain.slice(i, i + 100)),
      );
  }
});
afterAll(() => rmSync(directory, { recursive: true }));

/** Yields `fastBytes` of a file, and then ten bytes per second, so that its download never times out. */
async function* trickle(bytes: Uint8Array, fastBytes: number, sleep: (ms: number) => Promise<void>) {
  yield bytes.subarray(0, fastBytes);
  for (let sent = fastBytes; sent < bytes.length; sent++) {
    await sleep(100);
    yield bytes.subarray(sent, sent + 1);
  }
}

/** Serves an archive that trickles in real time until the signal aborts. */
function serveTrickle(archive: string, fastBytes: number, signal: AbortSignal) {
  return serveArchive(archive, async function* (bytes) {
    for await (const part of trickle(bytes, fastBytes, setTimeout)) {
      if (signal.aborted) return;
      yield part;
    }
  });
}

/** Readers check for a slow archive within this time, and all their timeouts are longer. */
const MAX_CHECK_DELAY_MS = 10_000;

/**
 * Replaces the readers' clocks until the test finishes, and returns a `fetch` on which the archive at `slowUrl` trickles. Time
 * passes only while a reader waits for that archive, so other transfers and local work take no time on any machine.
 */
function useVirtualTrickle(slowUrl: string, fastBytes: number): typeof fetch {
  const clock = new VirtualClock();
  const finished = new AbortController();
  let pendingChecks = 0;
  const now = vi.spyOn(performance, "now").mockImplementation(() => clock.now());
  const sleep = vi.spyOn(systemClock, "sleep").mockImplementation((ms, signal) => {
    if (ms > MAX_CHECK_DELAY_MS) return clock.sleep(ms, signal);
    pendingChecks++;
    return clock.sleep(ms, signal).finally(() => pendingChecks--);
  });
  void clock.runInSteps(finished.signal, () => pendingChecks > 0);
  onTestFinished(() => {
    finished.abort();
    now.mockRestore();
    sleep.mockRestore();
  });

  return async (url, options) => {
    const response = await clock.hold(fetch(url, options));
    const bytes = await clock.hold(response.bytes());
    if (!response.ok || !response.url.startsWith(slowUrl)) return new Response(bytes, response);
    const parts = trickle(bytes, fastBytes, (ms) => clock.sleep(ms, options?.signal ?? undefined));
    return new Response(
      new ReadableStream({
        async pull(controller) {
          const part = await parts.next();
          if (part.done) controller.close();
          else controller.enqueue(part.value);
        },
      }),
    );
  };
}

const READERS = {
  "a sync": (store: LedgerStore, urls: readonly string[], signal: AbortSignal, fetchUrl: typeof fetch) => {
    const peers = [fakePeer("a:1", chain)];
    const archives = urls.map((url) => archiveSource(url, { attempts: 1, fetch: fetchUrl }));
    return catchUp({ store, acceptOrigin: true, network: networkOfPeers(["a:1"]), peers, archives, signal });
  },
  "an import": (store: LedgerStore, urls: readonly string[], signal: AbortSignal, fetchUrl: typeof fetch) =>
    importArchive(store, archiveFetcher(urls, { fetch: fetchUrl }), {
      signal,
      blockCount: BigInt(chain.length),
    }),
};

test("a sync tries one trickling archive after another until it finds a fast one", async () => {
  const finished = new AbortController();
  await using servers = new AsyncDisposableStack();
  const slow = await Array.fromAsync({ length: 2 }, async () =>
    servers.use(await serveTrickle(merged, 5_000, finished.signal)),
  );
  const urls = [...slow, servers.use(await serveArchive(merged))].map(({ url }) => url);
  await using store = LedgerStore.open(mkdtempSync(join(directory, "ledger-")), { create: true });
  await READERS["a sync"](store, urls, finished.signal, fetch).finally(() => finished.abort());
  expect(store.latestBlock()).toEqual(chain.at(-1)?.block);
});

describe.each(Object.entries(READERS))("%s gets past a trickling archive", (_, read) => {
  test.each([
    ["from the start of a merged file", merged, 1, merged],
    ["in the middle of a merged file", merged, 20_000, merged],
    ["with single files only", unmerged, 1, unmerged],
    ["if only that archive has merged files", merged, 1, unmerged],
  ])("%s", async (_name, slowFiles, fastBytes, fastFiles) => {
    const finished = new AbortController();
    await using slow = await serveArchive(slowFiles);
    await using fast = await serveArchive(fastFiles);
    await using store = LedgerStore.open(mkdtempSync(join(directory, "ledger-")), { create: true });
    const fetchUrl = useVirtualTrickle(slow.url, fastBytes);
    await read(store, [slow.url, fast.url], finished.signal, fetchUrl).finally(() => finished.abort());
    expect(store.latestBlock()).toEqual(chain.at(-1)?.block);
    if (slowFiles === merged)
      expect(slow.requests.filter((path) => path.includes("merged-100/"))).toHaveLength(1);
    if (fastFiles === merged) expect(fast.requests.filter((path) => !path.includes("merged"))).toEqual([]);
  });
});
