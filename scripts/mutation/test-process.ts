import { type ChildProcess, fork } from "node:child_process";
import { once } from "node:events";
import type { RunRequest, RunResult } from "./messages.ts";

/** Node.js never unloads a module, so the process is replaced when it reaches this size. */
const MAX_RESIDENT_BYTES = 2 ** 31;
const DEFAULT_TIMEOUT_MS = 900_000;

/** Runs test files in a long-lived child process, and replaces that process if it hangs or crashes. */
export class TestProcess implements Disposable {
  readonly #sources: ReadonlyMap<string, string>;
  #child: ChildProcess | undefined;

  constructor(sources: ReadonlyMap<string, string>) {
    this.#sources = sources;
  }

  /** Returns the result, or undefined if the run timed out or crashed. Throws if the process cannot start. */
  async run(request: RunRequest, timeoutMs = DEFAULT_TIMEOUT_MS): Promise<RunResult | undefined> {
    if (!this.#child?.connected) {
      this.#child = fork(new URL("./test-process-main.ts", import.meta.url), {
        serialization: "advanced",
        env: { ...process.env, NODE_NO_WARNINGS: "1" },
        stdio: ["ignore", "ignore", "inherit", "ipc"],
      });
      const ready = await exchange(this.#child, this.#sources, DEFAULT_TIMEOUT_MS);
      if (ready === undefined) throw new Error("the test process failed to start; see the error above");
    }
    const result = await exchange<RunResult>(this.#child, request, timeoutMs);
    if (result === undefined || result.residentBytes > MAX_RESIDENT_BYTES) this.stop();
    return result;
  }

  /** Stops the process. The next run starts a new one. */
  stop(): void {
    this.#child?.kill("SIGKILL");
    this.#child = undefined;
  }

  [Symbol.dispose](): void {
    this.stop();
  }
}

/** Sends a message and returns the response, or undefined if the child exits or times out first. */
async function exchange<T>(child: ChildProcess, message: object, timeoutMs: number): Promise<T | undefined> {
  const timer = setTimeout(() => child.kill("SIGKILL"), timeoutMs);
  const listeners = new AbortController();
  const { signal } = listeners;
  child.send(message);
  try {
    return await Promise.race([
      once(child, "message", { signal }).then(([response]) => response),
      once(child, "exit", { signal }).then(() => undefined),
    ]);
  } finally {
    clearTimeout(timer);
    listeners.abort();
  }
}
