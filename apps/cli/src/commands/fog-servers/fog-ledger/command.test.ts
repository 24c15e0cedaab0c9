import { Writable } from "node:stream";
import { expect, onTestFinished, test, vi } from "vitest";
import { describeFailure } from "../../../core/describe-failure.ts";
import { runWords } from "../../../program.ts";

const SHARED = [
  ["--chain-id", "local"],
  ["--client-responder-id", "localhost:1"],
  ["--development-root", "/nowhere/root"],
  ["--seal-folder", "/nowhere/seal"],
].flat();
const LEDGER = ["--ledger-db", "/nowhere"];
const ROUTER = ["fog-ledger-router", "--client-listen-uri", "insecure-fog-ledger://127.0.0.1:0/"];
const STORE = ["key-image-store", "--client-listen-uri", "insecure-key-image-store://127.0.0.1:0/"];
const SHARD = ["--shard-uris", "insecure-key-image-store://127.0.0.1:1/"];

/** Runs a command and returns the error that prevents it from starting. */
async function errorOutputOf(args: readonly string[]): Promise<string> {
  let output = "";
  const sink = new Writable({
    write(chunk, _encoding, done) {
      output += chunk;
      done();
    },
  });
  try {
    await runWords([...args, ...SHARED], { terminal: { out: sink, err: sink } });
  } catch (error) {
    return output + describeFailure(error);
  }
  const { exitCode } = process;
  process.exitCode = undefined;
  expect(exitCode).toBe(2);
  return output;
}

test.each<[string, readonly string[], RegExp]>([
  ["a router without stores", [...ROUTER, ...LEDGER], /--shard-uris/],
  [
    "a URI for a different service",
    [...STORE, "--client-listen-uri", "insecure-fog-view://a/", ...LEDGER],
    /scheme/,
  ],
  ["an empty block range", [...STORE, ...LEDGER, "--sharding-strategy", "9-3"], /invalid block range "9-3"/],
  ["a map capacity of zero", [...STORE, ...LEDGER, "--omap-capacity", "0"], /whole number/],
  ["a router without an output capacity", [...ROUTER, ...SHARD, ...LEDGER], /needs --oblivious-outputs/],
  [
    "a server without an output capacity",
    ["fog-ledger", ...ROUTER.slice(1), ...LEDGER],
    /needs --oblivious-outputs/,
  ],
  [
    "an output capacity of zero",
    [...ROUTER, ...SHARD, ...LEDGER, "--oblivious-outputs=0"],
    /Expected off, or/,
  ],
  [
    "an invalid secret",
    [...ROUTER, ...SHARD, ...LEDGER, "--oblivious-outputs=off", "--client-auth-token-secret", "SECRET"],
    /64 hex/,
  ],
])("refuses %s", async (_, args, reason) => {
  const errorOutput = await errorOutputOf(args);
  expect(errorOutput).toMatch(reason);
  expect(errorOutput).not.toContain("SECRET");
});

test.each([
  ["true", /64 hex/],
  ["false", /needs --oblivious-outputs/],
])("with MC_NO_OBLIVIOUS_OUTPUTS=%s, the first error is %s", async (value, reason) => {
  vi.stubEnv("MC_NO_OBLIVIOUS_OUTPUTS", value);
  onTestFinished(() => void vi.unstubAllEnvs());
  const args = [...ROUTER, ...SHARD, ...LEDGER, "--client-auth-token-secret", "invalid"];
  expect(await errorOutputOf(args)).toMatch(reason);
});
