import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import type { AttestationEvidence } from "@mobilecoin-ts/attestation";
import { archiveBlockPath, encodeArchiveBlock, MetadataSigners } from "@mobilecoin-ts/ledger";
import { LedgerStore } from "@mobilecoin-ts/ledger-store";
import { MetricsRegistry } from "@mobilecoin-ts/service";
import { afterEach, beforeEach, describe, expect, test } from "vitest";
import { fileDestination } from "../publish/file-destination.ts";
import { archiveSource } from "../sources/contents-source.ts";
import type { EvidenceSource } from "../sources/evidence-source.ts";
import { serveArchive } from "../testing/archive-server.ts";
import { fakeArchive, never } from "../testing/fake-sources.ts";
import { sampleChain } from "../testing/sample-chain.ts";
import { Watcher, type WatcherOptions } from "./watcher.ts";
import { WatcherDb } from "./watcher-db.ts";

const chain = sampleChain(6);
let directory: string;
let db: WatcherDb;

beforeEach(() => {
  directory = mkdtempSync(join(tmpdir(), "watcher-"));
  db = new WatcherDb(join(directory, "db"), ["a/", "b/"]);
});

afterEach(async () => {
  await db.close();
  rmSync(directory, { recursive: true, force: true });
});

/** Sample blocks have placeholder evidence, so this verifier treats it as attesting to their signer. */
const judgeAll = (signers: readonly (Uint8Array | undefined)[]) => {
  let next = 1;
  return () => signers[next++]!;
};
const signersOf = (blocks: typeof chain) => blocks.map(({ signature }) => signature?.signer);
const watch = (options: Omit<WatcherOptions, "db">) => new Watcher({ db, ...options }).syncOnce();

test("records signatures and timestamps, and no violations, for an honest archive", async () => {
  const sources = [fakeArchive("a/", chain)];
  expect(await watch({ sources, judgeEvidence: judgeAll(signersOf(chain)) })).toBe(5);
  expect([...db.violations()]).toEqual([]);
  expect(db.lastSynced("a/")).toBe(5n);
  expect(db.signatures(3n)).toEqual([
    { sourceUrl: "a/", archiveFilename: archiveBlockPath(3n), signature: chain[3]!.signature },
  ]);
  expect(db.blockTimestamp(3n, ["a/"])).toEqual({ result: "TimestampFound", timestamp: 3n });
  expect(db.blockTimestamp(0n, ["a/"]).result).toBe("BlockIndexOutOfBounds");
  expect(db.blockTimestamp(9n, ["a/"]).result).toBe("WatcherBehind");
});

test("exports metrics for sync progress and violations", async () => {
  const metrics = new MetricsRegistry();
  const other = sampleChain(6, { seed: 9 });
  const sources = [fakeArchive("a/", chain), fakeArchive("b/", other)];
  await watch({ sources, metrics, ledgerBlockCount: () => 6n });
  const text = await metrics.text();
  expect(text.match(/^chain_.*/gm)).toEqual([
    'chain_served_blocks{role="watcher"} 6',
    'chain_source_blocks{role="watcher"} 6',
  ]);
  expect(text).toContain('watcher_peer_gauge{op="watcher_blocks_synced",remote_responder_id="a/"} 5');
  expect(text).toContain('watcher_peer_gauge{op="is_readable",remote_responder_id="b/"} 1');
  expect(text).toContain('watcher_gauge{op="ledger_block_height"} 6');
  expect(text).toMatch(/^watcher\{op="violations"\} [1-9]/m);
});

test("reports two chains in its metrics, also after a restart", async () => {
  async function readGauge(...sources: ReturnType<typeof fakeArchive>[]) {
    const metrics = new MetricsRegistry();
    await watch({ sources, metrics });
    return /^watcher_gauge\{op="has_block_mismatch"\} (\d)$/m.exec(await metrics.text())?.[1];
  }
  const sources = [fakeArchive("a/", chain), fakeArchive("b/", sampleChain(6, { seed: 9 }))];
  expect(await readGauge(fakeArchive("a/", chain))).toBe("0");
  expect(await readGauge(...sources)).toBe("1");
  expect(await readGauge(...sources)).toBe("1");
});

test("stores each source's full blocks if enabled", async () => {
  const bare = chain.map((data) => ({ ...data, metadata: undefined }));
  await watch({ sources: [fakeArchive("a/", chain)] });
  expect(db.blockData(2n, "a/")).toBeUndefined();
  await watch({ sources: [fakeArchive("b/", bare), fakeArchive("c/", chain)], storeBlockData: true });
  expect(db.blockData(2n, "b/")).toEqual(bare[2]);
  expect(db.blockData(2n, "c/")).toEqual(chain[2]);
  expect(db.blockData(9n, "c/")).toBeUndefined();
});

test("records each violation and continues reading", async () => {
  const other = sampleChain(6, { seed: 9 });
  const lying = chain.map((data, i) => (i === 3 ? other[3]! : data));
  lying[4] = { ...lying[4]!, metadata: chain[1]!.metadata };
  lying[5] = { ...lying[5]!, metadata: undefined };
  const judgeEvidence = () => new Uint8Array(32);
  await watch({ sources: [fakeArchive("a/", chain)] });
  const sources = [fakeArchive("a/", chain), fakeArchive("b/", lying)];
  await watch({ sources, judgeEvidence, metadataSigners: new MetadataSigners() });
  const kinds = [...db.violations()].map(({ blockIndex, kind }) => `${blockIndex} ${kind}`);
  for (const expected of [
    "1 SignerNotInEvidence",
    "1 MetadataSigner",
    "3 ParentMismatch",
    "3 BlockMismatch",
    "4 ParentMismatch",
    "4 MetadataMismatch",
    "5 EvidenceMissing",
  ]) {
    expect(kinds).toContain(expected);
  }
});

test("records invalid evidence with the reason", async () => {
  const judgeEvidence = () => {
    throw new Error("quote: found a debug enclave");
  };
  await watch({ sources: [fakeArchive("a/", chain.slice(0, 2))], judgeEvidence });
  expect([...db.violations()]).toEqual([
    { blockIndex: 1n, sourceUrl: "a/", kind: "EvidenceInvalid", detail: "quote: found a debug enclave" },
  ]);
});

test("records an invalid signature once, and stalls only that source until it is fixed", async () => {
  const archive = join(directory, "archive");
  for (const data of chain)
    await fileDestination(archive).write(archiveBlockPath(data.block.index), encodeArchiveBlock(data));
  const forged = {
    ...chain[3]!,
    signature: { ...chain[3]!.signature!, signature: chain[2]!.signature!.signature },
  };
  writeFileSync(join(archive, archiveBlockPath(3n)), encodeArchiveBlock(forged));
  const source = archiveSource(`${pathToFileURL(archive).href}/`, { mergeBuckets: [] });
  const sources = [source, fakeArchive("b/", chain)];
  await watch({ sources });
  await watch({ sources });
  expect(db.lastSynced(source.name)).toBe(2n);
  expect(db.lastSynced("b/")).toBe(5n);
  const found = [...db.violations()];
  expect(found).toHaveLength(1);
  expect(found[0]).toMatchObject({ blockIndex: 3n, kind: "InvalidBlock" });
  writeFileSync(join(archive, archiveBlockPath(3n)), encodeArchiveBlock(chain[3]!));
  await db.close();
  db = new WatcherDb(join(directory, "db"), ["a/"]);
  await watch({ sources });
  expect(db.lastSynced(source.name)).toBe(5n);
});

test("stores nothing from HTTP archives that truncate, drop or reject requests", async () => {
  const archive = join(directory, "archive");
  for (const data of chain)
    await fileDestination(archive).write(archiveBlockPath(data.block.index), encodeArchiveBlock(data));
  await using truncating = await serveArchive(archive, (bytes) => bytes.subarray(0, bytes.length / 2));
  await using dropping = await serveArchive(archive, () => "drop");
  await using rejecting = await serveArchive(archive, () => 500);
  await using honest = await serveArchive(archive);
  const sources = [truncating, dropping, rejecting, honest].map(({ url }) =>
    archiveSource(url, { attempts: 1 }),
  );
  const watcher = new Watcher({ db, sources });
  await watcher.syncOnce();
  expect(sources.map(({ name }) => db.lastSynced(name))).toEqual([undefined, undefined, undefined, 5n]);
  expect(new Set(watcher.failures.keys())).toEqual(new Set([truncating.url, dropping.url, rejecting.url]));
});

test("reports a gap or an empty archive as a failure instead of the end of the archive", async () => {
  const archive = join(directory, "archive");
  for (const { block } of chain) {
    if (block.index === 3n) continue;
    await fileDestination(archive).write(
      archiveBlockPath(block.index),
      encodeArchiveBlock(chain[Number(block.index)]!),
    );
  }
  const urls = [archive, join(directory, "nowhere")].map((path) => pathToFileURL(path).href);
  const watcher = new Watcher({ db, sources: urls.map((url) => archiveSource(url, { attempts: 1 })) });
  expect(await watcher.syncOnce()).toBe(2);
  expect(watcher.failures.get(urls[0]!)).toMatch(/block 3 is missing: .* continues at block 4/);
  expect(watcher.failures.get(urls[1]!)).toMatch(/directory .* does not exist/);
});

test("a hanging source does not block the others", async () => {
  const stop = new AbortController();
  const sources = [fakeArchive("a/", chain, never), fakeArchive("b/", chain)];
  const running = new Watcher({ db, sources }).run(stop.signal, 1);
  await expect.poll(() => db.lastSynced("b/")).toBe(5n);
  stop.abort();
  await running;
  expect(db.lastSynced("a/")).toBeUndefined();
});

describe("signers without evidence in the metadata", () => {
  const bare = chain.map((data) => ({ ...data, metadata: undefined }));
  const signerAt = (index: number) => bare[index]!.signature!.signer;
  const shownFor = (signer: Uint8Array): AttestationEvidence => ({
    case: "dcapEvidence",
    value: {
      quote: Uint8Array.of(1),
      collateral: undefined,
      reportData: { nonce: new Uint8Array(16), key: new Uint8Array(32), customIdentity: signer },
    },
  });
  const requesting = (ask: EvidenceSource): Pick<WatcherOptions, "sources" | "evidenceSources"> => ({
    sources: [fakeArchive("a/", bare.slice(0, 4))],
    evidenceSources: new Map([["a/", ask]]),
  });

  test("trigger an evidence request to the node, which can attest to one of them", async () => {
    const shown = shownFor(signerAt(3));
    const judgeEvidence = () => signerAt(3);
    await watch({ ...requesting(async () => shown), judgeEvidence });
    expect(db.queuedSigners("a/")).toEqual([]);
    expect(db.signers().map(({ evidence }) => evidence)).toEqual([[], [], [shown]]);
    const found = [...db.violations()].map(({ blockIndex, kind }) => `${blockIndex} ${kind}`);
    expect(found).toEqual(["1 EvidenceMissing", "2 EvidenceMissing"]);
  });

  test("stay queued while the node fails or returns unusable evidence", async () => {
    const requests: string[] = [];
    const failing = async () => {
      requests.push("failing");
      throw new Error("no connection");
    };
    await watch(requesting(failing));
    await watch(requesting(async () => shownFor(new Uint8Array(0))));
    expect(db.queuedSigners("a/")).toHaveLength(3);
    await watch(requesting(async () => shownFor(signerAt(1))));
    await watch(requesting(failing));
    expect(requests).toEqual(["failing"]);
    expect([...db.violations()]).toEqual([]);
  });

  test("are recorded as violations if the evidence is invalid", async () => {
    const judgeEvidence = () => {
      throw new Error("quote: found a debug enclave");
    };
    const one = { ...requesting(async () => shownFor(signerAt(1))), maxBlockHeight: 1n };
    await watch({ ...one, judgeEvidence });
    expect([...db.violations()]).toMatchObject([{ blockIndex: 1n, kind: "EvidenceInvalid" }]);
  });
});

test("does not open a ledger as a watcher database, or the reverse", async () => {
  const ledger = join(directory, "ledger");
  await LedgerStore.open(ledger, { create: true }).close();
  for (const urls of [undefined, ["a/"]]) {
    expect(() => new WatcherDb(ledger, urls)).toThrow(/another application's database/);
  }
  await db.close();
  expect(() => LedgerStore.open(join(directory, "db"), { create: true })).toThrow(
    /another application's database/,
  );
});

test("fetches a block when the followed ledger has it, and does not keep polling an archive that lacks it", async () => {
  const published = chain.slice(0, 2);
  let misses = 0;
  const lagging = fakeArchive("b/", chain.slice(0, 2), async (data) => {
    if (data === undefined) misses++;
    return data;
  });
  const sources = [fakeArchive("a/", published), lagging];
  const stop = new AbortController();
  const watching = new Watcher({ db, sources, followedBlockCount: () => BigInt(published.length) }).run(
    stop.signal,
    1e9,
  );
  for (const data of chain.slice(2)) {
    await expect.poll(() => db.lastSynced("a/"), { timeout: 30_000 }).toBe(data.block.index - 1n);
    published.push(data);
  }
  stop.abort();
  await watching;
  expect(misses).toBe(2);
});
