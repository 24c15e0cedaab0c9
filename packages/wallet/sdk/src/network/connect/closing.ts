import { abortable } from "@mobilecoin-ts/runtime";

/** The end of a connection, which all that waits for an answer meets. */
export class Closing {
  readonly #controller = new AbortController();
  readonly #error: () => Error;

  /** @param error made for every caller that the end overtakes: signals carry no reason in React Native */
  constructor(error: () => Error) {
    this.#error = error;
  }

  get isClosed(): boolean {
    return this.#controller.signal.aborted;
  }

  close(): void {
    this.#controller.abort();
  }

  /** Does work that ends with the connection; after that, none is begun. */
  async run<T>(work: () => Promise<T>): Promise<T> {
    if (this.isClosed) throw this.#error();
    try {
      return await abortable(work(), this.#controller.signal);
    } catch (error) {
      throw this.isClosed ? this.#error() : error;
    }
  }
}
