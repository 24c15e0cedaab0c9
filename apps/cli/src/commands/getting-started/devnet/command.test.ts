import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { Writable } from "node:stream";
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { runWords } from "../../../program.ts";

let directory: string;
beforeEach(() => {
  directory = mkdtempSync(join(tmpdir(), "devnet-command-"));
  writeFileSync(join(directory, ".mobilecoin-devnet"), "");
  mkdirSync(join(directory, "governors"));
  writeFileSync(join(directory, "governors/token-1.pem"), "a key");
});
afterEach(() => rmSync(directory, { recursive: true }));

describe("mobilecoin devnet --fresh", () => {
  it.each([
    ["--topology", "ring6"],
    ["--base-port", "6000"],
    ["--nodes", "77"],
    ["--simulation-root", "no-such-file.pem"],
    ["--enclave-css", "no-such-file.css"],
  ])("deletes nothing if %s %s is invalid", async (...args) => {
    const sink = new Writable({ write: (_chunk, _encoding, done) => done() });
    const run = runWords(["devnet", "--fresh", "--no-prompt", "--data-dir", directory, ...args], {
      terminal: { out: sink, err: sink },
    });
    await expect(run).rejects.toThrow();
    expect(readFileSync(join(directory, "governors/token-1.pem"), "utf8")).toBe("a key");
  });
});
