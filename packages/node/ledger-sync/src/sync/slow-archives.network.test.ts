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
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { networkOfPeers } from "../network/quorum-set-json.ts";
import { fileDestination } from "../publish/file-destination.ts";
import { archiveFetcher } from "../sources/contents-source.ts";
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

/** Serves an archive that sends `fastBytes` of each file, and then ten bytes per second, so that it never times out. */
function serveTrickle(archive: string, fastBytes: number, signal: AbortSignal) {
  return serveArchive(archive, async function* (bytes) {
    yield bytes.subarray(0, fastBytes);
    for (let sent = fastBytes; sent < bytes.length && !signal.aborted; sent++) {
      await setTimeout(100);
      yield bytes.subarray(sent, sent + 1);
    }
  });
}

const READERS = {
  "a sync": (store: LedgerStore, archives: readonly string[], signal: AbortSignal) => {
    const peers = [fakePeer("a:1", chain)];
    return catchUp({ store, acceptOrigin: true, network: networkOfPeers(["a:1"]), peers, archives, signal });
  },
  "an import": (store: LedgerStore, archives: readonly string[], signal: AbortSignal) =>
    importArchive(store, archiveFetcher(archives), { signal, blockCount: BigInt(chain.length) }),
};

test("a sync tries one trickling archive after another until it finds a fast one", async () => {
  const finished = new AbortController();
  await using servers = new AsyncDisposableStack();
  const slow = await Array.fromAsync({ length: 2 }, async () =>
    servers.use(await serveTrickle(merged, 5_000, finished.signal)),
  );
  const urls = [...slow, servers.use(await serveArchive(merged))].map(({ url }) => url);
  await using store = LedgerStore.open(mkdtempSync(join(directory, "ledger-")), { create: true });
  await READERS["a sync"](store, urls, finished.signal).finally(() => finished.abort());
  expect(store.latestBlock()).toEqual(chain.at(-1)?.block);
});

describe.each(Object.entries(READERS))("%s gets past a trickling archive", (_, read) => {
  test.concurrent.each([
    ["from the start of a merged file", merged, 1, merged],
    ["in the middle of a merged file", merged, 20_000, merged],
    ["with single files only", unmerged, 1, unmerged],
    ["if only that archive has merged files", merged, 1, unmerged],
  ])("%s", async (_name, slowFiles, fastBytes, fastFiles) => {
    const finished = new AbortController();
    await using slow = await serveTrickle(slowFiles, fastBytes, finished.signal);
    await using fast = await serveArchive(fastFiles);
    await using store = LedgerStore.open(mkdtempSync(join(directory, "ledger-")), { create: true });
    await read(store, [slow.url, fast.url], finished.signal).finally(() => finished.abort());
    expect(store.latestBlock()).toEqual(chain.at(-1)?.block);
    if (slowFiles === merged)
      expect(slow.requests.filter((path) => path.includes("merged-100/"))).toHaveLength(1);
    if (fastFiles === merged) expect(fast.requests.filter((path) => !path.includes("merged"))).toEqual([]);
  });
});
