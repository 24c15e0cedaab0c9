import { existsSync, mkdirSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { readFile } from "node:fs/promises";
import { createServer, type Server } from "node:http";
import { tmpdir } from "node:os";
import { basename, dirname, join } from "node:path";
import {
  archiveBlockPath,
  encodeArchiveBlock,
  encodeArchiveBlocks,
  mergedArchivePath,
} from "@mobilecoin-ts/ledger";
import { sampleChain } from "@mobilecoin-ts/ledger/testing";
import { afterEach, beforeEach, describe, expect, test, vi } from "vitest";
import { exportArchive, nextBlockToExport } from "./export-archive.ts";
import { importArchive, openArchives } from "./import-archive.ts";
import { LedgerStore } from "./ledger-store.ts";
import { readArchiveFiles } from "./read-archive-files.ts";
import { integerKey, LedgerTables } from "./tables.ts";
import { verifyLedger } from "./verify/verify-ledger.ts";

const chain = sampleChain({ blockCount: 7, outputsPerBlock: 1 });
let directory: string;
let store: LedgerStore;

beforeEach(() => {
  directory = mkdtempSync(join(tmpdir(), "ledger-archive-"));
  store = LedgerStore.open(join(directory, "ledger"), { create: true });
  for (const data of chain) store.appendBlock(data);
});

afterEach(async () => {
  await store.close();
  rmSync(directory, { recursive: true, force: true });
});

const archive = () => join(directory, "archive");
const fileOf = (index: bigint) => join(archive(), archiveBlockPath(index));

describe("archive directories", () => {
  test("contain the ledger's blocks as single and merged files", async () => {
    expect(await exportArchive(store, archive(), { mergeBuckets: [0n, 1n, 2n, 3n] })).toBe(7);
    expect(existsSync(join(archive(), mergedArchivePath(3n, 3n)))).toBe(true);
    expect(existsSync(join(archive(), mergedArchivePath(2n, 6n)))).toBe(false);
    expect(
      readdirSync(archive(), { recursive: true }).filter((name) => String(name).endsWith(".part")),
    ).toEqual([]);
    const paths = chain.map(({ block }) => fileOf(block.index));
    expect(await Array.fromAsync(readArchiveFiles(paths))).toEqual(chain);
    const merged = [join(archive(), mergedArchivePath(3n, 0n)), fileOf(3n)];
    expect(await Array.fromAsync(readArchiveFiles(merged))).toEqual(chain.slice(0, 4));
  });

  test("build merged files block by block, yielding to the event loop in between", async () => {
    const read = store.blockData.bind(store);
    let isSameTurn = false;
    let inSameTurn = 0;
    vi.spyOn(store, "blockData").mockImplementation((index) => {
      if (isSameTurn) inSameTurn += 1;
      isSameTurn = true;
      setImmediate(() => {
        isSameTurn = false;
      });
      return read(index);
    });
    await exportArchive(store, archive(), { mergeBuckets: [7n] });
    expect(inSameTurn).toBe(0);
    const merged = await readFile(join(archive(), mergedArchivePath(7n, 0n)));
    expect(new Uint8Array(merged)).toEqual(encodeArchiveBlocks(chain));
  });

  test("are extended from their last block", async () => {
    const controller = new AbortController();
    const interrupted = exportArchive(store, archive(), {
      signal: controller.signal,
      onProgress: ({ blockIndex }) => blockIndex === 2n && controller.abort(new Error("stopped")),
    });
    await expect(interrupted).rejects.toThrow("stopped");
    expect(nextBlockToExport(store, archive())).toBe(3n);
    expect(await exportArchive(store, archive())).toBe(4);
    expect(await exportArchive(store, archive())).toBe(0);
  });

  test("are completed after a power failure has lost some files of the last batch, and a kill has left partial ones", async () => {
    await exportArchive(store, archive(), { mergeBuckets: [] });
    for (const index of [0n, 3n, 6n]) rmSync(fileOf(index));
    for (const index of [3n, 6n]) writeFileSync(`${fileOf(index)}.part`, "partial");

    expect(await exportArchive(store, archive(), { mergeBuckets: [] })).toBe(3);
    const paths = chain.map(({ block }) => fileOf(block.index));
    expect(await Array.fromAsync(readArchiveFiles(paths))).toEqual(chain);
    expect(readdirSync(dirname(fileOf(0n)))).toHaveLength(chain.length);
  });

  test("keep no partial file, and no later block, if one file of a batch cannot be written", async () => {
    mkdirSync(`${fileOf(3n)}.part`, { recursive: true });
    await expect(exportArchive(store, archive())).rejects.toMatchObject({ area: "archive", code: "IO" });
    expect(readdirSync(dirname(fileOf(0n)))).toEqual([`${basename(fileOf(3n))}.part`]);
  });

  test("are not reread by the exporter that just wrote them", async () => {
    await exportArchive(store, archive());
    writeFileSync(fileOf(6n), "damaged");
    expect(await exportArchive(store, archive(), { isContinued: true })).toBe(0);
    await expect(exportArchive(store, archive())).rejects.toMatchObject({ code: "NotAnArchive" });
  });

  test("can be imported incrementally, from disk or over HTTP", async () => {
    await exportArchive(store, archive(), { mergeBuckets: [2n] });
    await using copy = LedgerStore.open(join(directory, "copy"), { create: true });
    expect(await importArchive(copy, openArchives([archive()]), { blockCount: 3n })).toBe(3);
    const server = await serve(archive());
    try {
      expect(await importArchive(copy, openArchives([server.url]))).toBe(4);
    } finally {
      server.close();
    }
    expect(copy.blockData(6n)).toEqual(chain[6]);
    expect(await verifyLedger(copy)).toMatchObject({ blocks: 7, lastBlockIndex: 6n, signatures: 7 });
  });

  test("stop an import at the first invalid block and keep the earlier blocks", async () => {
    await exportArchive(store, archive(), { mergeBuckets: [] });
    const bytes = await readFile(fileOf(4n));
    writeFileSync(fileOf(4n), bytes.subarray(0, bytes.length - 9));
    await using copy = LedgerStore.open(join(directory, "copy"), { create: true });
    await expect(importArchive(copy, openArchives([archive()]))).rejects.toMatchObject({
      code: "InvalidBlockReceived",
      message: expect.stringContaining("0000000000000004.pb"),
    });
    expect(copy.blockCount()).toBe(4n);
  });

  test("are not modified if they hold a different chain or their last file is corrupt", async () => {
    await exportArchive(store, archive());
    writeFileSync(fileOf(6n), encodeArchiveBlock(sampleChain({ blockCount: 1, seed: 9 })[0]!));
    await expect(exportArchive(store, archive())).rejects.toMatchObject({
      code: "DestinationMismatch",
      data: { file: fileOf(6n), blockIndex: 6n },
    });
    writeFileSync(fileOf(6n), "");
    await expect(exportArchive(store, archive())).rejects.toMatchObject({ code: "NotAnArchive" });
  });

  test("receive a full bucket's merged file before the file of its last block", async () => {
    const controller = new AbortController();
    const interrupted = exportArchive(store, archive(), {
      mergeBuckets: [3n],
      signal: controller.signal,
      onProgress: ({ blockIndex }) => blockIndex === 2n && controller.abort(new Error("stopped")),
    });
    await expect(interrupted).rejects.toThrow("stopped");
    expect(existsSync(join(archive(), mergedArchivePath(3n, 0n)))).toBe(true);
    await exportArchive(store, archive(), { mergeBuckets: [3n] });
    expect(existsSync(join(archive(), mergedArchivePath(3n, 3n)))).toBe(true);
  });

  test("report which block of a merged file is invalid, and why", async () => {
    const path = join(directory, "merged.pb");
    const tampered = { ...chain[3]!, contents: chain[4]!.contents };
    writeFileSync(path, encodeArchiveBlocks([chain[2]!, tampered]));
    await expect(Array.fromAsync(readArchiveFiles([path]))).rejects.toMatchObject({
      code: "NotAnArchive",
      message: expect.stringContaining("the contents do not match the block's contents hash"),
      data: { file: path, index: 3n },
    });
  });

  test("distinguish an unreadable file, a missing file and an unresponsive mirror", async () => {
    mkdirSync(fileOf(0n), { recursive: true });
    const read = openArchives([archive()]).block(0n);
    await expect(read).rejects.toMatchObject({ area: "archive", code: "IO" });
    expect(await openArchives([archive()]).block(1n)).toBeUndefined();
    const server = await serve(archive());
    server.close();
    const read1 = openArchives([server.url], { pause: async () => {} }).block(1n);
    await expect(read1).rejects.toMatchObject({ code: "ReqwestError" });
  });

  test("report the path of a file that cannot be read or written", async () => {
    const missing = join(directory, "missing.pb");
    await expect(Array.fromAsync(readArchiveFiles([missing]))).rejects.toMatchObject({
      area: "archive",
      code: "IO",
      data: { file: missing },
    });
    const file = join(directory, "file");
    writeFileSync(file, "");
    await expect(exportArchive(store, file)).rejects.toMatchObject({ area: "archive", code: "IO" });
  });

  test("report the path of a file that is not an archive file", async () => {
    const path = join(directory, "page.pb");
    writeFileSync(path, "<html>");
    await expect(Array.fromAsync(readArchiveFiles([path]))).rejects.toMatchObject({
      code: "NotAnArchive",
      data: { file: path },
    });
    expect(() => openArchives(["ftp://example.com/"])).toThrow(
      expect.objectContaining({ code: "UnknownScheme" }),
    );
  });
});

describe("ledger verification", () => {
  const indexes = [
    "keyImages",
    "txOutIndexByPublicKey",
    "txOutIndexByHash",
    "blockNumberByTxOutIndex",
    "merkleHashByRange",
  ] as const;
  test.each(indexes)("detects corruption in any row of %s", async (name) => {
    await store.close();
    const path = join(directory, "ledger");
    const damage = async (change: (tables: LedgerTables) => void) => {
      const tables = new LedgerTables(path, false);
      tables.write(() => change(tables));
      await tables.close();
    };
    const tables = new LedgerTables(path, false);
    const rows = [...tables.entries(name)];
    await tables.close();
    // Seven leaves, then the three levels above them with four, two and one nodes.
    if (name === "merkleHashByRange") expect(rows).toHaveLength(14);
    for (const { key, value } of rows) {
      await damage((opened) => opened.put(name, key, new Uint8Array(value.length).fill(7)));
      const damaged = LedgerStore.open(path, { readOnly: true });
      await expect(verifyLedger(damaged)).rejects.toMatchObject({ code: "Corrupt" });
      await damaged.close();
      await damage((opened) => opened.put(name, key, value));
    }
    store = LedgerStore.open(path);
    await expect(verifyLedger(store)).resolves.toMatchObject({ blocks: 7 });
  });

  test("also verifies blocks that are appended during verification", async () => {
    const longer = sampleChain({ blockCount: 40, outputsPerBlock: 3 });
    const path = join(directory, "growing");
    await using writer = LedgerStore.open(path, { create: true });
    for (const data of longer.slice(0, 20)) writer.appendBlock(data);
    await using reader = LedgerStore.open(path, { readOnly: true });
    const rest = longer.slice(20);
    const summary = await verifyLedger(reader, {
      onProgress: () => {
        const data = rest.shift();
        if (data !== undefined) writer.appendBlock(data);
      },
    });
    expect(summary.blocks).toBeGreaterThan(20);
    await expect(verifyLedger(writer)).resolves.toMatchObject({ blocks: 40, txOuts: 120 });
  });

  test("detects a replaced block", async () => {
    await store.close();
    const tables = new LedgerTables(join(directory, "ledger"), false);
    const other = tables.get("blocks", integerKey(2n))!.slice();
    tables.write(() => tables.put("blocks", integerKey(3n), other));
    await tables.close();
    store = LedgerStore.open(join(directory, "ledger"));
    await expect(verifyLedger(store)).rejects.toMatchObject({ area: "chain", code: "BlockIndex" });
  });
});

async function serve(root: string): Promise<{ readonly url: string; close: () => void }> {
  const server: Server = createServer((request, response) => {
    readFile(join(root, request.url ?? "")).then(
      (bytes) => response.end(bytes),
      () => response.writeHead(404).end("<html>not found</html>"),
    );
  });
  await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
  const address = server.address();
  const port = typeof address === "object" && address !== null ? address.port : 0;
  return { url: `http://127.0.0.1:${port}/`, close: () => server.close() };
}
