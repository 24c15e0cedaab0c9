const IDLE = Promise.resolve();

/** Runs tasks one at a time, in the order in which they were queued. A failed task does not block the next one. */
export class TaskQueue {
  #last: Promise<unknown> = IDLE;

  /** Whether no task is running or waiting. */
  get isIdle(): boolean {
    return this.#last === IDLE;
  }

  run<T>(task: () => Promise<T>): Promise<T> {
    const runTask = async () => {
      try {
        return await task();
      } finally {
        // An idle queue must not retain its last result, which can be as large as a whole transaction.
        if (this.#last === result) this.#last = IDLE;
      }
    };
    const result: Promise<T> = this.#last.then(runTask, runTask);
    this.#last = result;
    return result;
  }
}
