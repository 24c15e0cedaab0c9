import { createHash } from "node:crypto";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { Worker } from "node:worker_threads";
import { ed25519PublicKey, ed25519Sign } from "@mobilecoin-ts/crypto";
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

/** Key images are the cheapest way to make blocks so heavy that threads start after about 80 of them. */
const KEY_IMAGES = 100;
const LENGTH = 400;
const BUCKET = 100;

const OUTPUTS = sampleChain({ blockCount: 1, outputsPerBlock: 2 * LENGTH, seed: 8 })[0]!.contents.outputs;

const directory = mkdtempSync(join(tmpdir(), "append-downloads-"));
afterAll(() => rmSync(directory, { recursive: true }));

const MINTER = new Uint8Array(32).fill(3);

/** Returns a mint configuration for block 200, and a mint for each later block. */
function createMinting(index: number): Pick<BlockContents, "mintTxs" | "validatedMintConfigTxs"> {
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
    validatedMintConfigTxs: index === 200 ? [{ mintConfigTx, signerSet }] : [],
    mintTxs: index > 200 ? [mintTx] : [],
  };
}

/** Returns a chain whose block at `badIndex`, if there is one, has its contents changed by `spoil`. */
function createChain(
  badIndex?: number,
  spoil?: (earlier: BlockContents) => Partial<BlockContents>,
): BlockData[] {
  const chain = sampleChain({ blockCount: 1 });
  const unused = [...OUTPUTS];
  for (let i = 1; i < LENGTH; i++) {
    const parent = chain[i - 1]!;
    const outputs = unused.splice(0, 1 + (i % 3));
    const keyImages = Array.from({ length: KEY_IMAGES }, (_, n) =>
      Uint8Array.from(createHash("sha256").update(`${i} ${n}`).digest()),
    );
    const contents = {
      ...createMinting(i),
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

/** Checks that a ledger has the same tables as one to which `blocks` were appended one at a time. */
async function expectTablesOf(store: LedgerStore, blocks: readonly BlockData[]): Promise<void> {
  await using plain = openNew();
  for (const data of blocks) plain.appendBlock(data);
  const tables = [store, plain].map(({ folder }) => new LedgerTables(folder, true));
  for (const [name] of TABLE_NAMES) {
    const [found, wanted] = tables.map((one) => {
      const hash = createHash("sha256");
      for (const { key, value } of one.entries(name)) hash.update(key).update(value);
      return [one.entryCount(name), hash.digest("hex")];
    });
    expect(found, name).toEqual(wanted);
  }
  await Promise.all(tables.map((one) => one.close()));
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
