import { setImmediate } from "node:timers/promises";

/** The scheduler's time slice, in milliseconds. */
const SLICE_MS = 1;

interface Task {
  readonly ms: number;
  leftMs: number;
  readonly resolve: () => void;
}

interface Event {
  readonly at: number;
  /** Returns whether the event resumed a simulated program. */
  readonly happen: () => boolean;
}

/** A simulated thread. Like a JavaScript thread, it runs one task at a time. */
export class SimulatedThread {
  readonly name: string;
  /** The CPU time used so far, in milliseconds. */
  busyMs = 0;
  readonly #tasks: Task[] = [];
  readonly #onWork: (thread: SimulatedThread) => void;

  constructor(name: string, onWork: (thread: SimulatedThread) => void) {
    this.name = name;
    this.#onWork = onWork;
  }

  /** The number of unfinished tasks. */
  get waiting(): number {
    return this.#tasks.length;
  }

  /** The CPU time that the unfinished tasks need in total, including the part that has run. */
  get pendingMs(): number {
    return this.#tasks.reduce((total, { ms }) => total + ms, 0);
  }

  /** Queues a task that needs `ms` of CPU time, and resolves when it finishes. */
  work(ms: number): Promise<void> {
    return new Promise((resolve) => {
      this.#tasks.push({ ms, leftMs: ms, resolve });
      if (this.#tasks.length === 1) this.#onWork(this);
    });
  }

  /** The length of the thread's next time slice. */
  get nextSliceMs(): number {
    return Math.min(SLICE_MS, this.#tasks[0]?.leftMs ?? 0);
  }

  /** Credits `ms` of CPU time to the current task, and returns whether the task has finished. */
  advance(ms: number): boolean {
    const task = this.#tasks[0]!;
    this.busyMs += ms;
    task.leftMs -= ms;
    if (task.leftMs > 0) return false;
    this.#tasks.shift();
    task.resolve();
    return true;
  }
}

/**
 * A simulated machine that schedules threads on its cores round-robin. Simulated programs are async functions. They may
 * await only the machine's threads, its `sleep` method and other simulated programs.
 */
export class Machine {
  readonly threads: SimulatedThread[] = [];
  #now = 0;
  #idleCores: number;
  readonly #ready: SimulatedThread[] = [];
  readonly #events: Event[] = [];

  constructor(cores: number) {
    this.#idleCores = cores;
  }

  /** The simulated time since the start, in milliseconds. */
  get now(): number {
    return this.#now;
  }

  thread(name: string): SimulatedThread {
    const thread = new SimulatedThread(name, (woken) => this.#ready.push(woken));
    this.threads.push(thread);
    return thread;
  }

  sleep(ms: number): Promise<void> {
    return new Promise((resolve) =>
      this.#schedule(ms, () => {
        resolve();
        return true;
      }),
    );
  }

  /** Advances simulated time until no work remains or `isDone` returns true. */
  async run(isDone: () => boolean = () => false): Promise<void> {
    let hasResumed = true;
    while (!isDone()) {
      // Let every async function run until it blocks.
      if (hasResumed) await setImmediate();
      this.#assignCores();
      const next = this.#events.shift();
      if (next === undefined) return;
      this.#now = next.at;
      hasResumed = next.happen();
    }
  }

  #assignCores(): void {
    while (this.#idleCores > 0) {
      const thread = this.#ready.shift();
      if (thread === undefined) return;
      this.#idleCores--;
      const ms = thread.nextSliceMs;
      this.#schedule(ms, () => {
        this.#idleCores++;
        const hasFinished = thread.advance(ms);
        if (thread.waiting > 0) this.#ready.push(thread);
        return hasFinished;
      });
    }
  }

  #schedule(delayMs: number, happen: Event["happen"]): void {
    const at = this.#now + delayMs;
    const index = this.#events.findLastIndex((event) => event.at <= at) + 1;
    this.#events.splice(index, 0, { at, happen });
  }
}
