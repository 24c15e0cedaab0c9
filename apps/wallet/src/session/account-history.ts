import { GIFT_CODE_SUBADDRESS, type PublicAddress } from "@mobilecoin-ts/account";
import { bytesToHex } from "@mobilecoin-ts/crypto";
import { TaskQueue } from "@mobilecoin-ts/runtime";
import type { PageSnapshot, PageWallet } from "@mobilecoin-ts/sdk/worker";
import { batch, computed, type ReadonlySignal, signal } from "@preact/signals";
import type { AccountRecord } from "../vault/records/account-record.ts";
import type { Contact } from "../vault/records/contact-records.ts";
import type { VaultRecord } from "../vault/records/vault-record.ts";
import type { VaultAccount } from "../vault/vault.ts";
import { type DeviceAlerts, formatCoverage, NO_REVIEW } from "./device-alerts.ts";
import { describeHistory } from "./history.ts";
import { extendWindow, type HistoryWindow, readWindow } from "./history-window.ts";
import { formatChangeNoteKey } from "./notes.ts";
import type { AccountView, HistoryEntry, Notes } from "./session.ts";

export interface AccountHistoryOptions {
  /** The name that identifies the account and its network in the vault's records. */
  readonly name: string;
  readonly wallet: PageWallet;
  readonly notes: Notes;
  readonly contacts: ReadonlySignal<readonly Contact[]>;
  readonly accounts: ReadonlySignal<readonly VaultAccount[]>;
  /** Returns the addresses of the contacts and of the user's accounts, by id. */
  readonly addresses: () => Promise<ReadonlyMap<string, PublicAddress>>;
}

type HistoryView = Pick<
  AccountView,
  "blockIndex" | "balances" | "history" | "historyState" | "madeElsewhere"
>;

/** An account's balances, its newest history entries and its warnings. They change together, so that they agree. */
export class AccountHistory {
  readonly #options: AccountHistoryOptions;
  readonly #alerts: DeviceAlerts;
  readonly #record: VaultRecord<AccountRecord>;
  readonly #updates = new TaskQueue();
  readonly #snapshot = signal<PageSnapshot | undefined>(undefined);
  readonly #balances = signal<AccountView["balances"]>(new Map());
  readonly #shown = signal<HistoryWindow | undefined>(undefined);
  readonly #review = signal(NO_REVIEW);
  readonly #hasFailed = signal(false);
  /** The codes of the payees in the entries that have been read, by address hash in hex. */
  readonly #codes = new Map<string, string>();
  /** The entries that have been read. This is ahead of `#shown` while `loadAll` runs. */
  #window: HistoryWindow | undefined;
  /** The inputs on which old entries depend. If they change, `#window` is discarded. */
  #basis = "";
  #checkpoint = 0n;
  #saved = NO_REVIEW;

  constructor(options: AccountHistoryOptions, alerts: DeviceAlerts, record: VaultRecord<AccountRecord>) {
    this.#record = record;
    this.#options = options;
    this.#alerts = alerts;
  }

  /** The entries, computed separately from the view so that they are not rebuilt on every sync. */
  readonly #entries = computed(() => {
    const { name, contacts, accounts, notes } = this.#options;
    const labels = { name, contacts: contacts.value, accounts: accounts.value, notes: notes.all.value };
    const { swaps, offers } = this.#record.value.value;
    return describeHistory(this.#shown.value?.entries ?? [], {
      ...labels,
      swaps,
      offers,
      codes: this.#codes,
    });
  });

  readonly view: ReadonlySignal<HistoryView> = computed(() => {
    const snapshot = this.#snapshot.value;
    const { alerts } = this.#review.value;
    const extent = this.#shown.value?.from === 0n ? "complete" : "partial";
    return {
      blockIndex: snapshot && snapshot.blockCount - 1n,
      balances: this.#balances.value,
      history: this.#entries.value,
      historyState: this.#hasFailed.value ? "failed" : extent,
      madeElsewhere: this.#entries.value.filter(({ id }) => alerts.has(id)),
    };
  });

  /**
   * Displays the wallet's latest snapshot. If the history cannot be read, the view reports that and the next call retries.
   *
   * @param onChange Runs before changed funds are displayed.
   */
  update(onChange: () => Promise<void>): Promise<void> {
    return this.#updates.run(async () => {
      const { wallet, addresses } = this.#options;
      const { snapshot } = wallet;
      if (snapshot.blockCount === 0n) return;
      // A backup can precede the next sync. If this fails, `save` repeats it and reports the error.
      await this.#copyPendingNotes().catch(() => {});
      const contacts = await addresses();
      const unverified = [...snapshot.balances.values()].map((balance) => balance.unverified).filter(Boolean);
      const basis = [formatCoverage(snapshot), ...unverified, ...contacts.keys()].join();
      const from = this.#alerts.findCheckpoint(snapshot);
      const previous = basis === this.#basis ? this.#window : undefined;
      if (previous !== undefined && from >= this.#checkpoint && this.#isCurrent(snapshot)) {
        this.#snapshot.value = snapshot;
        return;
      }
      await onChange();
      const balances = await readDisplayedBalances(snapshot);
      let review = this.#review.value;
      try {
        this.#window = await readWindow(
          { wallet, contacts },
          { from, blockCount: snapshot.blockCount },
          previous,
        );
        await this.#encodePayees(this.#window);
        review = await this.#alerts.review(
          this.#window.entries.filter(({ blockIndex }) => blockIndex >= from),
        );
      } catch {
        // The balance is still correct, and `historyState` reports the failure.
        this.#window = undefined;
      }
      this.#basis = basis;
      this.#checkpoint = from;
      batch(() => {
        this.#snapshot.value = snapshot;
        this.#balances.value = balances;
        this.#review.value = review;
        this.#publish();
      });
    });
  }

  /** Displays the balances and the newest entries before the first update, without checking for warnings. */
  preview(): Promise<void> {
    return this.#updates.run(async () => {
      const { wallet, addresses } = this.#options;
      const { snapshot } = wallet;
      const { blockCount } = snapshot;
      const balances = await readDisplayedBalances(snapshot);
      const newest = await readWindow(
        { wallet, contacts: await addresses() },
        { from: blockCount, blockCount },
      );
      await this.#encodePayees(newest);
      batch(() => {
        this.#snapshot.value = snapshot;
        this.#balances.value = balances;
        this.#shown.value = newest;
      });
    });
  }

  /** Makes the next update read the history again. */
  invalidate(): Promise<void> {
    return this.#updates.run(async () => {
      this.#basis = "";
    });
  }

  /** Reads and returns the whole history. Updates can run between its pages. Throws the same errors as `wallet.history`. */
  async loadAll(): Promise<readonly HistoryEntry[]> {
    const { wallet, addresses } = this.#options;
    const readPage = async () => {
      if (this.#window === undefined) throw new Error("the account's newest history has not been read");
      if (this.#window.from > 0n)
        this.#window = await extendWindow({ wallet, contacts: await addresses() }, this.#window);
      if (this.#window.from > 0n) return false;
      await this.#encodePayees(this.#window);
      batch(() => this.#publish());
      return true;
    };
    try {
      for (let isDone = false; !isDone;) isDone = await this.#updates.run(readPage);
    } catch (error) {
      this.#hasFailed.value = true;
      throw error;
    }
    return this.#entries.value;
  }

  /** Records that the user has recognized the displayed warnings. */
  async acceptAlerts(): Promise<void> {
    await this.#alerts.accept(this.#review.value);
    await this.refreshAlerts();
  }

  /** Withdraws the warnings that the user has recognized in any tab. */
  refreshAlerts(): Promise<void> {
    return this.#updates.run(async () => {
      const { blocks, alerts } = this.#review.value;
      if (alerts.size === 0) return;
      const review = await this.#alerts.review(blocks.flat());
      if (review.alerts.size < alerts.size) this.#review.value = review;
    });
  }

  /** Stores in the vault what must outlast the SDK's store, which backups omit. Throws the vault's errors. */
  save(): Promise<void> {
    return this.#updates.run(async () => {
      const { notes } = this.#options;
      await this.#copyPendingNotes();
      await this.#saveSwaps();
      const [review, snapshot] = [this.#review.value, this.#snapshot.value];
      if (review === this.#saved || snapshot === undefined || this.#hasFailed.value) return;
      for (const { noteKey, otherNoteKeys, paymentId, note, isPending } of this.#entries.value) {
        if (isPending || paymentId === undefined || !notes.all.value.has(paymentId)) continue;
        await notes.set(noteKey, note ?? "");
        for (const key of otherNoteKeys) await notes.set(key, "");
      }
      await this.#alerts.save(review, snapshot);
      this.#saved = review;
    });
  }

  /** Copies the notes of open payments to keys that stay valid without the journal. Throws the vault's errors. */
  async #copyPendingNotes(): Promise<void> {
    const { wallet, notes } = this.#options;
    for (const { id } of wallet.openPayments) {
      if (!notes.all.value.has(id)) continue;
      for (const { role, publicKey } of (await wallet.payment(id))?.transactionOutputs ?? []) {
        const [key, note] = [formatChangeNoteKey(publicKey), notes.all.value.get(id)];
        if (role === "change" && note !== undefined && note !== notes.all.value.get(key))
          await notes.set(key, note);
      }
    }
  }

  /** Encodes the payees' addresses before their entries are displayed, so that rows, search and exports can name them. */
  async #encodePayees({ entries }: HistoryWindow): Promise<void> {
    const missing = new Map<string, PublicAddress>();
    for (const { counterparties } of entries) {
      const payee = counterparties.at(-1);
      if (payee?.address === undefined) continue;
      const hash = bytesToHex(payee.addressHash);
      if (!this.#codes.has(hash)) missing.set(hash, payee.address);
    }
    await Promise.all(
      Array.from(missing, async ([hash, address]) => {
        this.#codes.set(hash, await this.#options.wallet.encodePrintable({ kind: "publicAddress", address }));
      }),
    );
  }

  async #saveSwaps(): Promise<void> {
    const found = (this.#window?.entries ?? []).flatMap((entry) =>
      entry.proceeds !== undefined && entry.origin === "thisStore"
        ? { ...entry, proceeds: entry.proceeds }
        : [],
    );
    const listNew = ({ swaps }: AccountRecord) =>
      found.filter(({ id }) => !swaps.some((swap) => swap.id === id));
    if (listNew(this.#record.value.value).length > 0)
      await this.#record.change((record) => ({ ...record, swaps: [...record.swaps, ...listNew(record)] }));
  }

  #publish(): void {
    this.#hasFailed.value = this.#window === undefined;
    if (this.#window !== undefined) this.#shown.value = this.#window;
  }

  #isCurrent(snapshot: PageSnapshot): boolean {
    const before = this.#snapshot.value;
    if (before === undefined || this.#hasFailed.value) return false;
    return hasSameFunds(before, snapshot) && !this.#entries.value.some(({ isPending }) => isPending);
  }
}

/** Returns the balances without unclaimed gifts, which the user has already given away. */
async function readDisplayedBalances(snapshot: PageSnapshot): Promise<AccountView["balances"]> {
  const gifts = (await snapshot.balancesBySubaddress()).get(GIFT_CODE_SUBADDRESS);
  return new Map(
    [...snapshot.balances].map(([tokenId, balance]) => [
      tokenId,
      { ...balance, total: balance.total - (gifts?.get(tokenId)?.total ?? 0n) },
    ]),
  );
}

/** Returns whether two snapshots have the same outputs, and the same amounts reserved. */
function hasSameFunds(a: PageSnapshot, b: PageSnapshot): boolean {
  if (a.revision !== b.revision || a.balances.size !== b.balances.size) return false;
  return [...b.balances].every(([token, { total, spendable, unverified }]) => {
    const before = a.balance(token);
    return before.total === total && before.spendable === spendable && before.unverified === unverified;
  });
}
