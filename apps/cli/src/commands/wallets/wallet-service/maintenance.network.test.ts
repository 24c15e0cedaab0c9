import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { Writable } from "node:stream";
import { MemoryLedger } from "@mobilecoin-ts/sdk/testing";
import { startWalletService } from "@mobilecoin-ts/wallet-service";
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { runWords } from "../../../program.ts";

let directory: string;

beforeEach(() => {
  directory = mkdtempSync(join(tmpdir(), "wallet-service-"));
});
afterEach(() => {
  vi.unstubAllEnvs();
  rmSync(directory, { recursive: true });
});

async function run(...args: readonly string[]): Promise<string> {
  let out = "";
  const sink = new Writable({
    write(chunk, _, done) {
      out += `${chunk}`;
      done();
    },
  });
  await runWords(["wallet-service", ...args], { terminal: { out: sink, err: sink } });
  return out;
}

test("backs up a running service, restores the backup, and changes its passphrase", async () => {
  const options = { network: new MemoryLedger(), port: 0, noApiKey: true, scryptCostLog2: 4 };
  const [original, copy, file] = ["original", "copy", "backup"].map((name) => join(directory, name));
  await using service = await startWalletService({ ...options, folder: original!, passphrase: "first" });
  const { id } = await service.engine.createAccount();
  expect(await run("backup", file!, "--wallet-db", original!)).toContain(`records in ${file}`);
  await run("--wallet-db", copy!, "restore", file!);
  const mark = (blocks: string) =>
    run("mark-restored", "--wallet-db", copy!, "--transaction-lifetime", blocks);
  await expect(mark("20161")).rejects.toThrow("from 0 to 20160 blocks");
  await mark("50");
  vi.stubEnv("MC_PASSWORD", "first");
  vi.stubEnv("MC_CHANGED_PASSWORD", "second");
  await run("change-passphrase", "--wallet-db", copy!);
  await using restored = await startWalletService({ ...options, folder: copy!, passphrase: "second" });
  expect(restored.engine.accounts.map((account) => account.id)).toEqual([id]);
});

test("MC_WALLET_DATABASE_URL never replaces the store in the directory that --wallet-db names", async () => {
  const [original, copy, file] = ["original", "copy", "backup"].map((name) => join(directory, name));
  const options = { network: new MemoryLedger(), port: 0, noApiKey: true, scryptCostLog2: 4 };
  await (await startWalletService({ ...options, folder: original!, passphrase: "first" })).close();
  vi.stubEnv("MC_WALLET_DATABASE_URL", `postgres:///wallet?host=${encodeURIComponent(directory)}`);
  vi.stubEnv("MC_PASSWORD", "first");
  vi.stubEnv("MC_CHANGED_PASSWORD", "second");
  await run("backup", file!, "--wallet-db", original!);
  expect(await run("restore", file!, "--wallet-db", copy!)).toContain(`restored to ${copy}`);
  expect(await run("mark-restored", "--wallet-db", copy!)).toContain(`marked ${copy}`);
  expect(await run("change-passphrase", "--wallet-db", copy!)).toContain("passphrase changed");
  await expect(run("--offline", "--wallet-db", copy!)).rejects.toThrow("selects another store");
});
