import {
  mkdtempSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { PassThrough } from "node:stream";
import { AccountKey, formatKeyFile } from "@mobilecoin-ts/account";
import { MemoryLedger } from "@mobilecoin-ts/sdk/test-ledger";
import { afterEach, beforeEach, expect, onTestFinished, test, vi } from "vitest";
import type { CommandContext } from "../../../context/command-context.ts";
import { runWords } from "../../../program.ts";
import { AccountStore } from "../../../wallet/account-store.ts";
import { resolveScope } from "../../../wallet/wallet-scope.ts";
import { withWallet } from "../../../wallet/wallet-session.ts";

const PHRASE = `${"abandon ".repeat(23)}art`;

let dataDir: string;
let ledger: MemoryLedger;
let output: { out: string; err: string };

/** Returns a context at the devnet prompt, or on a terminal if the user's `answer` is specified. */
function createContext(answer?: string): CommandContext {
  output = { out: "", err: "" };
  const createStream = () => Object.assign(new PassThrough(), { isTTY: answer !== undefined });
  const terminal = { out: createStream(), err: createStream(), input: createStream() };
  for (const name of ["out", "err"] as const) terminal[name].on("data", (chunk) => (output[name] += chunk));
  if (answer === undefined) return { terminal, running: { dataDir, ledger } };
  terminal.input.write(`${answer}\n`);
  return { terminal };
}

const run = (...words: string[]) => runWords(["account", ...words], createContext());
const runOnTerminal = (answer: string, ...words: string[]) =>
  runWords(["account", ...words, "--data-dir", dataDir], createContext(answer));
const listFiles = () => readdirSync(join(dataDir, "accounts"));

async function importAccount(name: string, text: string, ...options: string[]): Promise<void> {
  writeFileSync(join(dataDir, "import"), text);
  await run("import", name, "--file", join(dataDir, "import"), ...options);
}

function usePassphrases(current: string, next = ""): void {
  vi.stubEnv("MC_PASSWORD", current);
  vi.stubEnv("MC_CHANGED_PASSWORD", next);
}

beforeEach(async () => {
  dataDir = mkdtempSync(join(tmpdir(), "account-"));
  ledger = new MemoryLedger();
  await importAccount("ann", PHRASE, "--index", "2");
});
afterEach(() => {
  vi.unstubAllEnvs();
  rmSync(dataDir, { recursive: true });
});

test("shows the phrase only after a confirmation on a terminal, or with --reveal", async () => {
  await expect(run("show-phrase", "ann")).rejects.toThrow("only on a terminal");
  await expect(runOnTerminal("n", "show-phrase", "ann")).rejects.toThrow("was not shown");
  expect(output.out).toBe("");
  await runOnTerminal("y", "show-phrase", "ann");
  expect(output.out).toBe(`${PHRASE}\n`);
  await run("show-phrase", "ann", "--reveal");
  expect(output).toEqual({ out: `${PHRASE}\n`, err: expect.stringMatching(/warning: .*--index 2/s) });
});

test("sets and changes the passphrase, which every command then requires", async () => {
  usePassphrases("", "first");
  await run("change-passphrase", "ann");
  expect(listFiles()).toEqual(["ann.encrypted.json", "ann.lock"]);
  const before = readFileSync(join(dataDir, "accounts/ann.encrypted.json"));
  usePassphrases("first", "");
  await expect(run("change-passphrase", "ann")).rejects.toThrow("not empty");
  expect(readFileSync(join(dataDir, "accounts/ann.encrypted.json"))).toEqual(before);
  usePassphrases("first", "second");
  await run("change-password", "ann");
  await expect(run("change-passphrase", "ann")).rejects.toThrow("wrong passphrase");
  await expect(run("show-phrase", "ann", "--reveal")).rejects.toThrow("wrong passphrase");
  await expect(run("remove", "ann", "--force")).rejects.toThrow("wrong passphrase");
  usePassphrases("second");
  await run("show-phrase", "ann", "--reveal");
  expect(output.out).toBe(`${PHRASE}\n`);
});

test("removes an account's own files after a confirmation", async () => {
  await run("new-subaddress", "ann", "shop");
  await importAccount("anne", PHRASE);
  writeFileSync(join(dataDir, "accounts/ann.json.backup"), "");
  await expect(run("remove", "ann")).rejects.toThrow("requires a confirmation");
  await expect(runOnTerminal("y", "remove", "ann", "--offline")).rejects.toThrow("was not removed");
  await runOnTerminal("ann", "remove", "ann", "--offline");
  expect(listFiles()).toEqual(["ann.json.backup", "anne.json"]);
  await run("remove", "anne", "--yes");
  expect(listFiles()).toEqual(["ann.json.backup"]);
});

test("--yes does not remove an account with funds, without a phrase, or with a damaged key file", async () => {
  const rootEntropy = new Uint8Array(32).fill(1);
  await importAccount("old", formatKeyFile({ kind: "rootEntropy", rootEntropy }));
  ledger.fund(AccountKey.fromRootEntropy(rootEntropy).defaultSubaddress, [10n ** 12n]);
  await expect(run("remove", "old", "--yes")).rejects.toThrow("because of the warnings");
  expect(output.err).toMatch(/still holds 1 MOB.*has no recovery phrase/s);
  await expect(run("remove", "ann", "--yes", "--offline")).rejects.toThrow("because of the warnings");
  writeFileSync(join(dataDir, "accounts/empty.json"), "");
  await expect(run("remove", "empty", "--yes")).rejects.toThrow("because of the warnings");
  for (const name of ["old", "ann", "empty"]) await run("remove", name, "--force");
  expect(listFiles()).toEqual([]);
});

test("--yes does not remove an account that was not scanned completely", async () => {
  ledger.fund(AccountKey.fromMnemonic(PHRASE, 2).defaultSubaddress, [10n ** 12n]);
  await importAccount("late", PHRASE);
  const state = await ledger.networkState();
  vi.spyOn(AccountStore.prototype, "findScanStart").mockReturnValue(state.blockCount);
  onTestFinished(() => void vi.restoreAllMocks());
  await expect(run("remove", "ann", "--yes")).rejects.toThrow("because of the warnings");
  expect(output.err).toContain("were not scanned");
  vi.restoreAllMocks();
  vi.spyOn(ledger, "networkState").mockResolvedValue({ ...state, blockCount: state.blockCount + 1n });
  await expect(run("remove", "late", "--yes")).rejects.toThrow("because of the warnings");
  expect(output.err).toContain("newer funds");
});

test("an account whose passphrase is forgotten can be removed only by force", async () => {
  usePassphrases("", "first");
  await run("change-passphrase", "ann");
  usePassphrases("wrong");
  await expect(run("remove", "ann", "--force")).rejects.toThrow("wrong passphrase");
  await run("remove", "ann", "--force", "--offline");
  expect(listFiles()).toEqual([]);
});

test("a linked key file is not encrypted, because its target would stay readable", async () => {
  const path = join(dataDir, "accounts/ann.json");
  renameSync(path, join(dataDir, "target"));
  symlinkSync(join(dataDir, "target"), path);
  usePassphrases("", "first");
  await expect(run("change-passphrase", "ann")).rejects.toThrow("would stay readable");
});

test("warns about a pending payment", async () => {
  const { defaultSubaddress } = AccountKey.fromMnemonic(PHRASE, 2);
  ledger.fund(defaultSubaddress, new Array(12).fill(10n ** 12n));
  await withWallet(await resolveScope(createContext(), {}), { account: "ann" }, ({ wallet }) =>
    wallet.prepare({ to: defaultSubaddress, amount: 1n }, { idempotencyKey: "a" }),
  );
  await expect(run("remove", "ann", "--yes")).rejects.toThrow("because of the warnings");
  expect(output.err).toContain("pending payments (1)");
});

test("an account can be shared by commands, but not removed while it is in use", async () => {
  await withWallet(await resolveScope(createContext(), {}), { account: "ann" }, async () => {
    await run("balance", "ann");
    await expect(run("remove", "ann", "--force")).rejects.toThrow("is in use");
  });
  using _lock = (await resolveScope(createContext(), {})).accounts.lockForChange("ann");
  await expect(run("balance", "ann")).rejects.toThrow("is changing or removing");
});
