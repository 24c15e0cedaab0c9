import { spawn } from "node:child_process";
import { once } from "node:events";
import { resolve } from "node:path";
import { pathToFileURL } from "node:url";
import { onStopSignal } from "../../packages/node/service/src/run/stop-signals.ts";
import { recordDurations } from "../test-run/durations.ts";
import type { Catalog, Program } from "./program.ts";

const root = resolve(import.meta.dirname, "../..");
/** The last line of a program that counts its own checks. */
const COUNTS = /^(\d+) passed, (\d+) failed, (\d+) skipped$/;
const RETAINED_OUTPUT = 200;

/**
 * Runs the program or the tier that the command line names, and sets the exit status: 1 if a run failed, 2 if a name is
 * unknown, and 130 if the command was interrupted.
 */
export async function runCatalog(catalog: Catalog, durationsFile?: string): Promise<void> {
  const args = process.argv.slice(2);
  if (args[0] === "--help" || args[0] === "-h") return void process.stdout.write(formatUsage(catalog));
  const [name = "", ...rest] = args[0]?.startsWith("-") === false ? args : [catalog.defaultName, ...args];
  if (name === catalog.tier) return await runTier(catalog, rest, durationsFile);
  // The program runs in this process, and parses the remaining arguments.
  const entry = resolve(root, findProgram(catalog, name).entry);
  process.argv.splice(1, Infinity, entry, ...rest);
  await import(pathToFileURL(entry).href);
}

function findProgram(catalog: Catalog, name: string): Program {
  const program = new Map(Object.entries(catalog.programs)).get(name);
  if (program !== undefined) return program;
  process.stderr.write(`${catalog.command}: unknown name "${name}"\n\n${formatUsage(catalog)}`);
  process.exit(2);
}

function formatUsage({ command, tier, defaultName, programs }: Catalog): string {
  const rows = Object.entries(programs).map(([name, { summary }]) => `  ${name.padEnd(16)}${summary}\n`);
  return `Usage: npm run ${command} -- NAME [options]
       npm run ${command} -- ${tier} [NAME...]

The first form runs one program (default: ${defaultName}). Add --help after its name to list its options. The second form runs
the ${tier} tier, which includes every program, or only the named ones.

${rows.join("")}`;
}

/** Runs each selected program in turn, even if an earlier one failed, and prints the total counts. */
async function runTier(catalog: Catalog, names: readonly string[], durationsFile?: string): Promise<void> {
  const runs = (names.length > 0 ? names : Object.keys(catalog.programs)).flatMap((name) => {
    const { entry, runs } = findProgram(catalog, name);
    return runs.map((options) => ({
      command: `npm run ${catalog.command} -- ${name} ${options}`.trim(),
      args: [entry, ...options.split(" ").filter((option) => option !== "")],
    }));
  });
  const total = { passed: 0, failed: 0, skipped: 0 };
  let problems = "";
  for (const { command, args } of runs) {
    process.stdout.write(`\n> ${command}\n`);
    const start = performance.now();
    const counts = await runProgram(args);
    if (counts === undefined) process.exit(130);
    recordDurations(
      [{ tier: catalog.tier, name: command, seconds: (performance.now() - start) / 1000 }],
      durationsFile,
    );
    total.passed += counts.passed;
    total.failed += counts.failed;
    total.skipped += counts.skipped;
    if (counts.failed > 0) problems += `\nFAILED ${command}\n`;
    else if (counts.skipped > 0) problems += `\nskipped ${counts.skipped} in ${command}\n`;
  }
  const { passed, failed, skipped } = total;
  process.stdout.write(`${problems}\n${passed} passed, ${failed} failed, ${skipped} skipped\n`);
  process.exitCode = failed === 0 ? 0 : 1;
}

/**
 * Runs a program, and returns the counts on its last line. A program without such a line counts as one check. Returns
 * undefined if the user interrupted it.
 */
async function runProgram(args: readonly string[]) {
  const child = spawn(process.execPath, args, { cwd: root, stdio: ["ignore", "pipe", "inherit"] });
  let isInterrupted = false;
  using _ = onStopSignal((_again, signal) => {
    isInterrupted = true;
    child.kill(signal);
  });
  let end = "";
  child.stdout.setEncoding("utf8").on("data", (text: string) => {
    process.stdout.write(text);
    end = (end + text).slice(-RETAINED_OUTPUT);
  });
  await once(child, "close");
  if (isInterrupted) return undefined;
  const failures = child.exitCode === 0 ? 0 : 1;
  const counts = COUNTS.exec(end.trimEnd().split("\n").at(-1) ?? "");
  const [passed = 1 - failures, failed = 0, skipped = 0] = counts?.slice(1).map(Number) ?? [];
  return { passed, failed: Math.max(failed, failures), skipped };
}
