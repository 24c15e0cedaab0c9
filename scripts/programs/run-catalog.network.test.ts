import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { readDurations } from "../test-run/durations.ts";
import type { Catalog } from "./program.ts";

const directory = mkdtempSync(join(tmpdir(), "catalog-"));
afterAll(() => rmSync(directory, { recursive: true }));
const durationsFile = join(directory, "durations.json");

function writeProgram(name: string, source: string): string {
  const path = join(directory, `${name}.mjs`);
  writeFileSync(path, source);
  return path;
}

const define = (name: string, source: string, ...runs: string[]) => ({
  [name]: { entry: writeProgram(name, source), summary: `the ${name} program`, runs: ["", ...runs] as const },
});
const catalog: Catalog = {
  command: "try",
  tier: "every",
  defaultName: "echo",
  programs: {
    ...define("crash", 'console.log("2 passed, 0 failed, 0 skipped"); process.exitCode = 1;'),
    ...define("echo", "console.log(JSON.stringify(process.argv.slice(2)));", "--seeds 3"),
    ...define("counts", 'console.log("4 passed, 2 failed, 1 skipped"); process.exitCode = 1;'),
    ...define("skip", 'console.log("0 passed, 0 failed, 4 skipped");'),
    ...define("wait", 'console.log("waiting"); setInterval(() => {}, 1000);'),
  },
};
const main = writeProgram(
  "main",
  `import { runCatalog } from "${new URL("./run-catalog.ts", import.meta.url)}";
   await runCatalog(${JSON.stringify(catalog)}, ${JSON.stringify(durationsFile)});`,
);

/** Runs the command, and interrupts it if a program waits. */
async function run(...args: string[]) {
  const child = spawn(process.execPath, [main, ...args]);
  let output = "";
  for (const stream of [child.stdout, child.stderr]) {
    stream.on("data", (chunk) => {
      output += chunk;
      if (output.endsWith("waiting\n")) child.kill("SIGINT");
    });
  }
  await once(child, "close");
  return { status: child.exitCode, output };
}

test("passes the options to the named program, or to the default one", async () => {
  expect(await run("echo", "--seeds", "a b")).toEqual({ status: 0, output: '["--seeds","a b"]\n' });
  expect(await run("--json")).toEqual({ status: 0, output: '["--json"]\n' });
  expect(await run()).toEqual({ status: 0, output: "[]\n" });
});

test("rejects an unknown name before it runs anything", async () => {
  const { status, output } = await run("every", "echo", "constructor");
  expect(status).toBe(2);
  expect(output).toMatch(/^try: unknown name "constructor"[\s\S]*the counts program/);
});

test("continues a tier after a failure, adds up the counts and records the durations", async () => {
  const { status, output } = await run("every", "crash", "echo", "counts", "skip");
  expect(status).toBe(1);
  expect(output).toContain('["--seeds","3"]');
  expect(output.match(/^FAILED .*/gm)).toEqual([
    "FAILED npm run try -- crash",
    "FAILED npm run try -- counts",
  ]);
  expect(output).toContain("skipped 4 in npm run try -- skip");
  expect(output).toMatch(/\n8 passed, 3 failed, 5 skipped\n$/);
  expect(readDurations(durationsFile).map(({ name }) => name)).toContain("npm run try -- echo --seeds 3");
});

test.skipIf(process.platform === "win32")("stops a tier when it is interrupted", async () => {
  expect(await run("every", "wait", "echo")).toEqual({
    status: 130,
    output: "\n> npm run try -- wait\nwaiting\n",
  });
});
