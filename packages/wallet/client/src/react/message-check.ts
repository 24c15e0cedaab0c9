import type { PageWallet } from "@mobilecoin-ts/sdk/worker";
import { ExternalStore, toError } from "./external-store.ts";
import { getFeed } from "./wallet-feed.ts";

/** Repeats a check whenever the wallet's shared sync loop has found something, until the result is final. */
export class MessageCheck<Result> extends ExternalStore<{
  readonly result: Result | undefined;
  readonly error: Error | undefined;
}> {
  readonly #wallet: PageWallet;
  readonly #check: () => Promise<Result>;
  readonly #isFinal: (result: Result) => boolean;
  #queue = Promise.resolve();
  #checkedVersion: string | undefined;

  constructor(wallet: PageWallet, check: () => Promise<Result>, isFinal: (result: Result) => boolean) {
    super({ result: undefined, error: undefined });
    this.#wallet = wallet;
    this.#check = check;
    this.#isFinal = isFinal;
  }

  protected start(): () => void {
    const refresh = () => {
      this.#queue = this.#queue
        .then(() => this.#refresh())
        .catch((error: unknown) => this.update({ error: toError(error) }));
    };
    refresh();
    return getFeed(this.#wallet).subscribe(refresh);
  }

  async #refresh(): Promise<void> {
    const { blockCount, revision } = getFeed(this.#wallet).read().snapshot;
    const version = `${blockCount} ${revision}`;
    const previous = this.read().result;
    if (blockCount === 0n || version === this.#checkedVersion) return;
    if (previous !== undefined && this.#isFinal(previous)) return;
    const result = await this.#check();
    this.#checkedVersion = version;
    this.update({ result, error: undefined });
  }
}
