import { TaskQueue } from "@mobilecoin-ts/runtime";
import { computed, type ReadonlySignal, signal } from "@preact/signals";
import type { VaultAccount } from "../vault/vault.ts";
import type { AccountTracker } from "./account-tracker.ts";
import type { OpenAccount } from "./session.ts";

/** Returns whether an account has a new store or a new scan start, which apply only when its wallet opens. */
export function needsRescan(opened: OpenAccount, stored: VaultAccount): boolean {
  if (opened.isSuperseded()) return true;
  return stored.isWatched === true && opened.scanStart?.firstBlock !== stored.scanStart?.firstBlock;
}

/** The trackers of a session's accounts. Each has its own wallet, and therefore its own attested sessions. */
export class OpenAccounts {
  readonly #openTracker: (account: VaultAccount) => Promise<AccountTracker>;
  readonly #trackers = signal<readonly AccountTracker[]>([]);
  readonly #changes = new TaskQueue();
  #isClosed = false;

  constructor(openTracker: (account: VaultAccount) => Promise<AccountTracker>) {
    this.#openTracker = openTracker;
  }

  readonly byId: ReadonlySignal<ReadonlyMap<string, OpenAccount>> = computed(
    () => new Map(this.trackers.map(({ account }) => [account.id, account])),
  );

  get trackers(): readonly AccountTracker[] {
    return this.#trackers.value;
  }

  /** Returns an account's tracker, and opens or reopens it if necessary. Throws any error from `openWallet`. */
  open(account: VaultAccount): Promise<AccountTracker> {
    return this.#changes.run(async () => {
      if (this.#isClosed) throw new Error("the wallet is locked");
      const known = this.trackers.find((tracker) => tracker.account.id === account.id);
      if (known !== undefined && !needsRescan(known.account, account)) return known;
      this.#trackers.value = this.trackers.filter((tracker) => tracker !== known);
      await known?.close();
      const tracker = await this.#openTracker(account);
      this.#trackers.value = [...this.trackers, tracker];
      return tracker;
    });
  }

  /** Closes the trackers of all other accounts. */
  async retain(accounts: readonly VaultAccount[]): Promise<void> {
    const removed = await this.#changes.run(async () => {
      const { kept = [], others = [] } = Object.groupBy(this.trackers, ({ account }) =>
        accounts.some(({ id }) => id === account.id) ? "kept" : "others",
      );
      this.#trackers.value = kept;
      return others;
    });
    // The vault may have closed these wallets already. They have stored everything that they need to resume.
    await Promise.allSettled(removed.map((tracker) => tracker.close()));
  }

  close(): Promise<void> {
    this.#isClosed = true;
    return this.retain([]);
  }
}
