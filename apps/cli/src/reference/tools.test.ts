import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { Writable } from "node:stream";
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { runWords } from "../program.ts";

let directory: string;

beforeEach(() => {
  directory = mkdtempSync(join(tmpdir(), "tools-"));
});
afterEach(() => {
  vi.unstubAllEnvs();
  rmSync(directory, { recursive: true });
});

/** Runs a reference program name and returns its output. */
async function run(...args: readonly string[]): Promise<string> {
  let output = "";
  const sink = new Writable({
    decodeStrings: false,
    write(text: string, _, done) {
      output += text;
      done();
    },
  });
  await runWords(args, { terminal: { out: sink, err: sink } });
  return output;
}

test("generates the keys and the ledger for a test network", async () => {
  const keys = join(directory, "keys");
  vi.stubEnv("MC_OUTPUT_DIR", keys);
  await run("sample-keys", "-n", "2");
  expect(readdirSync(keys)).toHaveLength(6);
  // The first account of the reference's default seed.
  const { mnemonic } = JSON.parse(readFileSync(join(keys, "account_keys_0.json"), "utf8"));
  expect(await run("keygen", "alone")).toContain("the recovery phrase is public");
  expect(JSON.parse(readFileSync(join(keys, "alone.json"), "utf8"))).toMatchObject({ mnemonic });
  await expect(run("keygen", "alone", "--seed", "02".repeat(32))).rejects.toThrow(
    /was not written by this command/,
  );

  const seeded = ["--seed", "02".repeat(32), "--output-dir", join(directory, "seeded")];
  expect(await run("keygen", "seeded", ...seeded)).not.toContain("warning");

  const code = readFileSync(join(keys, "alone.b58pub"), "utf8");
  expect(await run("mc-util-b58-decoder", code)).toContain("with a PublicAddress\nView public key: ");
  expect(await run("keyfile-view", join(keys, "alone.json"))).toContain(code);
  expect(await run("read-pubfile", "--pubfile", join(keys, "alone.pub"))).toContain(
    "View Public Bytes (hex): ",
  );
});

test("fails to decode a b58 code whose content has an unknown type", async () => {
  expect(await run("mc-util-b58-decoder", "2JbqK2R6x")).toBe("Failed decoding b58, empty PrintableWrapper\n");
  expect(process.exitCode).toBe(1);
});

test("accepts options before the subcommand, as reference scripts pass them", async () => {
  const secrets = join(directory, "secrets.json");
  const output = join(directory, "account.json");
  vi.stubEnv("MC_PASSWORD", "a long passphrase");
  await run("transaction-signer", "create", "-o", secrets);
  await run("transaction-signer", "-s", secrets, "get-account", "--output", output);
  expect(readFileSync(output, "utf8")).toContain("view_private");
});

test("generates a token that servers with the same secret accept", async () => {
  vi.stubEnv("MC_SHARED_SECRET", "42".repeat(32));
  expect(await run("mc-util-grpc-token-generator", "--username", "user")).toMatch(
    /^Username: user\nPassword: (user:\d+:[0-9a-f]{20})\nPassword \(percent-encoded\): user%3A\d+%3A[0-9a-f]{20}\n$/,
  );
});

test("rejects a reference ledger and suggests the command that converts it", async () => {
  // The header of an LMDB 0.9 data file.
  const head = new DataView(new ArrayBuffer(8_192));
  head.setUint32(16, 0xbeefc0de, true);
  writeFileSync(join(directory, "data.mdb"), head);
  await expect(run("mc-ledger-migration", "--ledger-db", directory)).rejects.toThrow(
    `mobilecoin ledger convert ${directory} `,
  );
});
