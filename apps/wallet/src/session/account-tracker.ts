import type { PublicAddress } from "@mobilecoin-ts/account";
import { TaskQueue } from "@mobilecoin-ts/runtime";
import type { ActivityEntry } from "@mobilecoin-ts/sdk";
import type { PageSnapshot, PageWallet } from "@mobilecoin-ts/sdk/worker";
import { batch, computed, type ReadonlySignal, signal } from "@preact/signals";
import { isSameVault } from "../vault/identity.ts";
import type { Vault, VaultAccount } from "../vault/vault.ts";
import { type AccountRecord, openAccountRecord } from "./account-record.ts";
import { historyOf, withoutGifts } from "./history.ts";
import { migrateLegacyPayments } from "./legacy-payments.ts";
import { OwnOffers } from "./own-offers.ts";
import { PaymentJournal } from "./payment-journal.ts";
import type { AccountView, Contact, Notes, OpenAccount, SyncStatus } from "./session.ts";
import { ignoreAbsentSigner } from "./signer-absence.ts";
import type { VaultRecord } from "./vault-record.ts";

/** The polling intervals for a visible and a hidden page, in milliseconds. */
const VISIBLE_POLL_MS = 4_000;
const HIDDEN_POLL_MS = 60_000;
/** The minimum scan length, in blocks, for which progress is shown. Shorter scans finish too quickly to need it. */
const LONG_SCAN = 1_000n;

export interface TrackerOptions {
  readonly account: VaultAccount;
  /** The name that identifies the account and its network in the vault's records. */
  readonly name: string;
  readonly vault: Vault;
  readonly wallet: PageWallet;
  readonly notes: Notes;
  readonly contacts: ReadonlySignal<readonly Contact[]>;
  readonly addresses: () => Promise<ReadonlyMap<string, PublicAddress>>;
  /** Called after each successful sync. */
  readonly onSync: () => void;
  /** Returns whether the page is visible. */
  readonly isWatched: () => boolean;
}

/** Keeps an account's view synced with the network until it is closed. */
export class AccountTracker {
  /** The account that screens display. */
  readonly account: OpenAccount;
  readonly record: VaultRecord<AccountRecord>;
  readonly #options: TrackerOptions;
  readonly #journal: PaymentJournal;
  readonly #offers: OwnOffers;
  /** Whether the wallet's store was empty when it opened, so that its journal has no earlier payments. */
  readonly #isNewStore: boolean;
  readonly #closing = new AbortController();
  readonly #snapshot = signal<PageSnapshot | undefined>(undefined);
  readonly #balances = signal<AccountView["balances"]>(new Map());
  readonly #syncStatus = signal<SyncStatus>({ state: "loading" });
  readonly #asOf = signal<Date | undefined>(undefined);
  readonly #activity = signal<readonly ActivityEntry[]>([]);
  /** Whether the journal was read after the activity. Until then, the account's own payments could look external. */
  readonly #isJournalCurrent = signal(false);
  /**
   * Serializes view updates. The wallet reports each change both as an event and as the result of `sync`, and only the
   * first needs processing.
   */
  readonly #updates = new TaskQueue();
  #wake: () => void = () => {};
  #unsubscribe: () => void = () => {};
  /** Aborted when the user pauses a long scan. */
  #scan = new AbortController();
  #running: Promise<unknown> | undefined;
  #isMigrated = false;
  /** The keys of the payments from other devices that were reported after the last sync. */
  #reported: ReadonlySet<string> = new Set();
  /** The activity against which the offers were last checked. */
  #offersCheckedFor: readonly ActivityEntry[] | undefined;

  private constructor(options: TrackerOptions, record: VaultRecord<AccountRecord>, code: string) {
    const { account, wallet } = options;
    this.#options = options;
    this.#isNewStore = wallet.snapshot.blockCount === 0n;
    this.#journal = new PaymentJournal(wallet, record);
    this.#offers = new OwnOffers(wallet, record);
    this.record = record;
    this.account = {
      ...{ ...account, wallet, code, view: this.#view, payments: this.#journal },
      offers: this.#offers,
      refresh: () => {
        if (this.#scan.signal.aborted) this.#scan = new AbortController();
        return this.#sync();
      },
      pauseScan: () => this.#pauseScan(),
      acceptElsewhere: () => this.#recognize(this.#history.value.unrecognized.elsewhere),
    };
  }

  /** Loads the account's stored state and starts syncing. */
  static async open(options: TrackerOptions): Promise<AccountTracker> {
    const { vault, name, wallet } = options;
    const [record, code] = await Promise.all([
      openAccountRecord(vault, name),
      wallet.encodePrintable({ kind: "publicAddress", address: wallet.address }),
    ]);
    const tracker = new AccountTracker(options, record, code);
    await tracker.#start();
    return tracker;
  }

  async close(): Promise<void> {
    this.#closing.abort();
    this.#unsubscribe();
    this.#wake();
    await this.#running;
    await this.#options.wallet.close();
  }

  /** Persists the wallet's state so that it survives the page closing. */
  async store(): Promise<void> {
    // Anything that cannot be stored is fetched again next time.
    await this.#options.wallet.save().catch(() => {});
  }

  /** Triggers an immediate sync, for example when the device comes back online. */
  wake(): void {
    this.#wake();
  }

  /** The history, computed separately from the view so that thousands of entries are not rebuilt on every sync. */
  readonly #history = computed(() => {
    const { contacts, notes, name } = this.#options;
    const { offers, alertsFrom, recognized } = this.record.value.value;
    return historyOf({
      ...{ activity: this.#activity.value, contacts: contacts.value, notes: notes.all.value },
      ...{ payments: this.#journal.all.value.values(), offers, recognized, reported: this.#reported },
      noteKeyOf: (id) => `${name} ${id}`,
      alertsFrom: this.#isJournalCurrent.value ? alertsFrom : undefined,
    });
  });

  readonly #view: ReadonlySignal<AccountView> = computed(() => {
    const snapshot = this.#snapshot.value;
    const { entries, madeElsewhere } = this.#history.value;
    return {
      syncStatus: this.#syncStatus.value,
      blockIndex: snapshot && snapshot.blockCount - 1n,
      asOf: this.#asOf.value,
      balances: this.#balances.value,
      history: entries,
      payments: this.#journal.all.value,
      outbox: this.#journal.outbox.value,
      madeElsewhere,
    };
  });

  async #start(): Promise<void> {
    const { contacts, vault } = this.#options;
    // Do this before the first sync, after which the SDK no longer lists an offer that has been taken.
    await this.#offers.copyFromWallet().catch(() => {});
    if (!this.#isNewStore) await this.#show();
    const origin = await vault.origin();
    if (!isSameVault(this.record.value.value.vault, origin)) {
      // A restored backup has the record but not the journal that explains the payments made since the backup.
      await this.record
        .change((record) => ({
          ...record,
          vault: origin,
          alertsFrom: this.#isNewStore ? undefined : record.alertsFrom,
        }))
        .catch(() => {});
    }
    let known = contacts.value;
    this.#unsubscribe = contacts.subscribe((current) => {
      if (current === known) return;
      known = current;
      // If this fails, the next change of the balance names the contacts.
      this.#updates.run(() => this.#load(this.#snapshot.value)).catch(() => {});
    });
    this.#journal.followOtherTabs(this.#closing.signal);
    this.#running = Promise.allSettled([this.#listen(), this.#poll()]);
  }

  async #listen(): Promise<void> {
    const { signal } = this.#closing;
    // Leave polling to `#poll`, which needs to know whether each attempt succeeded.
    for await (const event of this.#options.wallet.events({
      signal,
      pollInterval: Number.POSITIVE_INFINITY,
    })) {
      // The next sync repeats a failed update, and reports the error if it persists.
      const retryLater = () => {
        this.#isJournalCurrent.value = false;
      };
      if (event.type === "snapshot") await this.#show().catch(retryLater);
      if (event.type === "payment") await this.#journal.read(event.payment.id).catch(retryLater);
    }
  }

  async #poll(): Promise<void> {
    const { isWatched } = this.#options;
    while (!this.#closing.signal.aborted) {
      // A wake-up during a sync causes another one, because the current sync may have read the ledger already.
      const { promise, resolve } = Promise.withResolvers<void>();
      this.#wake = resolve;
      if (!this.#scan.signal.aborted) await this.#sync();
      const timer = setTimeout(resolve, isWatched() ? VISIBLE_POLL_MS : HIDDEN_POLL_MS);
      await promise;
      clearTimeout(timer);
    }
  }

  async #sync(): Promise<void> {
    const { wallet, onSync } = this.#options;
    const scan = this.#scan.signal;
    const signal = AbortSignal.any([this.#closing.signal, scan]);
    const onProgress = ({ blocks, of }: { readonly blocks: bigint; readonly of: bigint }) => {
      const isLong = this.#syncStatus.value.state === "reading" || of - blocks >= LONG_SCAN;
      if (isLong && !scan.aborted) this.#syncStatus.value = { state: "reading", blocks, of };
    };
    try {
      await this.#journal.readHeld();
      await wallet.sync({ signal, onProgress }).catch(ignoreAbsentSigner);
      const { snapshot } = wallet;
      onSync();
      await this.#show();
      // A full or cleared vault must not make the network look unreachable. The next sync tries again.
      await this.#updates
        .run(() => this.#migrate().finally(() => this.#startAlerts(snapshot)))
        .catch(() => {});
      batch(() => {
        this.#asOf.value = new Date();
        this.#syncStatus.value = syncStatusOf(snapshot);
      });
      this.#journal.resumePending();
      // The next sync repeats a failed check.
      await this.#checkOffers().catch(() => {});
      this.#reported = new Set(this.#history.value.unrecognized.elsewhere);
      await this.#recordOwnPayments().catch(() => {});
    } catch (error) {
      if (signal.aborted) return;
      const { value } = this.#syncStatus;
      const since = value.state === "offline" ? value.since : new Date();
      this.#syncStatus.value = { state: "offline", since, error };
    }
  }

  /** Starts reporting payments from other devices, unless that has already happened. */
  async #startAlerts({ blockCount, freshness }: PageSnapshot): Promise<void> {
    if (this.record.value.value.alertsFrom !== undefined) return;
    // Blocks that a lagging server has not delivered yet are history too.
    const first = blockCount + freshness.behind;
    await this.record.change((record) => ({ ...record, alertsFrom: record.alertsFrom ?? first }));
  }

  async #checkOffers(): Promise<void> {
    const activity = this.#activity.value;
    if (activity === this.#offersCheckedFor) return;
    await this.#offers.update();
    this.#offersCheckedFor = activity;
  }

  async #migrate(): Promise<void> {
    if (this.#isMigrated) return;
    await migrateLegacyPayments({
      ...{ ...this.#options, record: this.record, isNewStore: this.#isNewStore },
      ...{ history: this.#history.value.entries, journal: this.#journal.all.value.values() },
    });
    this.#isMigrated = true;
    await this.#journal.readAll();
  }

  #pauseScan(): void {
    const { value } = this.#syncStatus;
    if (value.state !== "reading") return;
    this.#scan.abort();
    this.#syncStatus.value = { ...value, state: "stopped" };
  }

  /** Displays the wallet's latest snapshot. */
  #show(): Promise<void> {
    return this.#updates.run(async () => {
      const { snapshot } = this.#options.wallet;
      if (snapshot.blockCount === 0n) return;
      const before = this.#snapshot.value;
      if (before !== undefined && hasSameFunds(before, snapshot) && this.#isJournalCurrent.value) {
        this.#snapshot.value = snapshot;
        return;
      }
      // Persist before displaying, so that anything the user has seen is available next time, even offline.
      await this.store();
      await this.#load(snapshot);
    });
  }

  /** Displays a snapshot together with its activity and the journal, so that the three always agree. */
  async #load(snapshot: PageSnapshot | undefined): Promise<void> {
    if (snapshot === undefined) return;
    const activity = await snapshot.activity(await this.#options.addresses());
    const isJournalCurrent = await this.#journal.readAll().then(
      () => true,
      () => false,
    );
    batch(() => {
      this.#snapshot.value = snapshot;
      this.#activity.value = activity;
      this.#balances.value = withoutGifts(snapshot.balances, activity);
      this.#isJournalCurrent.value = isJournalCurrent;
    });
    await this.#moveNotes().catch(() => {});
  }

  /** Records in the vault which payments the journal has explained, because the browser can lose the journal. */
  async #recordOwnPayments(): Promise<void> {
    // An offer that has not been checked against this activity may explain a swap that is not ours.
    if (this.#offersCheckedFor !== this.#activity.value) return;
    await this.#recognize(this.#history.value.unrecognized.own);
  }

  async #recognize(keys: readonly string[]): Promise<void> {
    if (keys.length === 0) return;
    await this.record.change((record) => ({
      ...record,
      recognized: [...new Set([...record.recognized, ...keys])],
    }));
  }

  /** Moves notes from payment ids to history entries, because backups include the notes but not the journal. */
  async #moveNotes(): Promise<void> {
    const { notes } = this.#options;
    for (const { noteKey, paymentId, note } of this.#history.value.entries) {
      if (paymentId === undefined || note === undefined || !notes.all.value.has(paymentId)) continue;
      await notes.set(noteKey, note);
      await notes.set(paymentId, "");
    }
  }
}

function syncStatusOf({ freshness }: PageSnapshot): SyncStatus {
  return freshness.isLagging ? { state: "lagging", behind: freshness.behind } : { state: "current" };
}

/** Returns whether two snapshots have the same outputs, and the same amounts reserved. */
function hasSameFunds(a: PageSnapshot, b: PageSnapshot): boolean {
  if (a.revision !== b.revision || a.balances.size !== b.balances.size) return false;
  return [...b.balances].every(([token, { total, spendable, unverified }]) => {
    const before = a.balance(token);
    return before.total === total && before.spendable === spendable && before.unverified === unverified;
  });
}
