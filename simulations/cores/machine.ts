import { setImmediate } from "node:timers/promises";

/** How long a thread has a core while others wait for one, milliseconds. */
const SLICE_MS = 1;

interface Task {
  leftMs: number;
  readonly resolve: () => void;
}

interface Event {
  readonly at: number;
  readonly happen: () => void;
}

/** A thread in simulated time: does one task after another, as the program of a JavaScript thread does. */
export class SimulatedThread {
  readonly name: string;
  /** Processor time it has had, milliseconds. */
  busyMs = 0;
  readonly #tasks: Task[] = [];
  readonly #onWork: (thread: SimulatedThread) => void;

  constructor(name: string, onWork: (thread: SimulatedThread) => void) {
    this.name = name;
    this.#onWork = onWork;
  }

  /** Tasks that are not done yet. */
  get waiting(): number {
    return this.#tasks.length;
  }

  /** Resolves when it has worked so long on this, after all that it was given before. */
  work(ms: number): Promise<void> {
    return new Promise((resolve) => {
      this.#tasks.push({ leftMs: ms, resolve });
      if (this.#tasks.length === 1) this.#onWork(this);
    });
  }

  /** How long it would now use a core at a stretch. */
  get nextSliceMs(): number {
    return Math.min(SLICE_MS, this.#tasks[0]?.leftMs ?? 0);
  }

  /** Has had a core for so long. */
  advance(ms: number): void {
    const task = this.#tasks[0]!;
    this.busyMs += ms;
    task.leftMs -= ms;
    if (task.leftMs > 0) return;
    this.#tasks.shift();
    task.resolve();
  }
}

/**
 * A machine in simulated time, whose threads take turns on its cores. What runs on it is written as async functions, which wait for
 * nothing but its threads, its `sleep` and each other.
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

  /** Milliseconds since it began. */
  get now(): number {
    return this.#now;
  }

  thread(name: string): SimulatedThread {
    const thread = new SimulatedThread(name, (woken) => this.#ready.push(woken));
    this.threads.push(thread);
    return thread;
  }

  sleep(ms: number): Promise<void> {
    return new Promise((resolve) => this.#schedule(ms, resolve));
  }

  /** Lets time pass until there is nothing left to do. */
  async run(): Promise<void> {
    while (true) {
      // Until all functions have come to where they wait.
      await setImmediate();
      this.#giveCores();
      const next = this.#events.shift();
      if (next === undefined) return;
      this.#now = next.at;
      next.happen();
    }
  }

  #giveCores(): void {
    while (this.#idleCores > 0) {
      const thread = this.#ready.shift();
      if (thread === undefined) return;
      this.#idleCores--;
      const ms = thread.nextSliceMs;
      this.#schedule(ms, () => {
        this.#idleCores++;
        thread.advance(ms);
        if (thread.waiting > 0) this.#ready.push(thread);
      });
    }
  }

  #schedule(delayMs: number, happen: () => void): void {
    const at = this.#now + delayMs;
    const place = this.#events.findLastIndex((event) => event.at <= at) + 1;
    this.#events.splice(place, 0, { at, happen });
  }
}
