import { mkdir } from "node:fs/promises";
import { dirname, join } from "node:path";
import { setImmediate } from "node:timers/promises";
import { sleep, systemClock, TaskQueue } from "@mobilecoin-ts/runtime";
import { FileLock, syncDirectory } from "@mobilecoin-ts/runtime/files";
import { SdkError } from "../error.ts";
import { diskFailure } from "./disk-failure.ts";

const LOCK_FILE = "store.lock";

/** The timeout for acquiring the lock. The lock is normally held for only a few milliseconds. */
const LOCK_TIMEOUT_MS = 60_000;
const MAX_PAUSE_MS = 10;

/**
 * An exclusive lock on a directory, shared by all processes, threads and instances that use it. Waiting does not block
 * the thread.
 */
export class DirectoryLock {
  readonly #directory: string;
  readonly #queue = new TaskQueue();
  #lock: FileLock | undefined;

  constructor(directory: string) {
    this.#directory = directory;
  }

  /**
   * Runs a task while holding the lock.
   *
   * @throws SdkError `StoreUnavailable` or `StoreFull` if the lock cannot be acquired.
   */
  run<T>(task: () => Promise<T>): Promise<T> {
    return this.#queue.run(async () => {
      const lock = await this.#acquire().catch((cause) => {
        throw diskFailure(this.#directory, cause);
      });
      try {
        return await task();
      } finally {
        lock.release();
        // Yield, so that back-to-back tasks do not starve other lock users or the event loop.
        await setImmediate();
      }
    });
  }

  /** Closes the lock file once all queued tasks have finished. A later task reopens the file. */
  close(): Promise<void> {
    return this.#queue.run(async () => {
      this.#lock?.close();
      this.#lock = undefined;
    });
  }

  async #acquire(): Promise<FileLock> {
    this.#lock ??= await this.#open();
    const start = systemClock.now();
    while (!this.#lock.take()) {
      if (systemClock.now() - start > LOCK_TIMEOUT_MS) {
        throw new SdkError(
          "StoreUnavailable",
          `another process has held the lock on the wallet store in ${this.#directory} for a minute: stop that process if it is stuck, then retry`,
          { data: { folder: this.#directory }, retryable: true },
        );
      }
      // Jitter prevents two processes from polling in lockstep.
      await sleep(Math.random() * MAX_PAUSE_MS);
    }
    return this.#lock;
  }

  async #open(): Promise<FileLock> {
    const created = await mkdir(this.#directory, { recursive: true, mode: 0o700 });
    if (created !== undefined) await syncDirectory(dirname(created));
    return new FileLock(join(this.#directory, LOCK_FILE));
  }
}
