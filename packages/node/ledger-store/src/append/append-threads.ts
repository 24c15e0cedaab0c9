import { availableParallelism } from "node:os";
import { Worker } from "node:worker_threads";
import { type AppendTask, listBuffers, listOwnBuffers } from "./append-tasks.ts";
import type { PreparedBlock } from "./prepared-block.ts";

/** The most threads that can be kept busy, because a single one writes. */
const MAX_THREADS = 6;

/** Without these limits, each thread would accumulate hundreds of megabytes of garbage. */
const resourceLimits = { maxYoungGenerationSizeMb: 8, maxOldGenerationSizeMb: 512 };

interface Job {
  readonly task: AppendTask;
  readonly transfer: readonly ArrayBuffer[];
  readonly resolve: (blocks: readonly PreparedBlock[]) => void;
  readonly reject: (reason: unknown) => void;
}

interface Thread {
  readonly worker: Worker;
  readonly exited: Promise<unknown>;
  job: Job | undefined;
}

/** One thread per core that prepares blocks. The first thread also writes them, and does that before any other work. */
export class AppendThreads implements AsyncDisposable {
  readonly #threads: readonly Thread[];
  readonly #waiting: Job[] = [];
  #failure: Error | undefined;

  /**
   * Starts the threads. Returns undefined if they cannot run, as in a bundle that lacks their script.
   *
   * @param directory The absolute path of a ledger that this process has open for writing.
   */
  static async start(directory: string): Promise<AppendThreads | undefined> {
    const threads = new AppendThreads(directory);
    try {
      await Promise.all(threads.#threads.map(() => threads.prepare([])));
      return threads;
    } catch {
      await threads[Symbol.asyncDispose]();
      return undefined;
    }
  }

  private constructor(directory: string) {
    const count = Math.min(availableParallelism(), MAX_THREADS);
    this.#threads = Array.from({ length: count }, () => this.#start(directory));
  }

  get count(): number {
    return this.#threads.length;
  }

  /** Returns the result of `prepareFiles`. The files must have their own buffers, and are unusable afterwards. */
  prepare(files: readonly Uint8Array[]): Promise<readonly PreparedBlock[]> {
    return this.#run({ kind: "prepare", files }, listBuffers(files));
  }

  /**
   * Moves blocks to the writing thread, after which their bytes are unusable. Collecting a range on the calling thread would
   * cause a full garbage collection of its larger heap for each range.
   */
  hold(blocks: readonly PreparedBlock[]): void {
    this.#threads[0]?.worker.postMessage(
      { kind: "hold", blocks } satisfies AppendTask,
      listOwnBuffers(blocks),
    );
  }

  /** Appends the oldest `count` held blocks as one range, and returns those that were not stored. */
  write(count: number, isDeferred: boolean): Promise<readonly PreparedBlock[]> {
    return this.#run({ kind: "write", count, isDeferred }, []);
  }

  /** Lets each thread finish its task, because terminating a writer would leave the database locked. */
  async [Symbol.asyncDispose](): Promise<void> {
    for (const { worker } of this.#threads) worker.postMessage({ kind: "close" } satisfies AppendTask);
    this.#fail(new Error("the append threads are closed"));
    await Promise.all(this.#threads.map(({ exited }) => exited));
  }

  #start(directory: string): Thread {
    const script = new URL("./append-thread.ts", import.meta.url);
    const worker = new Worker(script, { workerData: directory, resourceLimits });
    const exited = new Promise((resolve) => worker.once("exit", resolve));
    const thread: Thread = { worker, exited, job: undefined };
    worker.on("message", (blocks: readonly PreparedBlock[]) => {
      thread.job?.resolve(blocks);
      thread.job = undefined;
      this.#dispatch();
    });
    worker.on("error", (cause) => this.#fail(new Error("an append thread has failed", { cause })));
    void exited.then(() => {
      this.#fail(new Error("an append thread has exited"));
      thread.job?.reject(this.#failure);
    });
    return thread;
  }

  #run(task: AppendTask, transfer: readonly ArrayBuffer[]): Promise<readonly PreparedBlock[]> {
    return new Promise((resolve, reject) => {
      if (this.#failure !== undefined) return reject(this.#failure);
      const job = { task, transfer, resolve, reject };
      if (task.kind === "write") this.#waiting.unshift(job);
      else this.#waiting.push(job);
      this.#dispatch();
    });
  }

  #dispatch(): void {
    for (const [i, thread] of this.#threads.entries()) {
      if (thread.job !== undefined) continue;
      const position = this.#waiting.findIndex(({ task }) => i === 0 || task.kind !== "write");
      if (position < 0) continue;
      [thread.job] = this.#waiting.splice(position, 1);
      if (thread.job !== undefined) thread.worker.postMessage(thread.job.task, thread.job.transfer);
    }
  }

  #fail(reason: Error): void {
    this.#failure ??= reason;
    for (const { reject } of this.#waiting.splice(0)) reject(this.#failure);
  }
}
