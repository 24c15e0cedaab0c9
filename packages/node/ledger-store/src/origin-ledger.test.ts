import { existsSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { sampleChain } from "@mobilecoin-ts/ledger/testing";
import { open } from "lmdb";
import { afterAll, beforeAll, expect, test } from "vitest";
import { exportArchive } from "./export-archive.ts";
import { LedgerStore } from "./ledger-store.ts";
import { copyOriginLedger } from "./origin-ledger.ts";
import { verifyLedger } from "./verify/verify-ledger.ts";

const chain = sampleChain({ blockCount: 5, outputsPerBlock: 1 });
let directory: string;
let origin: LedgerStore;

const at = (name: string) => join(directory, name);

beforeAll(async () => {
  directory = mkdtempSync(join(tmpdir(), "origin-ledger-"));
  origin = LedgerStore.open(at("ledger"), { create: true });
  for (const data of chain.slice(0, 4)) origin.appendBlock(data);
  await exportArchive(origin, at("archive"));
});

afterAll(async () => {
  await origin.close();
  rmSync(directory, { recursive: true, force: true });
});

test.each(["ledger", "archive"])(
  "initializes a ledger from a full copy of the %s, only once",
  async (name) => {
    const copy = at(`copy of ${name}`);
    // An empty ledger, as left by an earlier start without an origin.
    await LedgerStore.open(copy, { create: true }).close();
    expect(await copyOriginLedger(copy, at(name))).toBe(true);
    {
      await using store = LedgerStore.open(copy);
      expect(await verifyLedger(store)).toMatchObject({ blocks: 4 });
      store.appendBlock(chain[4]!);
    }
    expect(await copyOriginLedger(copy, at("gone by now"))).toBe(false);
    await using store = LedgerStore.open(copy, { readOnly: true });
    expect(store.blockCount()).toBe(5n);
    expect(readdirSync(copy).sort()).toEqual(["data.mdb", "lock.mdb", "writer.lock"]);
  },
);

test("an interrupted copy leaves no partial ledger and resumes on the next run", async () => {
  const controller = new AbortController();
  const copied: bigint[] = [];
  const onProgress = ({ blockIndex }: { readonly blockIndex: bigint }) => {
    copied.push(blockIndex);
    if (blockIndex === 1n) controller.abort(new Error("stopped"));
  };
  const { signal } = controller;
  const copy = at("stopped");
  // Left over from an attempt to copy a different chain.
  await using other = LedgerStore.open(join(copy, "unfinished"), { create: true });
  other.appendBlock(sampleChain({ blockCount: 1, seed: 9 })[0]!);
  await other.close();
  await expect(copyOriginLedger(copy, at("archive"), { signal, onProgress })).rejects.toThrow("stopped");
  expect(existsSync(join(copy, "data.mdb"))).toBe(false);
  expect(await copyOriginLedger(copy, at("archive"), { onProgress })).toBe(true);
  expect(copied).toEqual([0n, 1n, 2n, 3n]);
});

test("does not overwrite another application's database", async () => {
  const foreign = at("foreign");
  const root = open({ path: foreign, noSubdir: false });
  await root.openDB({ name: "notes" }).put("mine", 1);
  await root.close();
  const before = readFileSync(join(foreign, "data.mdb"));
  await expect(copyOriginLedger(foreign, at("ledger"))).rejects.toMatchObject({ code: "ForeignDatabase" });
  expect(readFileSync(join(foreign, "data.mdb"))).toEqual(before);
});

test("rejects an empty or missing origin", async () => {
  await LedgerStore.open(at("empty-ledger"), { create: true }).close();
  mkdirSync(at("empty-folder"));
  for (const name of ["empty-ledger", "empty-folder", "missing"]) {
    await expect(copyOriginLedger(at("none"), at(name))).rejects.toMatchObject({
      name: "LedgerError",
      message: expect.stringContaining(name),
    });
  }
  expect(existsSync(join(at("none"), "data.mdb"))).toBe(false);
});
