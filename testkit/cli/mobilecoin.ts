import { type SpawnOptionsWithoutStdio, spawn } from "node:child_process";
import { join } from "node:path";
import { Writable } from "node:stream";
import { fileURLToPath } from "node:url";
import { describeFailure, exitCodeOf } from "../../apps/cli/src/core/describe-failure.ts";
import { runWords } from "../../apps/cli/src/program.ts";

const root = fileURLToPath(new URL("../..", import.meta.url));
const main = join(root, "apps/cli/src/main.ts");

interface Outcome {
  /** The exit status, or null if the process was killed by a signal. */
  readonly status: number | null;
  readonly out: string;
  readonly err: string;
}

/** A `mobilecoin` command running in its own process, which is killed on disposal. */
export interface RunningCommand extends AsyncDisposable {
  readonly ended: Promise<Outcome>;
  /** Waits for the output to match. Rejects with the full output if the process exits first. */
  says(pattern: RegExp): Promise<RegExpExecArray>;
  write(input: string): void;
  /** Writes the final input and closes standard input. */
  end(input: string): void;
  kill(signal: NodeJS.Signals): void;
}

/** Starts the command and leaves its standard input open. */
export function startMobilecoin(words: readonly string[], env = process.env): RunningCommand {
  return start(process.execPath, [main, ...words], { env });
}

/** Starts the clone's `npm run <script>` from another directory. */
export function startNpm(script: string, words: readonly string[], cwd: string): RunningCommand {
  return start("npm", ["--prefix", root, "run", "--silent", script, "--", ...words], { cwd });
}

/** Starts a command that is installed in the working directory. */
export function startNpx(words: readonly string[], options: SpawnOptionsWithoutStdio): RunningCommand {
  return start("npx", ["--no-install", ...words], options);
}

/** Starts a shell command line. */
export function startShell(line: string, options: SpawnOptionsWithoutStdio): RunningCommand {
  return start("sh", ["-c", line], options);
}

function start(command: string, args: readonly string[], options: SpawnOptionsWithoutStdio): RunningCommand {
  const child = spawn(command, args, { ...options, stdio: "pipe" });
  const output = { out: "", err: "" };
  const listeners = new Set<() => void>();
  for (const [name, stream] of [
    ["out", child.stdout],
    ["err", child.stderr],
  ] as const) {
    stream.setEncoding("utf8").on("data", (text: string) => {
      output[name] += text;
      for (const listener of listeners) listener();
    });
  }
  // A command can exit without reading its input.
  child.stdin.on("error", () => {});
  // Unlike `exit`, `close` fires after all output has been read.
  const ended = new Promise<Outcome>((resolve) => {
    child.once("close", (status) => resolve({ status, ...output }));
  });
  return {
    ended,
    says: (pattern) =>
      new Promise((resolve, reject) => {
        const checkOutput = (): void => {
          const match = pattern.exec(output.out) ?? pattern.exec(output.err);
          if (match === null) return;
          listeners.delete(checkOutput);
          resolve(match);
        };
        listeners.add(checkOutput);
        checkOutput();
        void ended.then(({ status, out, err }) => {
          reject(
            new Error(`the command exited with status ${status} without printing ${pattern}:\n${out}${err}`),
          );
        });
      }),
    write: (input) => void child.stdin.write(input),
    end: (input) => void child.stdin.end(input),
    kill: (signal) => void child.kill(signal),
    async [Symbol.asyncDispose]() {
      child.kill("SIGKILL");
      await ended;
    },
  };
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
