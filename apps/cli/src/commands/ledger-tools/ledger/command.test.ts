import { cpSync, existsSync, mkdirSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { Writable } from "node:stream";
import { pathToFileURL } from "node:url";
import { AccountKey } from "@mobilecoin-ts/account";
import { archiveBlockPath, sampleLedger } from "@mobilecoin-ts/ledger";
import { exportArchive, LedgerStore } from "@mobilecoin-ts/ledger-store";
import { prepareBlock } from "@mobilecoin-ts/ledger-store/internal";
import { afterAll, beforeAll, expect, test } from "vitest";
import { describeFailure } from "../../../core/describe-failure.ts";
import { runWords } from "../../../program.ts";

let directory: string;
/** A directory name with characters that are special in URLs. Windows does not allow the question mark. */
const full = () => join(directory, `my archive #1 100%${process.platform === "win32" ? "" : "?"}`);
const gap = () => join(directory, "gap");

beforeAll(async () => {
  directory = mkdtempSync(join(tmpdir(), "ledger-command-"));
  await using store = LedgerStore.open(join(directory, "ledger"), { create: true });
  const recipients = [AccountKey.random().defaultSubaddress];
  for (const data of sampleLedger({ recipients, outputsPerRecipient: 4, blockCount: 5 }))
    store.appendBlock(data);
  await exportArchive(store, full(), { mergeBuckets: [] });
  cpSync(full(), gap(), { recursive: true });
  for (const index of [2n, 3n]) rmSync(join(gap(), archiveBlockPath(index)));
  mkdirSync(join(directory, "empty"));
});
afterAll(() => rmSync(directory, { recursive: true }));

/** Runs a command and returns its output or its error message. */
async function runLine(args: readonly string[]): Promise<string> {
  let out = "";
  const sink = new Writable({
    write(chunk, _, done) {
      out += `${chunk}`;
      done();
    },
  });
  try {
    await runWords(args, { terminal: { out: sink, err: sink } });
  } catch (failure) {
    return `${out}${describeFailure(failure)}`;
  }
  return out;
}

const run = (...args: readonly string[]) => runLine(["ledger", ...args]);

test("verifies an archive by path and by URL, even if its name has special characters", async () => {
  const url = pathToFileURL(full()).href;
  for (const location of [full(), url, `file://${full()}`]) {
    expect(await run("verify", location)).toContain("Blocks 0 to 4 are valid");
  }
});

test.each([
  ["gap", /^error: blocks 2 to 3 are missing: .*gap\/ continues at block 4/],
  ["empty", /^error: .*empty contains neither a ledger nor an archive/],
  ["typo", /^error: no such file or directory: .*typo/],
])("reports what is missing when verifying %s", async (name, text) => {
  expect(await run("verify", join(directory, name))).toMatch(text);
});

test("stops an import at a gap, and fills the gap from a second archive", async () => {
  const newLedger = join(directory, "made");
  expect(await run("import", newLedger, gap())).toMatch(
    /stopped after 2 blocks\n.* blocks 2 to 3 are missing/,
  );
  expect(await run("import", newLedger, gap(), full())).toBe("3 blocks appended; the ledger has 5.\n");
  expect(await run("import", newLedger, gap(), full())).toBe("0 blocks appended; the ledger has 5.\n");
  expect(await run("verify", newLedger)).toContain("Blocks 0 to 4 are valid");
});

test("rejects an import from a missing or empty archive without creating a ledger", async () => {
  expect(await run("import", join(directory, "none"), join(directory, "typo"))).toMatch(
    /directory .*typo.* does not exist/,
  );
  expect(await run("import", join(directory, "none"), join(directory, "empty"))).toMatch(
    /there are no blocks at .*empty/,
  );
  expect(existsSync(join(directory, "none"))).toBe(false);
});

test("does not report an empty ledger as valid", async () => {
  await using _ = LedgerStore.open(join(directory, "fresh"), { create: true });
  expect(await run("verify", join(directory, "fresh"), "--json")).toMatch(
    /^error: there are no blocks to verify/,
  );
});

test("rejects --acl for a directory destination", async () => {
  const args = [
    "--ledger-path",
    join(directory, "ledger"),
    "--dest",
    join(directory, "published"),
    "--acl",
    "private",
  ];
  expect(await runLine(["ledger-distribution", ...args])).toMatch(/^error: --acl applies only to S3/);
  expect(existsSync(join(directory, "published"))).toBe(false);
});

test("converts a ledger, but not into a directory that has one", async () => {
  const [source, compact] = [join(directory, "ledger"), join(directory, "compact")];
  expect(await run("convert", source, compact)).toContain("now has all 5 blocks");
  expect(await run("convert", source, compact)).toContain("already contains a ledger");
});

test("warns that verifying, showing, exporting and converting omit the blocks of an unfinished sync", async () => {
  const partial = join(directory, "partial");
  {
    await using source = LedgerStore.open(join(directory, "ledger"), { readOnly: true });
    await using store = LedgerStore.open(partial, { create: true });
    store.appendBlock(source.blockData(0n));
    const range = [1n, 2n, 3n].map((index) => prepareBlock(source.blockData(index)));
    await store.appendPrepared(range, () => {}, undefined, true);
  }
  for (const args of [
    ["verify", partial],
    ["show", "latest", partial],
    ["export", `${partial}-archive`, partial],
    ["convert", partial, `${partial}-copy`],
    ["convert", "--to-reference", partial, `${partial}-reference`],
  ]) {
    expect(await run(...args), args.join(" ")).toContain("omits 3 downloaded blocks");
  }
  await run("import", partial, full());
  expect(await run("verify", partial)).toMatch(/^Blocks 0 to 4 are valid/);
});
