import { abortable } from "@mobilecoin-ts/runtime";

/** Tracks whether a connection is closed, and rejects its pending calls when it closes. */
export class Closing {
  readonly #controller = new AbortController();
  readonly #error: () => Error;

  /**
   * @param error Creates the error for each interrupted call. It is used instead of an abort reason, which React Native
   * does not support.
   */
  constructor(error: () => Error) {
    this.#error = error;
  }

  get isClosed(): boolean {
    return this.#controller.signal.aborted;
  }

  close(): void {
    this.#controller.abort();
  }

  /**
   * Runs `work`, and rejects immediately if the connection closes in the meantime. If the connection is already closed,
   * `work` does not start.
   */
  async run<T>(work: () => Promise<T>): Promise<T> {
    if (this.isClosed) throw this.#error();
    try {
      return await abortable(work(), this.#controller.signal);
    } catch (error) {
      throw this.isClosed ? this.#error() : error;
    }
  }
}
