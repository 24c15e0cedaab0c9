import { abortable, TaskQueue } from "@mobilecoin-ts/runtime";
import type { PageSnapshot } from "@mobilecoin-ts/sdk/worker";
import { batch, computed, type ReadonlySignal, signal } from "@preact/signals";
import { migratePayments } from "../migrations/payments.ts";
import { isSameVault } from "../vault/identity.ts";
import { type AccountRecord, openAccountRecord } from "../vault/records/account-record.ts";
import type { VaultRecord } from "../vault/records/vault-record.ts";
import type { Vault, VaultAccount } from "../vault/vault.ts";
import { AccountHistory, type AccountHistoryOptions } from "./account-history.ts";
import { DeviceAlerts } from "./device-alerts.ts";
import { LagDetector } from "./lag-detector.ts";
import { OwnOffers } from "./own-offers.ts";
import { PaymentJournal } from "./payment-journal.ts";
import { archivePayments, isChainChanged, startNextStore } from "./resync.ts";
import type { AccountView, OpenAccount, SyncStatus } from "./session.ts";
import { ignoreAbsentSigner } from "./signer-absence.ts";

/** The polling intervals for a visible and a hidden page, in milliseconds. */
const VISIBLE_POLL_MS = 4_000;
const HIDDEN_POLL_MS = 60_000;
/**
 * The polling interval for an account that is not selected, on a visible page. Every account syncs while the wallet is
 * unlocked, each in its own attested sessions, so no request combines two accounts.
 */
const UNSELECTED_POLL_MS = 12_000;
/** The minimum scan length, in blocks, for which progress is shown. Shorter scans finish too quickly to need it. */
const LONG_SCAN = 1_000n;

export interface TrackerOptions extends AccountHistoryOptions {
  readonly account: VaultAccount;
  readonly vault: Vault;
  readonly isSelected: () => boolean;
  /** Called after each successful sync. */
  readonly onSync: () => void;
  /** The resync count with which the wallet was opened. */
  readonly resyncCount: bigint | undefined;
  /** Called after each sync that finds a replaced or reverted chain. */
  readonly onChainChange: () => void;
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
  readonly #alerts: DeviceAlerts;
  readonly #history: AccountHistory;
  readonly #syncStatus = signal<SyncStatus>({ state: "loading" });
  readonly #lag = new LagDetector();
  readonly #asOf = signal<Date | undefined>(undefined);
  readonly #hasUnsavedRecords = signal(false);
  readonly #saves = new TaskQueue();
  #isJournalCurrent = false;
  #wake: () => void = () => {};
  #unsubscribe: () => void = () => {};
  /** Aborted when the user pauses a long scan. */
  #scan = new AbortController();
  #running: Promise<unknown> | undefined;
  #isAdopted = false;
  #isMigrated = false;
  /** The snapshot revision against which the offers were last checked. */
  #offersCheckedAt: number | undefined;
  /** Whether the SDK's store lacks the vault's offers, so that a taken offer would look like another device's spend. */
  #lacksOffers: boolean;

  private constructor(options: TrackerOptions, record: VaultRecord<AccountRecord>, code: string) {
    const { account, wallet } = options;
    this.#options = options;
    this.#isNewStore = wallet.snapshot.blockCount === 0n;
    this.#journal = new PaymentJournal(wallet, record);
    this.#offers = new OwnOffers(wallet, record, () => this.#history.invalidate());
    this.#lacksOffers = this.#isNewStore && record.value.value.offers.length > 0;
    this.#alerts = new DeviceAlerts(options.vault, options.name, record);
    this.#history = new AccountHistory(options, this.#alerts, record);
    this.record = record;
    this.account = {
      ...{ ...account, wallet, code, view: this.#view, payments: this.#journal },
      offers: this.#offers,
      refresh: () => {
        if (this.#scan.signal.aborted) this.#scan = new AbortController();
        return this.#sync();
      },
      isSuperseded: () => record.value.value.resyncCount !== options.resyncCount,
      pauseScan: () => this.#pauseScan(),
      acceptElsewhere: () => this.#history.acceptAlerts(),
      loadHistory: async () => {
        // The view's `historyState` reports a failure.
        await this.#history.loadAll().catch(() => {});
      },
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
    await this.#running;
    await this.#options.wallet.close();
  }

  /** Persists the wallet's state so that it survives the page closing. */
  async store(): Promise<void> {
    // Anything that cannot be stored is fetched again next time.
    await this.#options.wallet.save().catch(() => {});
  }

  /** Moves the account to a new store, unless another tab has done so. The account must then be reopened. */
  async retireStore(): Promise<void> {
    const { vault, name, wallet, resyncCount } = this.#options;
    await archivePayments(vault, name, wallet);
    await this.record.change((record) =>
      record.resyncCount === resyncCount ? startNextStore(record) : record,
    );
  }

  /** Triggers an immediate sync, for example when the device comes back online. */
  wake(): void {
    this.#wake();
  }

  /** Reloads changes made by other tabs. */
  async refresh(changedKind?: string): Promise<void> {
    await this.record.refresh(changedKind);
    await this.#history.refreshAlerts();
  }

  readonly #view: ReadonlySignal<AccountView> = computed(() => ({
    ...this.#history.view.value,
    syncStatus: this.#syncStatus.value,
    asOf: this.#asOf.value,
    payments: this.#journal.all.value,
    outbox: this.#journal.outbox.value,
    hasUnsavedRecords: this.#hasUnsavedRecords.value,
  }));

  async #start(): Promise<void> {
    const { contacts, accounts } = this.#options;
    await this.#save(() => this.#adoptRecord());
    // If the preview fails, the full read reports the error.
    const isPreviewed = !this.#isNewStore && (await this.#previewBacklog().catch(() => false));
    const stored = this.#showStored();
    if (!isPreviewed) await stored;
    const names = computed(() => [...contacts.value, ...accounts.value].map(({ id }) => id).join());
    // The next sync repeats a failed update, and reports the error if it persists.
    this.#unsubscribe = names.subscribe(() => void this.#show().catch(() => {}));
    this.#journal.followOtherTabs(this.#closing.signal);
    // Closing does not wait for the backlog, and the first sync repeats a failed read.
    const ready = abortable(stored, this.#closing.signal).catch(() => {});
    this.#running = this.#listen(ready).catch((error: unknown) => {
      this.#syncStatus.value = { state: "offline", since: new Date(), error };
    });
  }

  /** Displays the funds and the open payments if reading the whole journal would delay unlocking. Returns whether it did. */
  async #previewBacklog(): Promise<boolean> {
    if (!(await this.#journal.hasBacklog())) return false;
    for (const { id } of this.#options.wallet.openPayments) await this.#journal.read(id);
    await this.#history.preview();
    return true;
  }

  async #showStored(): Promise<void> {
    if (this.#isNewStore) return;
    await this.#show();
    await this.#save(() => this.#saveProgress());
  }

  /** Follows the wallet's events, and syncs on the SDK's schedule once `ready` has resolved. */
  async #listen(ready: Promise<void>): Promise<void> {
    const { signal } = this.#closing;
    let updating = ready;
    const update = (queriesNetwork: boolean) => {
      updating = updating.then(async () => {
        if (!signal.aborted && !this.#scan.signal.aborted) await this.#sync(queriesNetwork);
      });
      return updating;
    };
    for await (const event of this.#options.wallet.events({
      signal,
      activity: {
        readPace: () => this.#readPace(),
        setWake: (wake) => {
          // The call fails only if the wallet has closed.
          this.#wake = () => void wake().catch(() => {});
        },
      },
      runSync: () => update(true),
      onIdle: (isCurrent) => (isCurrent ? update(false) : undefined),
    })) {
      // The next sync repeats a failed update, and reports the error if it persists.
      const retryLater = () => {
        this.#isJournalCurrent = false;
      };
      if (event.type === "snapshot") await this.#show().catch(retryLater);
      if (event.type === "payment") await this.#journal.read(event.payment.id).catch(retryLater);
    }
    await updating;
  }

  #readPace() {
    const { isWatched, isSelected } = this.#options;
    if (!isWatched()) return { interval: HIDDEN_POLL_MS, mayHold: false };
    return { interval: isSelected() ? VISIBLE_POLL_MS : UNSELECTED_POLL_MS, mayHold: isSelected() };
  }

  /** Updates the view and the vault. `queriesNetwork` is false if the wallet is known to have the latest block. */
  async #sync(queriesNetwork = true): Promise<void> {
    const { wallet, onSync } = this.#options;
    const scan = this.#scan.signal;
    const signal = AbortSignal.any([this.#closing.signal, scan]);
    const { coverage } = wallet.snapshot;
    const skipped = coverage.kind === "fromBlock" ? coverage.firstBlock : 0n;
    const onProgress = ({ blocks, of }: { readonly blocks: bigint; readonly of: bigint }) => {
      const isLong = this.#syncStatus.value.state === "reading" || of - blocks >= LONG_SCAN;
      if (isLong && !scan.aborted)
        this.#syncStatus.value = { state: "reading", blocks: blocks - skipped, of: of - skipped };
    };
    try {
      await this.#journal.readHeld();
      if (queriesNetwork) await wallet.sync({ signal, onProgress }).catch(ignoreAbsentSigner);
      const { snapshot } = wallet;
      onSync();
      // The next sync repeats a failed check. Until then, the vault keeps its copy of each offer.
      await this.#checkOffers(snapshot).catch(() => {});
      this.#lacksOffers = false;
      await this.#show();
      await this.#save(async () => {
        await this.#adoptRecord();
        await this.#migrate().finally(() => this.#alerts.start(snapshot));
        // The migration can move the start of the alerts back.
        await this.#show();
        await this.#saveProgress();
      });
      batch(() => {
        this.#asOf.value = new Date();
        this.#syncStatus.value = this.#lag.update(snapshot.blockCount, snapshot.freshness, performance.now());
      });
      this.#journal.resumePending();
    } catch (error) {
      if (signal.aborted) return;
      const { value } = this.#syncStatus;
      const since = value.state === "offline" ? value.since : new Date();
      this.#syncStatus.value = { state: "offline", since, error };
      if (isChainChanged(this.#syncStatus.value)) this.#options.onChainChange();
    }
  }

  /** Writes to the vault. The view reports a failure, which must not look like a network error, and each sync retries. */
  async #save(write: () => Promise<void>): Promise<void> {
    const [{ status }] = await Promise.allSettled([this.#saves.run(write)]);
    this.#hasUnsavedRecords.value = status === "rejected";
  }

  async #saveProgress(): Promise<void> {
    await this.#history.save();
    await this.#journal.savePosition();
  }

  /** Ties the account's record to this vault and to the SDK's store, once. */
  async #adoptRecord(): Promise<void> {
    if (this.#isAdopted) return;
    await this.#offers.copyFromWallet();
    const origin = await this.#options.vault.origin();
    if (!isSameVault(this.record.value.value.vault, origin)) {
      // A restored backup has the record but not the journal that explains the payments made since the backup.
      await this.record.change((record) => ({
        ...record,
        vault: origin,
        alertsFrom: this.#isNewStore ? undefined : record.alertsFrom,
      }));
    }
    this.#isAdopted = true;
  }

  async #checkOffers({ revision }: PageSnapshot): Promise<void> {
    if (revision === this.#offersCheckedAt) return;
    await this.#offers.update();
    this.#offersCheckedAt = revision;
  }

  async #migrate(): Promise<void> {
    if (this.#isMigrated) return;
    await migratePayments({
      ...{ ...this.#options, record: this.record, isNewStore: this.#isNewStore },
      readHistory: () => this.#history.loadAll(),
      journal: this.#journal.all.value.values(),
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
  async #show(): Promise<void> {
    if (this.#lacksOffers) return;
    await this.#history.update(async () => {
      // Persist before displaying, so that anything the user has seen is available next time, even offline.
      await this.store();
      await this.#readJournal();
    });
    if (!this.#isJournalCurrent) await this.#readJournal();
  }

  /** Reads the journal. A failure does not hide the balance, and the next update retries. */
  async #readJournal(): Promise<void> {
    const [{ status }] = await Promise.allSettled([this.#journal.readAll()]);
    this.#isJournalCurrent = status === "fulfilled";
  }
}
