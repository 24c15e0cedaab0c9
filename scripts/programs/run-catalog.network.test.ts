import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { readDurations } from "../test-run/durations.ts";
import type { Catalog, Part, Program } from "./program.ts";
import { deriveSeed } from "./seed.ts";

const directory = mkdtempSync(join(tmpdir(), "catalog-"));
afterAll(() => rmSync(directory, { recursive: true }));
const durationsFile = join(directory, "durations.json");

function writeProgram(name: string, source: string): string {
  const path = join(directory, `${name}.mjs`);
  writeFileSync(path, source);
  return path;
}

const define = (
  name: string,
  source: string,
  part: Partial<Part> = {},
  needs: Program["needs"] = [],
): Catalog["programs"] => ({
  [name]: {
    entry: writeProgram(name, source),
    summary: `the ${name} program`,
    needs,
    tiers: { every: { runs: [""], ...part } },
  },
});
const ECHO = "console.log(JSON.stringify(process.argv.slice(2)));";
const DECLARED_SKIPS = 'console.log("skipped 3, IPv6 is not available: a, b: c");';
/** Starts a process that inherits standard error. The command's output ends only after that process has exited. */
const START_SERVER = `import { spawn } from "node:child_process";
  spawn(process.execPath, ["-e", "setTimeout(() => {}, 600_000)"], { stdio: "inherit" }).on("spawn", () => console.log("waiting"));`;
/** Returns a program that exits only after its partner has started. */
const meet = (name: string, partner: string): string => `import { existsSync, writeFileSync } from "node:fs";
  writeFileSync(new URL("${name}", import.meta.url), "");
  setInterval(() => existsSync(new URL("${partner}", import.meta.url)) && process.exit(), 10);`;
const catalog: Catalog = {
  command: "try",
  tierCommand: "ci",
  defaultName: "echo",
  programs: {
    ...define("crash", 'console.log("2 passed, 0 failed, 0 skipped"); process.exitCode = 1;'),
    ...define("echo", ECHO, { runs: ["", "--seeds 3"] }),
    ...define("counts", 'console.log("4 passed, 2 failed, 1 skipped"); process.exitCode = 1;'),
    ...define(
      "skip",
      `${DECLARED_SKIPS} console.log("skipped 1, no time: d\\n0 passed, 0 failed, 4 skipped");`,
    ),
    ...define("declared", `${DECLARED_SKIPS} console.log("1 passed, 0 failed, 3 skipped");`),
    ...define("seeded", `${ECHO} process.exitCode = 1;`, { runs: ["--from SEED"] }),
    ...define("database", "", {}, ["PostgreSQL"]),
    ...define("quick", "", { minutes: 10 }),
    ...define("brief", "", { minutes: 0 }),
    ...define("hang", "setInterval(() => {}, 1000);", { minutes: 0.001 }),
    ...define("wait", START_SERVER),
    ...define("front", meet("front", "back"), { minutes: 0.001 }),
    ...define("back", meet("back", "front"), { minutes: 4, queue: "background" }),
    ...define("last", ECHO, { minutes: 0, queue: "alone" }),
    ...define("idle", "setInterval(() => {}, 1000);", { queue: "background" }),
  },
};
const main = writeProgram(
  "main",
  `import { runCatalog } from "${new URL("./run-catalog.ts", import.meta.url)}";
   await runCatalog(${JSON.stringify(catalog)}, ${JSON.stringify(durationsFile)});`,
);

/** Runs the command, and interrupts it if a program waits. */
async function run(...args: string[]) {
  const child = spawn(process.execPath, [main, ...args], {
    env: { ...process.env, MOBILECOIN_TEST_POSTGRES: "" },
  });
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
  expect([...new Set(output.match(/^FAILED .*/gm))]).toEqual([
    "FAILED npm run try -- crash",
    "FAILED npm run try -- counts",
  ]);
  expect(output).toContain("skipped 4 in npm run try -- skip");
  expect(output).toMatch(/\n8 passed, 3 failed, 5 skipped\n$/);
  expect(readDurations(durationsFile).map(({ name }) => name)).toContain("echo --seeds 3");
});

test("takes the seed from an option or the date, and prints the command that repeats a failure", async () => {
  const { output } = await run("every", "seeded", "--seed", "17");
  expect(output).toContain('["--from","17"]');
  expect(output).toContain(
    "FAILED npm run try -- seeded --from 17\n  to repeat it: ci every seeded --seed 17 --no-budget\n",
  );
  const before = deriveSeed("every", new Date());
  const dated = await run("every", "seeded");
  expect(dated.output).toMatch(new RegExp(`"--from","(${before}|${deriveSeed("every", new Date())})"`));
  expect((await run("every", "seeded", "--seed", "1e3")).status).toBe(2);
});

test("reports a missing program, and fails for it only in strict mode", async () => {
  const output = expect.stringContaining("missing PostgreSQL");
  expect(await run("every", "database")).toEqual({ status: 0, output });
  expect(await run("every", "database", "--strict")).toEqual({ status: 1, output });
});

test("accepts only declared skips in strict mode", async () => {
  expect(await run("every", "--strict", "declared")).toEqual({
    status: 0,
    output: expect.stringMatching(/\n1 passed, 0 failed, 3 skipped\n$/),
  });
  expect(await run("every", "--strict", "skip")).toEqual({
    status: 1,
    output: expect.stringContaining("\n0 passed, 1 failed, 3 skipped\n"),
  });
});

test("stops a part at the end of its budget, and continues with the next", async () => {
  const { output } = await run("every", "hang", "quick");
  expect(output).toContain("FAILED npm run try -- hang\n  stopped at the end of its time budget");
  expect(output).toContain("\n1 passed, 1 failed, 0 skipped\n");
});

test("lets a part use the time that earlier parts left, or any time with --no-budget", async () => {
  expect((await run("every", "brief")).status).toBe(1);
  expect((await run("every", "quick", "brief")).status).toBe(0);
  expect((await run("every", "brief", "--no-budget")).status).toBe(0);
});

test("runs a background part next to the others, with the time of both, before those that run alone", async () => {
  const { output } = await run("every", "last", "front", "back");
  expect(output).toContain("-- back\n\n> npm run try -- last\n[]");
  expect(output.match(/ of 4\.0 min$/gm)).toHaveLength(2);
  expect(output).toContain("\n3 passed, 0 failed, 0 skipped\n");
});

test.skipIf(process.platform === "win32")("stops a tier and its servers when it is interrupted", async () => {
  expect(await run("every", "wait", "echo", "idle")).toEqual({
    status: 130,
    output: "\n> npm run try -- wait\n\n> npm run try -- idle\nwaiting\n",
  });
});
