/** A call in progress for an idempotency key. */
export interface RunningCall {
  readonly id: string;
  /** Aborts if the key's payment is stopped. */
  readonly stopped: AbortSignal;
  readonly finished: Promise<void>;
  /** Removes the call from the registry, and resolves `finished`. */
  readonly finish: () => void;
}

/**
 * The registry of calls that may still send a payment, although its record does not show that yet. A wallet has one. So do
 * the wallet service and its client, whose calls begin before they reach a wallet.
 */
export class RunningCalls<Details extends object = object> {
  readonly #calls = new Map<string, Map<RunningCall & Details, AbortController>>();

  /** Registers a call, which the caller must finish. */
  start(id: string, details: Details): RunningCall & Details {
    const calls = this.#calls.get(id) ?? new Map<RunningCall & Details, AbortController>();
    const controller = new AbortController();
    let resolve: () => void;
    const finished = new Promise<void>((onFinished) => {
      resolve = onFinished;
    });
    const finish = (): void => {
      if (calls.delete(call) && calls.size === 0) this.#calls.delete(id);
      resolve();
    };
    const call = { ...details, id, stopped: controller.signal, finished, finish };
    this.#calls.set(id, calls.set(call, controller));
    return call;
  }

  /** Registers a call for as long as `task` runs. */
  async run<T>(id: string, details: Details, task: (stopped: AbortSignal) => Promise<T>): Promise<T> {
    const { stopped, finish } = this.start(id, details);
    try {
      return await task(stopped);
    } finally {
      finish();
    }
  }

  /** Returns a key's calls, oldest first. */
  list(id: string): readonly (RunningCall & Details)[] {
    return [...(this.#calls.get(id)?.keys() ?? [])];
  }

  listAll(): readonly (RunningCall & Details)[] {
    return [...this.#calls.keys()].flatMap((id) => this.list(id));
  }

  /** Aborts the `stopped` signals of a key's calls. */
  stop(id: string, reason: Error): void {
    for (const controller of [...(this.#calls.get(id)?.values() ?? [])]) controller.abort(reason);
  }
}
