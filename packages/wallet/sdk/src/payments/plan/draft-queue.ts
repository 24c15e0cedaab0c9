import { TaskQueue } from "@mobilecoin-ts/runtime";

/**
 * Waits for work that must not delay other tasks. If another task needs the queue first, this function throws, and the
 * calling task runs again from its start once the work has settled. The task must then pass the same promise.
 */
type YieldingWait = <T>(work: Promise<T>) => Promise<T>;

/** Unwinds a task that has released the queue. */
class Yielded extends Error {
  readonly work: Promise<unknown>;

  constructor(work: Promise<unknown>) {
    super("the task has released the queue");
    this.work = work;
  }
}

/** Runs tasks one at a time, and lets a task release the queue while it waits for a third party. */
export class DraftQueue {
  /** Admits one new task at a time. Restarted tasks bypass it, so that their data does not expire behind a backlog. */
  readonly #admission = new TaskQueue();
  readonly #lock = new TaskQueue();
  #waitingCount = 0;
  #onWaiting: (() => void) | undefined;

  /** Runs a task and returns its result. Its steps before `wait` must be safe to repeat. */
  async run<T>(task: (wait: YieldingWait) => Promise<T>): Promise<T> {
    const runLocked = () =>
      this.#lock.run(() => {
        this.#waitingCount--;
        return task((work) => this.#wait(work));
      });
    for (let isNew = true; ; isNew = false) {
      this.#waitingCount++;
      this.#onWaiting?.();
      try {
        return await (isNew ? this.#admission.run(runLocked) : runLocked());
      } catch (error) {
        if (!(error instanceof Yielded)) throw error;
        // The restarted task reports a failure, if it still needs the work.
        await Promise.allSettled([error.work]);
      }
    }
  }

  async #wait<T>(work: Promise<T>): Promise<T> {
    const { promise: yielded, reject } = Promise.withResolvers<never>();
    this.#onWaiting = () => reject(new Yielded(work));
    if (this.#waitingCount > 0) this.#onWaiting();
    try {
      // If both have already settled, the first one wins, so a restarted task always makes progress.
      return await Promise.race([work, yielded]);
    } finally {
      this.#onWaiting = undefined;
    }
  }
}
