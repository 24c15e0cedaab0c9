import { LruMap } from "@mobilecoin-ts/runtime";
import { type ReadonlySignal, type Signal, signal } from "@preact/signals";
import type { ZodMiniType } from "zod/mini";
import { ApiFailure, type ExplorerApi } from "./explorer-api.ts";

/** What is known of a thing that was asked for. */
export type Answer<T> =
  | { readonly state: "waiting" }
  /** With a failure it is what was so before: asking again did not work. */
  | { readonly state: "here"; readonly value: T; readonly failure?: ApiFailure }
  | { readonly state: "failed"; readonly failure: ApiFailure };

interface Asked {
  readonly answer: Signal<Answer<unknown>>;
  readonly ask: () => Promise<unknown>;
  /** How many views show it. */
  watchers: number;
  isAsking: boolean;
  failures: number;
  timer: ReturnType<typeof setTimeout> | undefined;
}

const KEPT_ANSWERS = 200;
const FIRST_PAUSE_MS = 2_000;
const LONGEST_PAUSE_MS = 60_000;

/**
 * Answers of the API, each asked for once however many views show it, and kept for the way back. What fails is asked for again as
 * long as somebody looks at it, at growing distances.
 */
export class Answers {
  readonly #api: ExplorerApi;
  readonly #asked = new LruMap<Asked>(KEPT_ANSWERS);
  readonly #watched = new Set<Asked>();

  constructor(api: ExplorerApi) {
    this.#api = api;
  }

  /** The answer at `path`; nothing is asked before somebody watches it. */
  at<T>(path: string, schema: ZodMiniType<T, T>): ReadonlySignal<Answer<T>> {
    let asked = this.#asked.get(path);
    if (asked === undefined) {
      const answer = signal<Answer<unknown>>({ state: "waiting" });
      const ask = () => this.#api.get(path, schema);
      asked = { answer, ask, watchers: 0, isAsking: false, failures: 0, timer: undefined };
      this.#asked.set(path, asked);
    }
    // The schema has looked at every value in it.
    return asked.answer as Signal<Answer<T>>;
  }

  /**
   * Asks for what `at` was called for, and again when it fails.
   *
   * @returns ends it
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

  /** Asks again now: the user wants to know, a block has come, or the connection is back. */
  renew(path: string): void {
    const asked = this.#asked.get(path);
    if (asked !== undefined) void this.#ask(asked);
  }

  /** Asks again for all that did not come: the connection is back. */
  renewFailed(): void {
    for (const asked of this.#watched) if (asked.failures > 0) void this.#ask(asked);
  }

  async #ask(asked: Asked): Promise<void> {
    if (asked.isAsking) return;
    clearTimeout(asked.timer);
    asked.isAsking = true;
    try {
      asked.answer.value = { state: "here", value: await asked.ask() };
      asked.failures = 0;
    } catch (failure) {
      if (!(failure instanceof ApiFailure)) throw failure;
      const before = asked.answer.peek();
      asked.answer.value = before.state === "here" ? { ...before, failure } : { state: "failed", failure };
      if (failure.retryable && asked.watchers > 0) {
        const pause = Math.min(FIRST_PAUSE_MS * 2 ** asked.failures, LONGEST_PAUSE_MS);
        asked.failures += 1;
        asked.timer = setTimeout(() => void this.#ask(asked), pause);
      }
    } finally {
      asked.isAsking = false;
    }
  }
}
