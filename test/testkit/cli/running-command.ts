/** This module imports no product code, so that benchmarks can also run it in older commits. */
import { type SpawnOptionsWithoutStdio, spawn } from "node:child_process";

export interface Outcome {
  /** The exit status, or null if the process was killed by a signal. */
  readonly status: number | null;
  readonly out: string;
  readonly err: string;
}

/** A command running in its own process, which is killed on disposal. */
export interface RunningCommand extends AsyncDisposable {
  /** The process id, or undefined if the process is not running. */
  readonly pid: number | undefined;
  readonly ended: Promise<Outcome>;
  /** Returns standard output and standard error so far, in the order of arrival. */
  readLog(): string;
  /** Waits for the exit, and returns standard output. Rejects with the full output unless the status is 0. */
  succeeds(): Promise<string>;
  /** Waits for the output to match. Rejects with the full output if the process exits first. */
  says(pattern: RegExp): Promise<RegExpExecArray>;
  write(input: string): void;
  /** Writes the final input and closes standard input. */
  end(input: string): void;
  kill(signal: NodeJS.Signals): void;
}

export function startCommand(
  command: string,
  args: readonly string[],
  options: SpawnOptionsWithoutStdio,
): RunningCommand {
  const child = spawn(command, args, { ...options, stdio: "pipe" });
  const output = { out: "", err: "" };
  let log = "";
  const listeners = new Set<() => void>();
  for (const [name, stream] of [
    ["out", child.stdout],
    ["err", child.stderr],
  ] as const) {
    stream.setEncoding("utf8").on("data", (text: string) => {
      output[name] += text;
      log += text;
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
    get pid() {
      return (child.exitCode ?? child.signalCode) === null ? child.pid : undefined;
    },
    ended,
    readLog: () => log,
    async succeeds() {
      const { status, out } = await ended;
      if (status !== 0) throw new Error(`${child.spawnargs.join(" ")} exited with status ${status}:\n${log}`);
      return out;
    },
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
        void ended.then(({ status }) => {
          reject(new Error(`the command exited with status ${status} without printing ${pattern}:\n${log}`));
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
