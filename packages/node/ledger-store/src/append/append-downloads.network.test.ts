import { createHash } from "node:crypto";
import { existsSync, mkdtempSync, readFileSync, rmSync, truncateSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { Worker } from "node:worker_threads";
import { bytesToHex, ed25519PublicKey, ed25519Sign } from "@mobilecoin-ts/crypto";
import {
  ArchiveFetcher,
  archiveBlockPath,
  type BlockContents,
  type BlockData,
  encodeArchiveBlock,
  encodeArchiveBlocks,
  makeChildBlock,
  mergedArchivePath,
} from "@mobilecoin-ts/ledger";
import { sampleChain } from "@mobilecoin-ts/ledger/testing";
import { mintTxPrefixHash } from "@mobilecoin-ts/transaction";
import { afterAll, describe, expect, onTestFinished, test, vi } from "vitest";
import { importArchive } from "../import-archive.ts";
import { LedgerStore } from "../ledger-store.ts";
import { LedgerTables, TABLE_NAMES } from "../tables.ts";
import { IndexRuns } from "./index-runs.ts";
import { prepareBlock } from "./prepared-block.ts";

/** Key images are the cheapest way to make blocks so heavy that threads start after about 80 of them. */
const KEY_IMAGES = 100;
const LENGTH = 400;
const BUCKET = 100;

const OUTPUTS = sampleChain({ blockCount: 1, outputsPerBlock: 2 * LENGTH, seed: 8 })[0]!.contents.outputs;

const directory = mkdtempSync(join(tmpdir(), "append-downloads-"));
afterAll(() => rmSync(directory, { recursive: true }));

const MINTER = new Uint8Array(32).fill(3);

/** Returns a mint configuration for block `from`, and a mint for each later block. */
function createMinting(
  index: number,
  from: number,
): Pick<BlockContents, "mintTxs" | "validatedMintConfigTxs"> {
  const signerSet = { individualSigners: [ed25519PublicKey(MINTER)], multiSigners: [], threshold: 1 };
  const common = { tokenId: 1n, nonce: new Uint8Array(64).fill(index % 256), tombstoneBlock: 1_000n };
  const config = {
    ...common,
    configs: [{ tokenId: 1n, signerSet, mintLimit: 1_000n }],
    totalMintLimit: 1_000n,
  };
  const { publicKey } = OUTPUTS[0]!;
  const prefix = {
    ...common,
    amount: 1n,
    viewPublicKey: publicKey,
    spendPublicKey: publicKey,
    eFogHint: undefined,
  };
  const mintConfigTx = { prefix: config, signature: [] };
  const mintTx = { prefix, signature: [ed25519Sign(MINTER, mintTxPrefixHash(prefix))] };
  return {
    validatedMintConfigTxs: index === from ? [{ mintConfigTx, signerSet }] : [],
    mintTxs: index > from ? [mintTx] : [],
  };
}

/** Returns a chain whose block at `badIndex`, if there is one, has its contents changed by `spoil`. */
function createChain(
  badIndex?: number,
  spoil?: (earlier: BlockContents) => Partial<BlockContents>,
  { length, keyImageCount } = { length: LENGTH, keyImageCount: KEY_IMAGES },
): BlockData[] {
  const chain = sampleChain({ blockCount: 1 });
  const unused = [...OUTPUTS];
  for (let i = 1; i < length; i++) {
    const parent = chain[i - 1]!;
    const outputs = unused.splice(0, 1 + (i % 3));
    const keyImages = Array.from({ length: keyImageCount }, (_, n) =>
      Uint8Array.from(createHash("sha256").update(`${i} ${n}`).digest()),
    );
    const contents = {
      ...createMinting(i, length / 2),
      outputs,
      keyImages,
      ...(i === badIndex && spoil?.(parent.contents)),
    };
    chain.push({
      block: makeChildBlock(parent.block, 0, contents),
      contents,
      signature: undefined,
      metadata: undefined,
    });
  }
  return chain;
}

function serve(chain: readonly BlockData[]): ArchiveFetcher {
  const fetchBytes = async ({ pathname }: URL) => {
    const index = BigInt(`0x${pathname.slice(-19, -3)}`);
    const blocks = chain.slice(Number(index), Number(index) + BUCKET);
    if (blocks[0] === undefined) return undefined;
    if (pathname === `/${archiveBlockPath(index)}`) return encodeArchiveBlock(blocks[0]);
    return pathname === `/${mergedArchivePath(BigInt(BUCKET), index)}`
      ? encodeArchiveBlocks(blocks)
      : undefined;
  };
  return new ArchiveFetcher({
    urls: ["https://archive.invalid/"],
    fetchBytes,
    mergeBuckets: [BigInt(BUCKET)],
    attempts: 1,
  });
}

function openNew(): LedgerStore {
  return LedgerStore.open(mkdtempSync(join(directory, "ledger-")), { create: true });
}

/** Returns each table's name, entry count and hash. */
async function summarizeTables({ folder }: LedgerStore, hasHiddenRows = false): Promise<string[]> {
  const tables = new LedgerTables(folder, true);
  const summary = TABLE_NAMES.map(([name]) => {
    const hash = createHash("sha256");
    const entries = [...tables.entries(name)];
    for (const { key, value } of entries) hash.update(key).update(value);
    return `${name} ${hasHiddenRows ? entries.length : tables.entryCount(name)} ${hash.digest("hex")}`;
  });
  await tables.close();
  return summary;
}

/** The expected tables by the id of the last block. They are cached because each single append waits for the disk. */
const expectedTables = new Map<string, string[]>();

/** Checks that a ledger has the same tables as one to which `blocks` were appended one at a time. */
async function expectTablesOf(
  store: LedgerStore,
  blocks: readonly BlockData[],
  hasHiddenRows = store.deferred.count() > 0n,
): Promise<void> {
  const id = bytesToHex(blocks.at(-1)!.block.id);
  if (!expectedTables.has(id)) {
    await using plain = openNew();
    for (const data of blocks) plain.appendBlock(data);
    expectedTables.set(id, await summarizeTables(plain));
  }
  expect(await summarizeTables(store, hasHiddenRows)).toEqual(expectedTables.get(id));
}

test("threads commit ranges that equal single appends, and each block is reported once it can be read", async () => {
  const chain = createChain();
  const posted = vi.spyOn(Worker.prototype, "postMessage");
  onTestFinished(() => posted.mockRestore());
  await using store = openNew();
  const heard: BlockData[] = [];
  store.onAppend((data) => heard.push({ ...data }));
  const countsSeen = new Set<bigint>();
  await importArchive(store, serve(chain), { onProgress: () => countsSeen.add(store.blockCount()) });
  expect(posted.mock.calls.map(([task]) => task.kind)).toContain("write");
  expect(countsSeen.size).toBeLessThan(10);
  expect(heard.map(({ block, contents }) => [block, contents.keyImages.length])).toEqual(
    chain.map(({ block, contents }) => [block, contents.keyImages.length]),
  );
  await expectTablesOf(store, chain);
});

describe.each([
  ["on the calling thread", 7],
  ["on another thread", 333],
])("a bad block in a range %s keeps the blocks before it", (_, badIndex) => {
  test.each<[string, (earlier: BlockContents) => Partial<BlockContents>]>([
    ["KeyImageAlreadySpent", ({ keyImages }) => ({ keyImages })],
    ["DuplicateOutputPublicKey", ({ outputs }) => ({ outputs })],
    // The archive's decoder rejects this block, so it never reaches the ledger.
    [
      "InvalidBlockReceived",
      ({ outputs }) => ({ outputs: [{ ...outputs[0]!, publicKey: new Uint8Array(32).fill(255) }] }),
    ],
  ])("%s", async (code, spoil) => {
    const chain = createChain(badIndex, spoil);
    await using store = openNew();
    await expect(importArchive(store, serve(chain))).rejects.toMatchObject({ code });
    await expectTablesOf(store, chain.slice(0, badIndex));
  });
});

test("an aborted import keeps whole blocks, and the next one resumes", async () => {
  const chain = createChain();
  await using store = openNew();
  const abort = new AbortController();
  const onProgress = ({ blockIndex }: { blockIndex: bigint }) =>
    blockIndex === 60n && abort.abort(new Error("stop"));
  await expect(importArchive(store, serve(chain), { signal: abort.signal, onProgress })).rejects.toThrow(
    "stop",
  );
  const kept = Number(store.blockCount());
  expect(await importArchive(store, serve(chain))).toBe(LENGTH - kept);
  await expectTablesOf(store, chain);
});

describe("deferred blocks", () => {
  const SHORT = { length: 24, keyImageCount: 2 };
  const VISIBLE = 3;
  const chain = createChain(undefined, undefined, SHORT);

  /** Returns a ledger in which all but the first blocks are deferred, in ranges of four. */
  async function openDeferred(blocks = chain): Promise<LedgerStore> {
    const store = openNew();
    store.deferred.limits = { minBlocks: 1n, stepBlocks: 5n, stepEntries: 20 };
    for (const data of blocks.slice(0, VISIBLE)) store.appendBlock(data);
    for (let i = VISIBLE; i < blocks.length; i += 4)
      await store.appendPrepared(blocks.slice(i, i + 4).map(prepareBlock), () => {}, undefined, true);
    return store;
  }

  async function expectOnly(store: LedgerStore, blocks: readonly BlockData[]): Promise<void> {
    expect(store.deferred.count()).toBe(0n);
    expect(existsSync(join(store.folder, "deferred"))).toBe(false);
    await expectTablesOf(store, blocks);
  }

  /** Aborts a publication after a number of steps, or once blocks become visible. Returns whether it has ended before that. */
  async function publishSteps(store: LedgerStore, steps: number): Promise<boolean> {
    const abort = new AbortController();
    let left = steps;
    const before = store.blockCount();
    const onIndexing = () => (--left === 0 || store.blockCount() > before) && abort.abort();
    await store.deferred.publish({ signal: abort.signal, onIndexing }).catch((error: unknown) => {
      if (error !== abort.signal.reason) throw error;
    });
    return !abort.signal.aborted;
  }

  test("a long import defers on its threads, and reports each block once it can be read", async () => {
    const long = createChain();
    await using store = openNew();
    store.deferred.limits.minBlocks = 10n;
    const heard: bigint[] = [];
    store.onAppend(({ block }) => heard.push(block.index));
    const [reported, counts]: [bigint[], bigint[]] = [[], []];
    const appended = await importArchive(store, serve(long), {
      onStored: () => counts.push(store.blockCount()),
      onProgress: ({ blockIndex }) => reported.push(store.block(blockIndex).index),
    });
    expect(appended).toBe(LENGTH);
    expect(counts.at(-1)).toBeLessThan(BUCKET);
    expect(heard).toEqual(long.map(({ block }) => block.index));
    expect(reported).toEqual(heard);
    await expectOnly(store, long);
  });

  test("readers see exactly a shorter ledger after each step, and the publication resumes", async () => {
    await using store = await openDeferred();
    const counts = new Set<number>();
    for (let steps = 1; !(await publishSteps(store, steps)); steps++) {
      const count = Number(store.blockCount());
      counts.add(count);
      await expectTablesOf(store, chain.slice(0, count));
      const next = chain[count]?.contents;
      if (next === undefined) continue;
      expect(() => store.blockData(BigInt(count))).toThrow("not found");
      expect(() => store.txOut(store.txOutCount())).toThrow("not found");
      expect(store.keyImageBlockIndex(next.keyImages[0]!)).toBeUndefined();
      expect(store.containsTxOutPublicKey(next.outputs[0]!.publicKey)).toBe(false);
    }
    expect(counts.size).toBeGreaterThan(2);
    await expectOnly(store, chain);
  });

  const overLimit = ({ mintTxs }: BlockContents) => ({
    mintTxs: mintTxs.map((tx) => ({
      ...tx,
      prefix: { ...tx.prefix, nonce: new Uint8Array(64), amount: 5_000n },
    })),
  });

  test.each<[string, (earlier: BlockContents) => Partial<BlockContents>]>([
    ["a deferred key image", ({ keyImages }) => ({ keyImages })],
    ["a visible key image", () => ({ keyImages: chain[1]!.contents.keyImages })],
    ["a deferred output", ({ outputs }) => ({ outputs })],
    ["a visible output", () => ({ outputs: chain[0]!.contents.outputs })],
    ["one output twice", () => ({ outputs: [OUTPUTS[700]!, OUTPUTS[700]!] })],
    ["a used mint nonce", ({ mintTxs }) => ({ mintTxs })],
    ["a mint over the limit", overLimit],
    ["no outputs", () => ({ outputs: [] })],
  ])("a block with %s has the result of an ordinary append", async (_, spoil) => {
    const bad = createChain(17, spoil, SHORT);
    await using plain = openNew();
    const wanted = await importArchive(plain, serve(bad)).catch((error: unknown) => error);
    await using store = await openDeferred(bad.slice(0, 10));
    await expect(importArchive(store, serve(bad))).rejects.toEqual(wanted);
    await expectOnly(store, chain.slice(0, 17));
  });

  test("an append finishes an interrupted deletion of rejected blocks", async () => {
    await using store = await openDeferred(createChain(17, ({ keyImages }) => ({ keyImages }), SHORT));
    const abort = new AbortController();
    const onIndexing = () => store.deferred.count() === 0n && abort.abort(new Error("stop"));
    await expect(store.deferred.publish({ signal: abort.signal, onIndexing })).rejects.toThrow("stop");
    await expectTablesOf(store, chain.slice(0, 17), true);
    store.appendBlock(chain[17]!);
    await expectOnly(store, chain.slice(0, 18));
  });

  test("an ordinary append follows half-indexed blocks", async () => {
    await using store = await openDeferred(chain.slice(0, -1));
    const publishing = publishSteps(store, 10);
    expect(() => store.appendBlock(chain[VISIBLE]!)).toThrow("building the ledger's indexes");
    await publishing;
    store.appendBlock(chain.at(-1)!);
    await expectOnly(store, chain);
  });

  test("a different block cannot replace them", async () => {
    await using store = await openDeferred();
    const other = createChain(VISIBLE, () => ({ outputs: [OUTPUTS[700]!] }), SHORT)[VISIBLE]!;
    await expect(store.appendPrepared([prepareBlock(other)], () => {})).rejects.toThrow("not indexed yet");
    expect(() => store.appendBlock(other)).toThrow("expected block index 24");
    await expectOnly(store, chain);
  });

  test("a caller can append the same blocks one at a time", async () => {
    await using store = await openDeferred();
    const heard: bigint[] = [];
    store.onAppend(({ block }) => heard.push(block.index));
    for (const data of chain.slice(VISIBLE)) {
      store.appendBlock(data);
      expect([store.blockCount(), store.deferred.storedCount()]).toEqual([data.block.index + 1n, 24n]);
    }
    expect(heard).toEqual(chain.slice(VISIBLE).map(({ block }) => block.index));
    await expectOnly(store, chain);
  });

  test("lost and damaged runs are rebuilt, also after a full disk", async () => {
    await using store = await openDeferred();
    const run = (first: number) => join(store.folder, "deferred", `${first}`);
    rmSync(run(3));
    truncateSync(run(7), 5);
    writeFileSync(run(11), readFileSync(run(11)).fill(7, 20, 24));
    writeFileSync(run(15), readFileSync(run(19)));
    const write = vi.spyOn(IndexRuns.prototype, "write").mockImplementationOnce(() => {
      throw Object.assign(new Error("no space left on device"), { code: "ENOSPC" });
    });
    onTestFinished(() => write.mockRestore());
    await expect(store.deferred.publish()).rejects.toThrow("is full");
    await store.deferred.publish();
    await expectOnly(store, chain);
  });

  test("an import publishes up to its block count, but not after a network error", async () => {
    await using store = await openDeferred();
    const fetchBytes = () => Promise.reject(new TypeError("fetch failed"));
    const broken = new ArchiveFetcher({ urls: ["https://archive.invalid/"], fetchBytes, attempts: 1 });
    await expect(importArchive(store, broken)).rejects.toThrow();
    expect(await importArchive(store, serve(chain), { blockCount: 14n })).toBe(14 - VISIBLE);
    await expectTablesOf(store, chain.slice(0, 14));
  });

  test("a copy hides them too, and can publish them", async () => {
    await using store = await openDeferred();
    const target = mkdtempSync(join(directory, "copy-"));
    await store.copyTo(target);
    await using copy = LedgerStore.open(target);
    await expectTablesOf(copy, chain.slice(0, VISIBLE));
    await copy.deferred.publish();
    await expectOnly(copy, chain);
  });
});
