import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { isBlockSignatureValid } from "@mobilecoin-ts/ledger";
import { copyOriginLedger, LedgerStore } from "@mobilecoin-ts/ledger-store";
import { afterEach, beforeEach, expect, test } from "vitest";
import { fixtureSource, writeReferenceWatcherDb } from "../testing/reference-watcher-db.ts";
import { convertWatcherDb } from "./convert-watcher-db.ts";
import { WatcherDb } from "./watcher-db.ts";
import { versionCodec } from "./watcher-tables.ts";

let directory: string;
const at = (name: string) => join(directory, name);
const [first, second] = [fixtureSource(0), fixtureSource(1)];

beforeEach(() => {
  directory = mkdtempSync(join(tmpdir(), "convert-watcher-"));
  writeReferenceWatcherDb(at("reference"));
});
afterEach(() => rmSync(directory, { recursive: true }));

test("errors for a reference watcher database name the command that converts it", async () => {
  const advice = `mobilecoin watcher convert ${at("reference")} ${at("reference")}-converted`;
  expect(() => new WatcherDb(at("reference"))).toThrow(advice);
  expect(() => new WatcherDb(at("reference"), [first])).toThrow(advice);
  await expect(copyOriginLedger(at("ledger"), at("reference"))).rejects.toThrow("mobilecoin watcher convert");
});

test("converts every table without modifying the source", async () => {
  const before = readFileSync(at("reference/data.mdb"));
  const shares: number[] = [];
  await convertWatcherDb(at("reference"), at("new"), { onProgress: (share) => shares.push(share) });
  expect(shares.at(-1)).toBe(1);
  expect(readdirSync(at("reference"))).toEqual(["data.mdb"]);
  expect(readFileSync(at("reference/data.mdb")).equals(before)).toBe(true);

  await using db = new WatcherDb(at("new"));
  expect(db.urls.map((url) => [url, db.lastSynced(url)])).toEqual([
    [first, 4n],
    [second, 4n],
  ]);
  // The reference returns these results for the same database.
  const indices = [0n, 1n, 2n, 3n, 4n, 5n];
  expect(indices.map((index) => db.signatures(index).length)).toEqual([0, 24, 2, 1, 0, 0]);
  expect(indices.map((index) => db.blockTimestamp(index))).toMatchObject([
    { result: "BlockIndexOutOfBounds" },
    { timestamp: 1_700_000_107n },
    { timestamp: 1_700_000_229n },
    { timestamp: 1_700_000_330n },
    { result: "Unavailable" },
    { result: "WatcherBehind" },
  ]);
  const { block, metadata } = db.blockData(1n, first)!;
  expect(metadata?.contents.blockId).toEqual(block.id);
  expect(db.blockId(1n, first)).toEqual(block.id);
  expect(db.signatures(1n).every(({ signature }) => isBlockSignatureValid(block, signature))).toBe(true);
  const signers = db.signers();
  expect(signers.slice(0, 3).map(({ evidence }) => evidence.map((entry) => entry.case))).toEqual([
    ["verificationReport"],
    ["dcapEvidence"],
    [],
  ]);
  expect([2, 3].map((node) => db.queuedSigners(fixtureSource(node)))).toEqual([[], [signers[3]?.signer]]);
});

test.each([
  [20_200_805, 0],
  [20_210_121, 1],
])("converts format version %i", async (version, reports) => {
  writeReferenceWatcherDb(at("older"), version);
  await convertWatcherDb(at("older"), at("new"));
  await using db = new WatcherDb(at("new"));
  expect(db.blockTimestamp(1n).timestamp).toBe(1_700_000_129n);
  expect(db.signers().map(({ sourceUrl, evidence }) => [sourceUrl, evidence.length])).toEqual([
    [first, reports],
    [second, 0],
  ]);
});

test("resumes a source whose URL is configured without the reference's trailing slash", async () => {
  await convertWatcherDb(at("reference"), at("new"));
  await using db = new WatcherDb(at("new"), [first.slice(0, -1)]);
  expect(db.urls).toEqual([first]);
});

test("leaves nothing behind if it is interrupted", async () => {
  const controller = new AbortController();
  const options = { signal: controller.signal, onProgress: () => controller.abort(new Error("stopped")) };
  await expect(convertWatcherDb(at("reference"), at("new"), options)).rejects.toThrow("stopped");
  expect(readdirSync(directory)).toEqual(["reference"]);
});

test("fails if the reference writes to the source during the conversion", async () => {
  const onProgress = () => writeReferenceWatcherDb(at("reference"), 20_200_805);
  await expect(convertWatcherDb(at("reference"), at("new"), { onProgress })).rejects.toMatchObject({
    code: "InUse",
  });
  expect(existsSync(at("new"))).toBe(false);
});

test("never writes to a directory that contains a database", async () => {
  await expect(convertWatcherDb(at("reference"), at("reference"))).rejects.toThrow(
    "already contains a database",
  );
  expect(readdirSync(at("reference"))).toEqual(["data.mdb"]);
});

test("rejects a source that is missing, of another kind or of an unknown version", async () => {
  await LedgerStore.open(at("ledger"), { create: true }).close();
  for (const name of ["missing", "ledger"]) {
    await expect(convertWatcherDb(at(name), at("new"))).rejects.toMatchObject({ code: "NotFound" });
  }
  const file = readFileSync(at("reference/data.mdb"));
  file.set(
    versionCodec.encode({ version: 20_990_101n }),
    file.indexOf(versionCodec.encode({ version: 20_210_127n })),
  );
  writeFileSync(at("reference/data.mdb"), file);
  await expect(convertWatcherDb(at("reference"), at("new"))).rejects.toThrow("has format 20990101");
});
