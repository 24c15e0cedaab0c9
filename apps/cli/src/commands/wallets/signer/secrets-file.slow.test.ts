import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { PassThrough } from "node:stream";
import { generateMnemonic } from "@mobilecoin-ts/account";
import { accountInfoFile, signerAccountInfo } from "@mobilecoin-ts/transaction";
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { runWords } from "../../../program.ts";
import { encryptKeyFile } from "../../../wallet/encrypted-key-file.ts";

const PASSPHRASE = "a long passphrase";
const PHRASE = /([a-z]+ ){23}[a-z]+/;
const mnemonic = generateMnemonic();

let directory: string;
const path = (name: string) => join(directory, `${name}.json`);
const read = (name: string) => readFileSync(path(name), "utf8");

beforeEach(() => {
  directory = mkdtempSync(join(tmpdir(), "secrets-file-"));
  vi.stubEnv("MC_PASSWORD", PASSPHRASE);
});
afterEach(() => {
  vi.unstubAllEnvs();
  rmSync(directory, { recursive: true });
});

/** Runs a signer command without a terminal, and returns everything that it prints. */
async function signer(args: readonly string[], input = ""): Promise<string> {
  const out = new PassThrough({ encoding: "utf8" });
  await runWords(["signer", ...args], { terminal: { input: new PassThrough().end(input), out, err: out } });
  return String(out.read() ?? "");
}

async function readAccount(name: string, ...flags: readonly string[]) {
  await signer(["get-account", "-s", path(name), "--output", path("account"), ...flags]);
  return accountInfoFile.parse(read("account"));
}

test("create encrypts the phrase and does not print it, and import converts the file for full-service", async () => {
  const printed = await signer(["create", "-o", path("secrets")]);
  expect(printed + read("secrets")).not.toMatch(PHRASE);
  await signer(["import", "--unencrypted", "-o", path("plain")], read("secrets"));
  expect(read("plain")).toMatch(PHRASE);
  await readAccount("secrets");
  expect(JSON.parse(read("plain")).account_info).toEqual(JSON.parse(read("account")));
});

test("import encrypts a phrase, whose other accounts stay available", async () => {
  await signer(["import", "-o", path("secrets")], mnemonic);
  expect(read("secrets")).not.toMatch(PHRASE);
  expect(await readAccount("secrets", "--account", "3")).toEqual(signerAccountInfo({ mnemonic }, 3));
});

test("an unencrypted file needs no passphrase, and import encrypts it", async () => {
  vi.stubEnv("MC_PASSWORD", "");
  await signer(["import", "--unencrypted", "-o", path("plain")], mnemonic);
  expect(await readAccount("plain")).toEqual(signerAccountInfo({ mnemonic }));

  writeFileSync(path("passphrase"), PASSPHRASE);
  const passphrase = ["--passphrase-file", path("passphrase")];
  await signer(["import", "-o", path("secrets"), ...passphrase], read("plain"));
  expect(read("secrets")).not.toMatch(PHRASE);
  expect(await readAccount("secrets", ...passphrase)).toEqual(signerAccountInfo({ mnemonic }));
  const overwrite = ["get-account", "-s", path("secrets"), "--output", path("passphrase"), "--overwrite"];
  await expect(signer([...overwrite, ...passphrase])).rejects.toThrow("is an input of this command");
});

test.each(["create", "import"])(
  "%s writes nothing without a passphrase, or if it would ignore one",
  async (name) => {
    vi.stubEnv("MC_PASSWORD", "");
    const command = [name, "-o", path("secrets")];
    await expect(signer(command, mnemonic)).rejects.toThrow("needs a passphrase");
    await expect(
      signer([...command, "--unencrypted", "--passphrase-file", path("any")], mnemonic),
    ).rejects.toThrow("has no effect");
    expect(existsSync(path("secrets"))).toBe(false);
  },
);

test("rejects a wrong passphrase, a damaged file and a key file of another account index", async () => {
  writeFileSync(path("other"), encryptKeyFile({ kind: "mnemonic", mnemonic, accountIndex: 2 }, PASSPHRASE));
  await expect(readAccount("other")).rejects.toThrow("is not for account 0");
  writeFileSync(path("damaged"), read("other").replace('"version": 1', '"version": 2'));
  await expect(readAccount("damaged")).rejects.toThrow("is not a valid encrypted secrets file");
  vi.stubEnv("MC_PASSWORD", "another passphrase");
  await expect(readAccount("other")).rejects.toThrow("wrong passphrase");
  expect(existsSync(path("account"))).toBe(false);
});
