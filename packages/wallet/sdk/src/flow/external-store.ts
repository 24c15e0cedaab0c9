/** State that lives outside React. Creating it has no side effects, so a render that React discards leaks nothing. */
export abstract class ExternalStore<State> {
  readonly #listeners = new Set<() => void>();
  #state: State;
  #stop: (() => void) | undefined;

  constructor(state: State) {
    this.#state = state;
  }

  readonly read = (): State => this.#state;

  readonly subscribe = (listener: () => void): (() => void) => {
    this.#listeners.add(listener);
    if (this.#listeners.size === 1) this.#stop = this.start();
    return () => {
      this.#listeners.delete(listener);
      if (this.#listeners.size === 0) this.#stop?.();
    };
  };

  /** Starts updating the state for the first subscriber. Returns a function that runs after the last one leaves. */
  protected abstract start(): () => void;

  protected update(change: Partial<State>): void {
    this.#state = { ...this.#state, ...change };
    for (const listener of this.#listeners) listener();
  }
}

/** An error that a hook reports. The SDK's errors have a `code`. */
type HookError = Error & { readonly code?: string };

function isHookError(value: unknown): value is HookError {
  return value instanceof Error && (!("code" in value) || typeof value.code === "string");
}

export function toError(thrown: unknown): HookError {
  if (isHookError(thrown)) return thrown;
  // A `DOMException` has a numeric code.
  return thrown instanceof Error
    ? Object.assign(new Error(thrown.message, { cause: thrown }), { name: thrown.name })
    : new Error(String(thrown), { cause: thrown });
}
