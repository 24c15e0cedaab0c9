import { cpSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { type BlockData, blockCodec } from "@mobilecoin-ts/ledger";
import { rebuilt, sampleChain } from "@mobilecoin-ts/ledger/testing";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { LedgerStore } from "../ledger-store.ts";
import { keyImageListCodec } from "../stored-records.ts";
import { integerKey, LedgerTables, type TableName } from "../tables.ts";
import { verifyInParts } from "./verify-in-parts.ts";
import { verifyLedger } from "./verify-ledger.ts";
import { VerifyThreads } from "./verify-threads.ts";

const chain = sampleChain({ blockCount: 12, outputsPerBlock: 3 });
const length = { blockCount: 12n, txOutCount: 36n };
const root = mkdtempSync(join(tmpdir(), "verify-ledger-"));
const directory = join(root, "ledger");
/** Shared by all tests, because starting the threads is the slowest step. */
let threads: VerifyThreads;

beforeAll(async () => {
  await write(directory, chain);
  threads = new VerifyThreads(directory, 2);
});

afterAll(async () => {
  await threads[Symbol.asyncDispose]();
  rmSync(root, { recursive: true });
});

async function write(place: string, blocks: readonly BlockData[]): Promise<void> {
  await using store = LedgerStore.open(place, { create: true });
  for (const data of blocks) store.appendBlock(data);
}

const verifyParts = (signal?: AbortSignal) =>
  verifyInParts(directory, length, threads, { blocksPerTask: 5, signal });

/** Returns the results of both verification methods while the ledger is modified. */
async function findings(change: (tables: LedgerTables) => void): Promise<readonly unknown[]> {
  const copy = join(root, "copy");
  cpSync(directory, copy, { recursive: true });
  const edit = async (place: string, edited: (tables: LedgerTables) => void) => {
    const tables = new LedgerTables(place, false);
    tables.write(() => edited(tables));
    await tables.close();
  };
  await edit(directory, change);
  try {
    await using store = LedgerStore.open(directory, { readOnly: true });
    const describeError = (error: { readonly code: string; readonly message: string }) => [
      error.code,
      error.message,
    ];
    return [
      await verifyParts().then(String, describeError),
      await verifyLedger(store).then(String, describeError),
    ];
  } finally {
    rmSync(directory, { recursive: true });
    cpSync(copy, directory, { recursive: true });
    rmSync(copy, { recursive: true });
  }
}

describe("parallel verification", () => {
  test("returns the same counts as single-threaded verification", async () => {
    const shares: number[] = [];
    const summary = await verifyInParts(directory, length, threads, {
      blocksPerTask: 5,
      onProgress: (share) => shares.push(share),
    });
    await using store = LedgerStore.open(directory, { readOnly: true });
    expect(summary).toEqual(await verifyLedger(store));
    expect(shares.at(-1)).toBe(1);
  });

  test.each<[TableName, Uint8Array, string]>([
    [
      "keyImages",
      chain[7]!.contents.keyImages[0]!,
      "block 7: a key image is not recorded as spent in this block",
    ],
    ["txOutIndexByPublicKey", chain[8]!.contents.outputs[1]!.publicKey, "block 8: an output cannot be found"],
    ["blockNumberByTxOutIndex", integerKey(29n), "block 9: an output cannot be found"],
    [
      "merkleHashByRange",
      new Uint8Array([...integerKey(8n), ...integerKey(11n)]),
      "block 2: a stored Merkle tree node",
    ],
  ])(
    "reports the block of a corrupt %s entry, like single-threaded verification",
    async (table, key, text) => {
      const [inParts, whole] = await findings((tables) => {
        expect(tables.get(table, key)).toBeDefined();
        tables.put(table, key, new Uint8Array(table === "merkleHashByRange" ? 32 : 8));
      });
      expect(inParts).toEqual(whole);
      expect(inParts).toEqual(["Corrupt", expect.stringContaining(text)]);
    },
  );

  test("reports the first invalid block if there are several kinds of corruption", async () => {
    const [inParts, whole] = await findings((tables) => {
      tables.put("keyImages", chain[3]!.contents.keyImages[0]!, new Uint8Array(8));
      tables.put("blocks", integerKey(11n), tables.get("blocks", integerKey(10n))!.slice());
    });
    expect(inParts).toEqual(whole);
    expect(inParts).toEqual(["Corrupt", expect.stringContaining("block 3: a key image")]);
  });

  test("detects a double spend even though the index records only one of the spends", async () => {
    const contents = { ...chain[6]!.contents, keyImages: chain[1]!.contents.keyImages };
    const { block } = rebuilt(chain[6]!, {}, contents);
    const [inParts, whole] = await findings((tables) => {
      tables.put("keyImagesByBlock", integerKey(6n), keyImageListCodec.encode(contents));
      tables.put("blocks", integerKey(6n), blockCodec.encode(block));
    });
    expect(inParts).toEqual(whole);
    expect(inParts).toEqual(["KeyImageAlreadySpent", expect.stringContaining("block 6")]);
  });

  test("detects an index entry that no block produced", async () => {
    const [inParts] = await findings((tables) =>
      tables.put("keyImages", new Uint8Array(32), new Uint8Array(8)),
    );
    expect(inParts).toEqual(["Corrupt", expect.stringContaining("that is not in any block")]);
  });

  test("stops when aborted and can be restarted", async () => {
    await expect(verifyParts(AbortSignal.abort(new Error("enough")))).rejects.toThrow("enough");
    await expect(verifyParts()).resolves.toMatchObject({ blocks: 12 });
  });
});
