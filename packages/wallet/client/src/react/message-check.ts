import type { PageWallet } from "@mobilecoin-ts/sdk/worker";
import { type Topic, type Watch, watchChanges } from "../flow/change-feed.ts";
import { ExternalStore, toError } from "../flow/external-store.ts";

export interface MessageCheckOptions<Result> {
  readonly check: () => Promise<Result>;
  /** Returns the topics that can change a result. The result is undefined before the first check. */
  readonly listTopics: (result: Result | undefined) => readonly Topic[] | Promise<readonly Topic[]>;
}

/** Checks a message, and repeats the check whenever its result may have changed. */
export class MessageCheck<Result> extends ExternalStore<{
  readonly result: Result | undefined;
  readonly error: Error | undefined;
}> {
  readonly #wallet: PageWallet;
  readonly #options: MessageCheckOptions<Result>;
  #queue = Promise.resolve();
  #isQueued = false;
  #watch: Watch | undefined;

  constructor(wallet: PageWallet, options: MessageCheckOptions<Result>) {
    super({ result: undefined, error: undefined });
    this.#wallet = wallet;
    this.#options = options;
  }

  protected start(): () => void {
    const watch = watchChanges(this.#wallet, () => this.#enqueue());
    this.#watch = watch;
    this.#enqueue();
    return watch.stop;
  }

  #enqueue(): void {
    if (this.#isQueued) return;
    this.#isQueued = true;
    this.#queue = this.#queue
      .then(() => this.#refresh())
      .catch((error: unknown) => {
        this.update({ error: toError(error) });
        return this.#watch?.follow("poll");
      });
  }

  async #refresh(): Promise<void> {
    const { check, listTopics } = this.#options;
    this.#isQueued = false;
    if (this.#wallet.snapshot.blockCount === 0n) return this.#watch?.follow("block");
    await this.#watch?.follow(...(await listTopics(undefined)));
    const result = await check();
    await this.#watch?.follow(...(await listTopics(result)));
    const shown = this.read();
    if (result !== shown.result || shown.error !== undefined) this.update({ result, error: undefined });
  }
}
