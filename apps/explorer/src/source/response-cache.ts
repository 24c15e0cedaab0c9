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
  /** Returns whether the server found nothing, which a new block can change. */
  readonly isMissing: () => boolean;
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
  readonly #onResponse: () => void;
  /** The number of calls to `renewMissing`, by which a request detects that the chain grew while it was pending. */
  #growthCount = 0;

  /** @param onResponse Called whenever a request has finished. */
  constructor(api: ExplorerApi, onResponse = () => {}) {
    this.#api = api;
    this.#onResponse = onResponse;
  }

  /**
   * Returns a signal for the response at `path`. No request is sent until `watch` is called.
   *
   * @param isEmpty Recognizes a successful response that found nothing. Like a 404, it is renewed when the chain grows.
   */
  at<T>(path: string, schema: ZodMiniType<T, T>, isEmpty?: (value: T) => boolean): ReadonlySignal<Answer<T>> {
    let asked = this.#asked.get(path);
    if (asked === undefined) {
      const answer = signal<Answer<T>>({ state: "waiting" });
      const ask = () => this.#api.get(path, schema);
      const isMissing = () => {
        const current = answer.peek();
        if (current.state === "here") return isEmpty?.(current.value) === true;
        return current.state === "failed" && current.failure.code === "NotFound";
      };
      asked = { answer, ask, isMissing, watchers: 0, isLoading: false, failures: 0, timer: undefined };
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

  /** Repeats the watched requests that found nothing. Call this when the chain has grown. */
  renewMissing(): void {
    this.#growthCount += 1;
    for (const asked of this.#watched) if (asked.isMissing()) void this.#ask(asked);
  }

  async #ask(asked: Asked): Promise<void> {
    if (asked.isLoading) return;
    clearTimeout(asked.timer);
    asked.isLoading = true;
    const growthCount = this.#growthCount;
    try {
      asked.answer.value = { state: "here", value: await asked.ask() };
      asked.failures = 0;
    } catch (failure) {
      if (!(failure instanceof ApiFailure)) throw failure;
      const before = asked.answer.peek();
      const isStale = before.state === "here" && failure.code !== "NotFound";
      asked.answer.value = isStale ? { ...before, failure } : { state: "failed", failure };
      if (failure.retryable && asked.watchers > 0) {
        const pause = growingPause(asked.failures + 1, INITIAL_BACKOFF_MS, MAX_BACKOFF_MS);
        asked.failures += 1;
        asked.timer = setTimeout(() => void this.#ask(asked), pause);
      }
    } finally {
      asked.isLoading = false;
    }
    this.#onResponse();
    if (growthCount !== this.#growthCount && asked.isMissing()) void this.#ask(asked);
  }
}
