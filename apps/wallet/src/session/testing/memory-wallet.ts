import { AccountKey, generateMnemonic } from "@mobilecoin-ts/account";
import { memoryStore, type Store } from "@mobilecoin-ts/sdk";
import { MemoryLedger } from "@mobilecoin-ts/sdk/test-ledger";
import { mainnet, openWallet, type PageWallet } from "@mobilecoin-ts/sdk/worker";
import { serveWallets } from "@mobilecoin-ts/sdk/worker/serve";

/** A page wallet backed by an in-memory ledger, for tests. */
export class MemoryWallet implements AsyncDisposable {
  readonly ledger: MemoryLedger = new MemoryLedger();
  readonly #words = generateMnemonic();
  readonly keys: AccountKey = AccountKey.fromMnemonic(this.#words);
  readonly #store = memoryStore();
  readonly #ends = new AsyncDisposableStack();

  /** @param funds the values of the account's initial outputs */
  constructor(funds: readonly bigint[]) {
    // Add other accounts' outputs to use as mixins.
    this.ledger.fund(AccountKey.random().defaultSubaddress, Array<bigint>(60).fill(1n));
    this.ledger.fund(this.keys.defaultSubaddress, funds);
  }

  /** Opens the wallet from its stored state, as after a page reload. */
  open(store = this.#store): Promise<PageWallet> {
    return this.#open(this.#words, store);
  }

  /** Opens the wallet of a new account on the same ledger. */
  openStranger(): Promise<PageWallet> {
    return this.#open(generateMnemonic(), memoryStore());
  }

  async #open(account: string, store: Store): Promise<PageWallet> {
    const { port1, port2 } = new MessageChannel();
    serveWallets({ network: this.ledger, store }, port2);
    port2.start();
    this.#ends.defer(() => port1.close());
    return this.#ends.use(await openWallet({ account, network: mainnet, worker: port1 }));
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.#ends.disposeAsync();
  }
}
