import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { Writable } from "node:stream";
import { LedgerStore } from "@mobilecoin-ts/ledger-store";
import { afterAll, expect, test } from "vitest";
import { describeFailure } from "../../core/cli-error.ts";
import { runWords } from "../../program.ts";

const folder = mkdtempSync(join(tmpdir(), "explorer-command-"));
afterAll(() => rmSync(folder, { recursive: true }));

/** Runs the command and returns the error that prevents it from starting. */
async function refusalOf(words: readonly string[]): Promise<string> {
  let said = "";
  const sink = new Writable({
    write(chunk, _encoding, done) {
      said += chunk;
      done();
    },
  });
  const given = ["explorer", "--listen-port", "0", "--index-db", join(folder, "index"), ...words];
  try {
    await runWords(given, { terminal: { out: sink, err: sink } });
  } catch (error) {
    said += describeFailure(error);
  }
  process.exitCode = undefined;
  return said;
}

test("reports what is missing and never echoes a key", async () => {
  await LedgerStore.open(join(folder, "empty"), { create: true }).close();
  const ledger = ["--ledger-db", join(folder, "empty")];
  expect(await refusalOf([])).toContain("--ledger-db");
  expect(await refusalOf([...ledger, "--peer", "https://node.example/"])).toContain("scheme");
  expect(await refusalOf([...ledger, "--pages", folder])).toContain("does not contain a web page");
  expect(await refusalOf(["--ledger-db", join(folder, "nowhere")])).toContain("there is no ledger");
  expect(await refusalOf(ledger)).toContain("no blocks yet");
  const refusal = await refusalOf([...ledger, "--fee-view-key", "SECRET"]);
  expect(refusal).toContain("64 hex digits");
  expect(refusal).not.toContain("SECRET");
});
