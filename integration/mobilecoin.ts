import { type SpawnOptionsWithoutStdio, spawn } from "node:child_process";
import { join } from "node:path";
import { Writable } from "node:stream";
import { fileURLToPath } from "node:url";
import { describeFailure, exitCodeOf } from "../apps/cli/src/core/cli-error.ts";
import { runWords } from "../apps/cli/src/program.ts";

const root = fileURLToPath(new URL("..", import.meta.url));
const main = join(root, "apps/cli/src/main.ts");

interface Outcome {
  /** Exit status; null where a signal ended it. */
  readonly status: number | null;
  readonly out: string;
  readonly err: string;
}

/** The `mobilecoin` command as its user runs it, in a process of its own, which is killed when the test leaves it. */
export interface RunningCommand extends AsyncDisposable {
  readonly ended: Promise<Outcome>;
  /** Waits for its output to match. Rejects, with all it said, where it ends without. */
  says(pattern: RegExp): Promise<RegExpExecArray>;
  write(input: string): void;
  /** Gives it the last of its input. */
  end(input: string): void;
  kill(signal: "SIGINT" | "SIGKILL"): void;
}

/** Starts the command; its input stays open. */
export function startMobilecoin(words: readonly string[], env = process.env): RunningCommand {
  return start(process.execPath, [main, ...words], { env });
}

/** Starts `npm run <script>` of the clone from another folder. */
export function startNpm(script: string, words: readonly string[], cwd: string): RunningCommand {
  return start("npm", ["--prefix", root, "run", "--silent", script, "--", ...words], { cwd });
}

/** Starts a command that is installed in the folder it is given in. */
export function startNpx(words: readonly string[], options: SpawnOptionsWithoutStdio): RunningCommand {
  return start("npx", ["--no-install", ...words], options);
}

/** Starts a line as a shell reads it. */
export function startShell(line: string, options: SpawnOptionsWithoutStdio): RunningCommand {
  return start("sh", ["-c", line], options);
}

function start(command: string, args: readonly string[], options: SpawnOptionsWithoutStdio): RunningCommand {
  const child = spawn(command, args, { ...options, stdio: "pipe" });
  const said = { out: "", err: "" };
  const listeners = new Set<() => void>();
  for (const [name, stream] of [
    ["out", child.stdout],
    ["err", child.stderr],
  ] as const) {
    stream.setEncoding("utf8").on("data", (text: string) => {
      said[name] += text;
      for (const listener of listeners) listener();
    });
  }
  // A command may end without having read its input.
  child.stdin.on("error", () => {});
  // Unlike `exit`, `close` comes after the last of the output.
  const ended = new Promise<Outcome>((resolve) => {
    child.once("close", (status) => resolve({ status, ...said }));
  });
  return {
    ended,
    says: (pattern) =>
      new Promise((resolve, reject) => {
        const look = (): void => {
          const match = pattern.exec(said.out) ?? pattern.exec(said.err);
          if (match === null) return;
          listeners.delete(look);
          resolve(match);
        };
        listeners.add(look);
        look();
        void ended.then(({ status, out, err }) => {
          reject(new Error(`it ended with ${status} and never said ${pattern}:\n${out}${err}`));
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

/** Runs the command without a process of its own, which takes most of the time of short ones; one at a time. */
export async function mobilecoinHere(words: readonly string[]): Promise<Outcome> {
  const said = { out: "", err: "" };
  const sink = (name: "out" | "err") =>
    new Writable({
      decodeStrings: false,
      write(text: string, _, done) {
        said[name] += text;
        done();
      },
    });
  const before = process.exitCode;
  process.exitCode = 0;
  try {
    await runWords(words, { terminal: { out: sink("out"), err: sink("err") } });
  } catch (failure) {
    said.err += describeFailure(failure);
    process.exitCode = exitCodeOf(failure);
  }
  const status = Number(process.exitCode);
  process.exitCode = before;
  return { status, ...said };
}

/** Runs the command to its end, with this input. */
export function mobilecoin(words: readonly string[], input = ""): Promise<Outcome> {
  const running = startMobilecoin(words);
  running.end(input);
  return running.ended;
}
