import { mkdtempDisposableSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { Writable } from "node:stream";
import { expect, test } from "vitest";
import { runWords } from "../../../program.ts";

async function outputOf(words: readonly string[]): Promise<string> {
  let output = "";
  const out = new Writable({
    write(chunk, _, done) {
      output += chunk;
      done();
    },
  });
  await runWords(words, { terminal: { out, err: out } });
  return output;
}

test.for([
  ["explorer", "--ledger-db <folder>"],
  ["wallet-service", "--network <name>"],
] as const)("reports that %s is missing %s", async ([server, option]) => {
  expect(await outputOf(["doctor", server])).toContain(option);
  expect(process.exitCode).toBe(3);
});

test.for([
  [["doctor", "--database-url=postgres://fog:hunter2@db/recovery"]],
  [["doctor", "fog-overseer", "--databse-url=host=db password='a hunter2'"]],
  [["fog-overseer", "--postgres-retry-count", "postgres://db?password=hunter2"]],
  [["wallet-service", "--wallet-databse-url=postgres://fog:a@b/hunter2@db"]],
  [["wallet-service", "--pasword=hunter2"]],
  [["wallet-service", "postgres://fog:hunter2@db"]],
  [["postgres://fog:hunter2@db"]],
] as const)("hides the password in the usage error for %j", async ([words]) => {
  const output = await outputOf(words);
  expect(output).toContain("[hidden]");
  expect(output).not.toContain("hunter2");
});

test.each([
  ["gramine", ".manifest.sgx"],
  ["gramine-direct", ".manifest"],
])(
  "reports a missing %s manifest, and that the contents of another were not checked",
  async (mode, suffix) => {
    using directory = mkdtempDisposableSync(join(tmpdir(), "doctor-"));
    const name = join(directory.path, "ledger");
    const words = ["doctor", "fog-ledger-router", "--enclave-mode", mode, "--gramine-manifest", name];
    expect(await outputOf(words)).toContain(`${name}${suffix} not found`);
    writeFileSync(name + suffix, "");
    const output = await outputOf(words);
    expect(output).not.toContain("not found");
    expect(output).toContain(`Not checked: the contents of ${name}${suffix}`);
  },
);
