import type { SpawnOptionsWithoutStdio } from "node:child_process";
import { join } from "node:path";
import { Writable } from "node:stream";
import { fileURLToPath } from "node:url";
import { describeFailure, exitCodeOf } from "../../../apps/cli/src/core/describe-failure.ts";
import { runWords } from "../../../apps/cli/src/program.ts";
import { type Outcome, type RunningCommand, startCommand } from "./running-command.ts";

const root = fileURLToPath(new URL("../../..", import.meta.url));
const main = join(root, "apps/cli/src/main.ts");

/** Starts the command and leaves its standard input open. */
export function startMobilecoin(words: readonly string[], env = process.env): RunningCommand {
  return startCommand(process.execPath, [main, ...words], { env });
}

/** Starts the clone's `npm run <script>` from another directory. */
export function startNpm(script: string, words: readonly string[], cwd: string): RunningCommand {
  return startCommand("npm", ["--prefix", root, "run", "--silent", script, "--", ...words], { cwd });
}

/** Starts a command that is installed in the working directory. */
export function startNpx(words: readonly string[], options: SpawnOptionsWithoutStdio): RunningCommand {
  return startCommand("npx", ["--no-install", ...words], options);
}

/** Starts a shell command line. */
export function startShell(line: string, options: SpawnOptionsWithoutStdio): RunningCommand {
  return startCommand("sh", ["-c", line], options);
}

/**
 * Runs the command in this process, which avoids the startup cost that dominates short commands. Calls must not
 * overlap.
 */
export async function mobilecoinHere(words: readonly string[]): Promise<Outcome> {
  const output = { out: "", err: "" };
  const sink = (name: "out" | "err") =>
    new Writable({
      decodeStrings: false,
      write(text: string, _, done) {
        output[name] += text;
        done();
      },
    });
  const before = process.exitCode;
  process.exitCode = 0;
  try {
    await runWords(words, { terminal: { out: sink("out"), err: sink("err") } });
  } catch (failure) {
    output.err += describeFailure(failure);
    process.exitCode = exitCodeOf(failure);
  }
  const status = Number(process.exitCode);
  process.exitCode = before;
  return { status, ...output };
}

/** Runs the command to completion with the given input. */
export function mobilecoin(words: readonly string[], input = ""): Promise<Outcome> {
  const running = startMobilecoin(words);
  running.end(input);
  return running.ended;
}
