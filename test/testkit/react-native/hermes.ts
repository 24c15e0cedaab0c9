import { type ChildProcess, execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { closeSync, constants, existsSync, mkdtempSync, openSync, readFileSync, rmSync } from "node:fs";
import { writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createInterface } from "node:readline";
import {
  decodeFromApp,
  encodeToApp,
  type FromApp,
  type Platform,
  type Screen,
  type System,
  type ToApp,
} from "./protocol.ts";

export interface HermesOptions {
  /** The path of the Hermes CLI. */
  readonly hermes: string;
  /** The bytecode of native/main.ts. */
  readonly nativeSide: string;
  readonly platform: Platform;
  readonly system: System;
  /** Called after each task, with the time for which it blocked the JavaScript thread. */
  readonly onTask: (ms: number, screen: Screen | undefined) => void;
  readonly onCrash: (reason: string) => void;
}

/** A Hermes process that runs one task for each message. */
export class HermesProcess {
  readonly #options: HermesOptions;
  readonly #directory = mkdtempSync(join(tmpdir(), "hermes-"));
  readonly #fifo = join(this.#directory, "input");
  readonly #child: ChildProcess;
  /** The waiting tasks. A function marks the point at which to suspend. */
  readonly #queue: (ToApp | (() => void))[] = [];
  #isIdle = false;
  #isSuspended = false;
  #isKilled = false;
  #cpuMsAtStart = 0;

  constructor(options: HermesOptions) {
    this.#options = options;
    execFileSync("mkfifo", [this.#fifo]);
    const flags = ["-Xhermes-internal-test-methods", "-Xmicrotask-queue"];
    const child = spawn(options.hermes, [...flags, options.nativeSide, "--", this.#fifo, options.platform], {
      stdio: ["ignore", "pipe", "inherit"],
    });
    this.#child = child;
    createInterface({ input: child.stdout }).on("line", (line) => void this.#receive(decodeFromApp(line)));
    child.once("exit", (code, signal) => {
      if (!this.#isKilled) options.onCrash(`Hermes exited (${signal ?? code})`);
    });
  }

  post(message: ToApp): void {
    this.#queue.push(message);
    this.#deliver();
  }

  /** Runs the queued tasks, and then no more until `resume`. Timers and responses queue up meanwhile. */
  suspend(): Promise<void> {
    return new Promise((resolve) => {
      this.#queue.push(resolve);
      this.#deliver();
    });
  }

  resume(): void {
    this.#isSuspended = false;
    this.#deliver();
  }

  /** Kills the process. Calls that it has sent and that have not run yet are dropped. */
  async kill(): Promise<void> {
    if (this.#isKilled) return;
    this.#isKilled = true;
    if (this.#child.kill("SIGKILL")) await once(this.#child, "exit");
    // Release a write that is waiting for a reader.
    const reader = openSync(this.#fifo, constants.O_RDONLY | constants.O_NONBLOCK);
    rmSync(this.#directory, { recursive: true });
    closeSync(reader);
  }

  async #receive(message: FromApp): Promise<void> {
    if (this.#isKilled) return;
    if (message.kind === "idle") {
      // Both are upper bounds: elapsed time includes other processes, and CPU time includes this harness.
      this.#options.onTask(Math.min(message.taskMs, this.#cpuMs() - this.#cpuMsAtStart), message.screen);
      this.#isIdle = true;
      return this.#deliver();
    }
    const outcome = await new Promise((resolve) =>
      resolve(Reflect.apply(this.#options.system[message.name], undefined, message.args)),
    ).then(
      (value) => ({ value }),
      (error) => ({ error: String(error) }),
    );
    if (message.kind === "call") this.post({ kind: "result", id: message.id, ...outcome });
    else this.#write({ kind: "result", id: 0, ...outcome });
  }

  #deliver(): void {
    const message = this.#isIdle && !this.#isSuspended ? this.#queue.shift() : undefined;
    if (message === undefined) return;
    if (typeof message === "function") {
      this.#isSuspended = true;
      message();
      return;
    }
    this.#isIdle = false;
    const cpuMs = this.#cpuMs();
    this.#cpuMsAtStart = Number.isFinite(cpuMs) ? cpuMs : 0;
    this.#write(message);
  }

  #write(message: ToApp): void {
    if (this.#isKilled) return;
    writeFile(this.#fifo, Buffer.concat(encodeToApp(message)), { flag: constants.O_WRONLY }).catch(
      (error) => {
        if (!this.#isKilled) this.#options.onCrash(String(error));
      },
    );
  }

  /** Returns the CPU time of the JavaScript thread, or infinity if the operating system does not report it. */
  #cpuMs(): number {
    const file = `/proc/${this.#child.pid}/schedstat`;
    return existsSync(file)
      ? Number.parseInt(readFileSync(file, "utf8"), 10) / 1e6
      : Number.POSITIVE_INFINITY;
  }
}
