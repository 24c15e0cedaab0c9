import { type Clock, pause } from "@mobilecoin-ts/runtime";
import type { SignatureReader } from "./signature-reader.ts";

/** Concurrent requests, one per archive. Disposing cancels those whose responses are no longer needed. */
export class OpenRequests implements Disposable {
  readonly #open = new Map<SignatureReader, Promise<void>>();
  readonly #disposed = new AbortController();
  readonly #clock: Clock;
  readonly #signal: AbortSignal;

  constructor(clock: Clock, signal: AbortSignal) {
    this.#clock = clock;
    this.#signal = AbortSignal.any([signal, this.#disposed.signal]);
  }

  /** The archives that have not responded yet. */
  get readers(): readonly SignatureReader[] {
    return [...this.#open.keys()];
  }

  start(
    readers: readonly SignatureReader[],
    request: (reader: SignatureReader, signal: AbortSignal) => Promise<void>,
  ): void {
    for (const reader of readers) {
      const response = request(reader, this.#signal).then(() => void this.#open.delete(reader));
      // A rejected request stays open, so the next wait throws its error.
      response.catch(() => {});
      this.#open.set(reader, response);
    }
  }

  /**
   * Waits until `isEnough` returns true, every archive has responded, or `limitMs` has passed.
   *
   * @throws the error of a request, such as the signal's reason.
   */
  async waitUntil(isEnough: () => boolean, limitMs?: number): Promise<void> {
    const finished = new AbortController();
    let isLate = false;
    const expire = () => {
      isLate = true;
    };
    const limits = limitMs === undefined ? [] : [pause(this.#clock, limitMs, finished.signal).then(expire)];
    try {
      while (!isLate && this.#open.size > 0 && !isEnough())
        await Promise.race([...this.#open.values(), ...limits]);
    } finally {
      finished.abort();
    }
  }

  [Symbol.dispose](): void {
    this.#disposed.abort();
  }
}
