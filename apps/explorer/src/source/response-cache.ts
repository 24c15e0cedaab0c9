import { growingPause, LruMap } from "@mobilecoin-ts/runtime";
import { type ReadonlySignal, type Signal, signal } from "@preact/signals";
import type { ZodMiniType } from "zod/mini";
import { ApiFailure, type ExplorerApi } from "./explorer-api.ts";

/** The state of an API request. */
export type Answer<T> =
  | { readonly state: "waiting" }
  /** If `failure` is set, a refresh failed and `value` is stale. */
  | { readonly state: "here"; readonly value: T; readonly failure?: ApiFailure }
  | { readonly state: "failed"; readonly failure: ApiFailure };

interface Asked {
  readonly answer: Signal<Answer<unknown>>;
  readonly ask: () => Promise<unknown>;
  /** The number of views that display this response. */
  watchers: number;
  isLoading: boolean;
  failures: number;
  timer: ReturnType<typeof setTimeout> | undefined;
}

const CACHE_CAPACITY = 200;
const INITIAL_BACKOFF_MS = 2_000;
const MAX_BACKOFF_MS = 60_000;

/**
 * A cache of API responses. Views share one request per path, and responses stay cached for back navigation. Failed
 * requests are retried with exponential backoff while they are being watched.
 */
export class Answers {
  readonly #api: ExplorerApi;
  readonly #asked = new LruMap<Asked>(CACHE_CAPACITY);
  readonly #watched = new Set<Asked>();

  constructor(api: ExplorerApi) {
    this.#api = api;
  }

  /** Returns a signal for the response at `path`. No request is sent until `watch` is called. */
  at<T>(path: string, schema: ZodMiniType<T, T>): ReadonlySignal<Answer<T>> {
    let asked = this.#asked.get(path);
    if (asked === undefined) {
      const answer = signal<Answer<unknown>>({ state: "waiting" });
      const ask = () => this.#api.get(path, schema);
      asked = { answer, ask, watchers: 0, isLoading: false, failures: 0, timer: undefined };
      this.#asked.set(path, asked);
    }
    // Every value in the signal has been validated against the schema.
    return asked.answer as Signal<Answer<T>>;
  }

  /**
   * Fetches a path previously passed to `at`, and retries on failure.
   *
   * @returns A function that stops watching.
   */
  watch(path: string): () => void {
    const asked = this.#asked.get(path);
    if (asked === undefined) return () => {};
    asked.watchers += 1;
    this.#watched.add(asked);
    void this.#ask(asked);
    return () => {
      asked.watchers -= 1;
      if (asked.watchers > 0) return;
      clearTimeout(asked.timer);
      this.#watched.delete(asked);
    };
  }

  /** Refetches `path` immediately, for example after a manual retry, a new block or a reconnect. */
  renew(path: string): void {
    const asked = this.#asked.get(path);
    if (asked !== undefined) void this.#ask(asked);
  }

  /** Retries all failed requests that are being watched. Call this when the connection is restored. */
  renewFailed(): void {
    for (const asked of this.#watched) if (asked.failures > 0) void this.#ask(asked);
  }

  async #ask(asked: Asked): Promise<void> {
    if (asked.isLoading) return;
    clearTimeout(asked.timer);
    asked.isLoading = true;
    try {
      asked.answer.value = { state: "here", value: await asked.ask() };
      asked.failures = 0;
    } catch (failure) {
      if (!(failure instanceof ApiFailure)) throw failure;
      const before = asked.answer.peek();
      asked.answer.value = before.state === "here" ? { ...before, failure } : { state: "failed", failure };
      if (failure.retryable && asked.watchers > 0) {
        const pause = growingPause(asked.failures + 1, INITIAL_BACKOFF_MS, MAX_BACKOFF_MS);
        asked.failures += 1;
        asked.timer = setTimeout(() => void this.#ask(asked), pause);
      }
    } finally {
      asked.isLoading = false;
    }
  }
}
