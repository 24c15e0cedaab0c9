import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { Writable } from "node:stream";
import { AccountKey } from "@mobilecoin-ts/account";
import { bytesToHex } from "@mobilecoin-ts/crypto";
import { type BlockData, sampleLedger } from "@mobilecoin-ts/ledger";
import { type ContentsSource, Watcher, WatcherDb } from "@mobilecoin-ts/ledger-sync";
import { Command } from "commander";
import { afterAll, beforeAll, expect, test } from "vitest";
import { addWatcherCommands } from "./command.ts";

let directory: string;
let chain: readonly BlockData[];
beforeAll(async () => {
  directory = mkdtempSync(join(tmpdir(), "watcher-command-"));
  const recipients = [AccountKey.random().defaultSubaddress];
  chain = [...sampleLedger({ recipients, outputsPerRecipient: 6, blockCount: 3 })];
  const archive = (name: string): ContentsSource => ({
    name,
    fetchBlock: async (index) => chain[Number(index)],
  });
  await using db = new WatcherDb(directory, ["a/", "b/"]);
  // Only one of the archives is synced with --store-block-data.
  await new Watcher({ db, sources: [archive("a/")], storeBlockData: true }).syncOnce();
  await new Watcher({ db, sources: [archive("b/")] }).syncOnce();
});
afterAll(() => rmSync(directory, { recursive: true }));

const block = (index: string) => run("block", index, "--watcher-db", directory);

async function run(...args: readonly string[]): Promise<string> {
  let out = "";
  const sink = new Writable({
    write(chunk, _, done) {
      out += `${chunk}`;
      done();
    },
  });
  const program = new Command("mobilecoin");
  addWatcherCommands(program, { terminal: { out: sink, err: sink } });
  await program.parseAsync(["watcher", ...args], { from: "user" });
  return out;
}

test("prints a stored block as it appears in each archive", async () => {
  const id = bytesToHex(chain[2]?.block.id ?? new Uint8Array(0));
  expect(JSON.parse(await block("2"))).toMatchObject([{ archive: "a/", index: "2", id }]);
});

test("rejects a block that was not stored and explains how to store it", async () => {
  await expect(block("9")).rejects.toMatchObject({ advice: expect.stringContaining("--store-block-data") });
});

test.for([[[]], [["--json"]]] as const)("report %j exits with 3 only after a violation", async ([flags]) => {
  await run("report", "--watcher-db", directory, ...flags);
  expect(process.exitCode).toBeUndefined();
  const forked = join(directory, `forked${flags.length}`);
  {
    const recipients = [AccountKey.random().defaultSubaddress];
    const chains = [chain, [...sampleLedger({ recipients, outputsPerRecipient: 6, blockCount: 3 })]];
    const sources = chains.map(
      (blocks, i): ContentsSource => ({ name: `${i}/`, fetchBlock: async (index) => blocks[Number(index)] }),
    );
    await using db = new WatcherDb(forked, ["0/", "1/"]);
    await new Watcher({ db, sources }).syncOnce();
  }
  expect(await run("report", "--watcher-db", forked, ...flags)).toContain("BlockMismatch");
  expect(process.exitCode).toBe(3);
});

test("exits with a distinct status if an archive cannot be read completely", async () => {
  const config = join(directory, "watcher.toml");
  writeFileSync(config, '[[sources]]\ntx_source_url = "./nowhere"\n');
  const output = await run(
    "sync",
    "--sources-path",
    config,
    "--watcher-db",
    join(directory, "db"),
    "--log",
    "silent",
  );
  expect(process.exitCode).toBe(1);
  expect(output).toMatch(/^0 blocks read[\s\S]*error: .* directory .*nowhere.* does not exist/);
});
