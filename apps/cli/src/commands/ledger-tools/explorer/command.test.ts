import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { Writable } from "node:stream";
import { LedgerStore } from "@mobilecoin-ts/ledger-store";
import { afterAll, expect, test } from "vitest";
import { describeFailure } from "../../../core/describe-failure.ts";
import { runWords } from "../../../program.ts";

const directory = mkdtempSync(join(tmpdir(), "explorer-command-"));
afterAll(() => rmSync(directory, { recursive: true }));

/** Runs the command and returns the error that prevents it from starting. */
async function errorOutputOf(args: readonly string[]): Promise<string> {
  let output = "";
  const sink = new Writable({
    write(chunk, _encoding, done) {
      output += chunk;
      done();
    },
  });
  const argv = ["explorer", "--listen-port", "0", "--index-db", join(directory, "index"), ...args];
  try {
    await runWords(argv, { terminal: { out: sink, err: sink } });
  } catch (error) {
    output += describeFailure(error);
  }
  process.exitCode = undefined;
  return output;
}

test("reports what is missing and never echoes a key", async () => {
  await LedgerStore.open(join(directory, "empty"), { create: true }).close();
  const ledger = ["--ledger-db", join(directory, "empty")];
  expect(await errorOutputOf([])).toContain("--ledger-db");
  expect(await errorOutputOf([...ledger, "--peer", "https://node.example/"])).toContain("scheme");
  expect(await errorOutputOf([...ledger, "--pages", directory])).toContain("does not contain a web page");
  expect(await errorOutputOf(["--ledger-db", join(directory, "nowhere")])).toContain("there is no ledger");
  expect(await errorOutputOf(ledger)).toContain("no blocks yet");
  const errorOutput = await errorOutputOf([...ledger, "--fee-view-key", "SECRET"]);
  expect(errorOutput).toContain("64 hex digits");
  expect(errorOutput).not.toContain("SECRET");
});
