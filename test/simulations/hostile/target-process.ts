import { type ChildProcess, fork } from "node:child_process";
import { fileURLToPath } from "node:url";

/** The resources that a process holds after a garbage collection. */
export interface Footprint {
  readonly heapMiB: number;
  readonly anonymousMiB: number;
  /** The highest resident memory since the process started. */
  readonly peakMiB: number;
  readonly openFiles: number;
  readonly handles: number;
}

const START_TIMEOUT_MS = 120_000;
const RESPONSE_TIMEOUT_MS = 60_000;
const MAX_LOG_LINES = 50;
const MAX_SETTLE_MS = 120_000;
const SETTLE_POLL_MS = 250;
/** The maximum allowed increase in the number of files and handles that a process has open during the test. */
const MAX_HANDLE_GROWTH = 32;

/** A server under test, in a child process that calls `serveParent`. */
export class TargetProcess {
  /** The first few output lines from the process that indicate a bug. */
  readonly faults: string[] = [];
  readonly #child: ChildProcess;
  #ended: string | undefined;
  readonly #exit: Promise<void>;

  constructor(program: URL, args: readonly string[], nodeFlags: readonly string[] = []) {
    const child = fork(fileURLToPath(program), args, {
      stdio: ["ignore", "pipe", "pipe", "ipc"],
      execArgv: ["--expose-gc", ...nodeFlags],
      detached: true,
    });
    this.#child = child;
    this.#exit = new Promise((resolve) => {
      child.once("exit", (code, signal) => {
        this.#ended = `the process exited (${signal ?? code})`;
        resolve();
      });
    });
    for (const stream of [child.stdout, child.stderr]) {
      let rest = "";
      stream?.setEncoding("utf8").on("data", (text: string) => {
        const lines = (rest + text).split("\n");
        rest = lines.pop() ?? "";
        for (const line of lines) {
          const isExpected = line.includes("Test log message");
          if (!isExpected && isFault(line) && this.faults.length < MAX_LOG_LINES) this.faults.push(line);
        }
      });
    }
  }

  get pid(): number | undefined {
    return this.#child.pid;
  }

  /** How the process exited, or undefined while it is running. */
  get ended(): string | undefined {
    return this.#ended;
  }

  /** Waits until the process is listening. @throws Error if it exits first */
  async ready(): Promise<void> {
    await this.#waitForMessage("ready", START_TIMEOUT_MS);
  }

  async footprint(): Promise<Footprint> {
    const responded = this.#waitForMessage("footprint", RESPONSE_TIMEOUT_MS);
    this.#child.send("measure");
    return (await responded) as Footprint;
  }

  /**
   * Waits up to two minutes for the process to close the abandoned connections, and then returns its resource usage.
   */
  async settledFootprint(before: Footprint, signal: AbortSignal): Promise<Footprint> {
    const deadline = performance.now() + MAX_SETTLE_MS;
    while (true) {
      const now = await this.footprint();
      if (leakedHandles(before, now).length === 0 || performance.now() > deadline || signal.aborted)
        return now;
      await new Promise((resolve) => setTimeout(resolve, SETTLE_POLL_MS));
    }
  }

  async stop(): Promise<void> {
    if (this.#ended === undefined && this.#child.connected) this.#child.send("stop");
    const timer = setTimeout(() => this.#child.kill("SIGKILL"), RESPONSE_TIMEOUT_MS);
    await this.#exit;
    clearTimeout(timer);
  }

  #waitForMessage(kind: string, timeoutMs: number): Promise<unknown> {
    return new Promise((resolve, reject) => {
      const done = (): void => {
        clearTimeout(timer);
        this.#child.off("message", onMessage);
        this.#child.off("exit", onExit);
      };
      const onMessage = (message: unknown): void => {
        if (typeof message !== "object" || message === null || !("kind" in message)) return;
        if (message.kind !== kind) return;
        done();
        resolve("footprint" in message ? message.footprint : undefined);
      };
      const onExit = (): void => {
        done();
        reject(new Error(`the process exited: ${this.faults.join("\n")}`));
      };
      const timer = setTimeout(() => {
        done();
        reject(
          new Error(
            `the process sent no ${kind} message within ${timeoutMs / 1000} s: ${this.faults.join("\n")}`,
          ),
        );
      }, timeoutMs);
      this.#child.on("message", onMessage);
      this.#child.once("exit", onExit);
    });
  }
}

/**
 * Returns whether an output line indicates a bug. Such a line is either a logged error or non-log output, such as a
 * warning or a stack trace.
 */
function isFault(line: string): boolean {
  return line.trim() !== "" && !/^\{"level":[1-4]0,/.test(line);
}

/** Returns a description of each measurement that grew by more than `limit`. */
export function growthOf(
  before: Footprint,
  after: Footprint,
  measurements: readonly (keyof Footprint)[],
  limit: number,
): string[] {
  return measurements
    .filter((name) => after[name] > before[name] + limit)
    .map((name) => `${name} grew from ${before[name].toFixed(0)} to ${after[name].toFixed(0)}`);
}

export function leakedHandles(before: Footprint, after: Footprint): string[] {
  return growthOf(before, after, ["openFiles", "handles"], MAX_HANDLE_GROWTH);
}

export function describeFootprint({ heapMiB, anonymousMiB, peakMiB, openFiles, handles }: Footprint): string {
  const memory = `memory ${anonymousMiB.toFixed(0)} MiB (peak ${peakMiB.toFixed(0)} MiB)`;
  return `heap ${heapMiB.toFixed(0)} MiB, ${memory}, ${openFiles} open files, ${handles} handles`;
}
