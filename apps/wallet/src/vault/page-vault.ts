import { CodedError, reasonOf } from "@mobilecoin-ts/runtime";
import type { Network, RestorableOutputs, ScanPlan } from "@mobilecoin-ts/sdk";
import type { DeviceAddress } from "@mobilecoin-ts/sdk/ledger-device";
import { type FromWorker, openWallet, type PageWallet } from "@mobilecoin-ts/sdk/worker";
import { Link } from "@mobilecoin-ts/sdk/worker/link";
import { type LocalValues, readLocalStorage, restoreLocalStorage } from "../browser/local-storage.ts";
import type { DeviceGate } from "./device-gate.ts";
import { VaultError, type VaultErrorCode } from "./error.ts";
import { isSameVault, type VaultIdentity } from "./identity.ts";
import { formatData, parseData } from "./user-data-json.ts";
import type {
  DeviceKeysRequest,
  NewAccount,
  Passkey,
  PhraseReading,
  ScanStart,
  Vault,
  VaultAccount,
  VaultChange,
  VaultWalletOptions,
} from "./vault.ts";
import { removeWalletStores, walletStoreName } from "./wallet-store.ts";
import type { VaultCopy } from "./worker/mirrored-store.ts";
import type { VaultCalls } from "./worker/serve-vault.ts";
import { identityOf } from "./worker/stored-records.ts";
import { VAULT_REQUEST } from "./worker/vault-request.ts";

/** The worker, or a test double for it. */
export interface VaultWorker extends Pick<Worker, "postMessage" | "terminate"> {
  addEventListener(type: "error", listener: (event: { readonly message: string }) => void): void;
}

interface Running {
  readonly worker: VaultWorker;
  readonly link: Link;
  readonly calls: FromWorker<VaultCalls>;
  readonly wallets: { readonly account: string; readonly wallet: PageWallet; readonly store: string }[];
  /** Rejects when the worker is terminated, so that pending requests do not hang. */
  readonly ended: PromiseWithResolvers<never>;
}

type LockChange = Extract<VaultChange, { type: "locked" }>;

const CHANNEL = "mobilecoin-vault";

const KEYS_CHANGED: VaultChange = { type: "keys" };

/** How long wallets get to save their state when closing. Essential data has already been persisted. */
const CLOSING_LIMIT_MS = 2_000;

/** Maps store error codes, which arrive unchanged from the worker, to vault error codes. */
const STORE_CODES: ReadonlyMap<string, VaultErrorCode> = new Map([
  ["StoreFull", "StorageFull"],
  ["StoreUnavailable", "StorageUnavailable"],
  ["StoreTooNew", "TooNew"],
  ["StoreDamaged", "Damaged"],
]);

/**
 * The page's side of the vault. Locking terminates the worker that held the keys and starts a new one, because that is
 * the only reliable way to clear the keys from memory.
 */
export class PageVault implements Vault {
  readonly #start: () => Promise<VaultWorker>;
  readonly #channel: BroadcastChannel;
  readonly #listeners = new Set<(change: VaultChange) => void>();
  #running: Promise<Running>;
  #isOpen = false;
  /**
   * The current encrypted records, which the worker sends on every change. The page holds them from unlocking until the
   * vault is erased, or is locked and confirmed to be stored, so an unresponsive worker or store cannot lose the keys.
   */
  #copy: VaultCopy | undefined;
  /** The only worker that may update `#copy`. */
  #copySource: Running | undefined;
  /** The `localStorage` values from before the browser cleared them. */
  #localValues: LocalValues | undefined;

  private constructor(start: () => Promise<VaultWorker>, channel: string) {
    this.#start = start;
    this.#channel = new BroadcastChannel(channel);
    this.#running = run(start).then((running) => this.#handOver(running));
    this.#channel.addEventListener("message", ({ data }: MessageEvent<VaultChange>) => {
      if (data.type === "locked") return void this.#applyLock(data);
      // If this fails, the next change updates the in-memory copy.
      this.#call((calls) => calls.mirror())
        .then(() => this.checkStorage())
        .catch(() => {});
      this.#notify(data);
    });
  }

  /**
   * Starts the worker and returns the locked vault.
   *
   * @param channel the name of the broadcast channel that tabs use to notify each other of changes
   * @throws VaultError `WorkerUnavailable`
   */
  static async open(start: () => Promise<VaultWorker>, channel = CHANNEL): Promise<PageVault> {
    const vault = new PageVault(start, channel);
    await vault.#running;
    return vault;
  }

  get isOpen(): boolean {
    return this.#isOpen;
  }

  exists(): Promise<boolean> {
    return this.#call((calls) => calls.exists());
  }

  create(password: string): Promise<void> {
    return this.#opening((calls) => calls.create(password));
  }

  unlock(password: string): Promise<void> {
    return this.#opening((calls) => calls.unlock(password));
  }

  confirm(password: string): Promise<void> {
    return this.#call((calls) => calls.confirm(password));
  }

  async lock(): Promise<void> {
    await this.#lockAllTabs({ type: "locked" });
  }

  async erase(): Promise<void> {
    const erased = await this.#call((calls) => calls.erase());
    await this.#lockAllTabs({ type: "locked", erased, removesStores: true });
  }

  identity(): Promise<VaultIdentity> {
    return this.#call((calls) => calls.identity());
  }

  origin(): Promise<VaultIdentity> {
    return this.#call((calls) => calls.origin());
  }

  revision(): Promise<string> {
    return this.#call((calls) => calls.revision());
  }

  async makeRoom(target: VaultIdentity, revision: string): Promise<void> {
    await this.#call((calls) => calls.makeRoom(target, revision));
    await this.#lockAllTabs({ type: "locked", erased: target });
  }

  async #lockAllTabs(change: LockChange): Promise<void> {
    this.#channel.postMessage(change);
    await this.#applyLock(change);
  }

  async #applyLock({ erased, removesStores }: LockChange): Promise<void> {
    await this.#restartWorker(erased);
    // Every tab does this, because a wallet that saves its state while closing creates its database again. If a vault
    // still exists, it has replaced the erased one, and the stores hold its payment journals.
    if (removesStores && !(await this.exists())) await removeWalletStores();
  }

  passkey(): Promise<Passkey | undefined> {
    return this.#call((calls) => calls.passkey());
  }

  addPasskey(password: string, passkey: Passkey, secret: Uint8Array): Promise<void> {
    return this.#changing(KEYS_CHANGED, (calls) => calls.addPasskey(password, passkey, secret));
  }

  removePasskey(): Promise<void> {
    return this.#changing(KEYS_CHANGED, (calls) => calls.removePasskey());
  }

  unlockWithPasskey(secret: Uint8Array): Promise<void> {
    return this.#opening((calls) => calls.unlockWithPasskey(secret));
  }

  get isStorageCleared(): boolean {
    return this.#copy?.isCleared === true;
  }

  async checkStorage(): Promise<void> {
    const running = this.#running;
    const localValues = readLocalStorage();
    const isCleared = await this.#call((calls) => calls.isCleared());
    if (running === this.#running && !isCleared) this.#localValues = localValues ?? this.#localValues;
  }

  async saveToStorage(): Promise<void> {
    await this.#call((calls) => calls.saveToStorage());
    if (this.#localValues !== undefined) restoreLocalStorage(this.#localValues);
  }

  wordList(): Promise<readonly string[]> {
    return this.#call((calls) => calls.wordList());
  }

  readPhrase(text: string): Promise<PhraseReading> {
    return this.#call((calls) => calls.readPhrase(text));
  }

  accounts(): Promise<readonly VaultAccount[]> {
    return this.#call((calls) => calls.accounts());
  }

  addressOf(id: string, { fog }: Pick<Network, "fog">): Promise<string> {
    return this.#call((calls) => calls.addressOf(id, fog));
  }

  readDeviceKeys(gate: DeviceGate, request?: DeviceKeysRequest): Promise<string> {
    return this.#call((calls) => calls.readDeviceKeys(gate, request));
  }

  describeDeviceAddress(id: string, { fog }: Pick<Network, "fog">): Promise<DeviceAddress> {
    return this.#call((calls) => calls.describeDeviceAddress(id, fog));
  }

  addAccount(account: NewAccount): Promise<VaultAccount> {
    return this.#changing({ type: "accounts" }, (calls) => calls.addAccount(account));
  }

  renameAccount(id: string, name: string): Promise<void> {
    return this.#changing({ type: "accounts" }, (calls) => calls.renameAccount(id, name));
  }

  async removeAccount(id: string, password: string): Promise<void> {
    await this.#changing({ type: "accounts" }, (calls) => calls.removeAccount(id, password));
    const { wallets } = await this.#running;
    // Close the wallets first, because an open wallet would write its state again.
    await closeAll(wallets.filter(({ account }) => account === id));
    // If this vault exists only in memory, the stores may hold the payment journal of the vault that has replaced it.
    if (!(await this.#call((calls) => calls.isCleared()))) await removeWalletStores(id);
  }

  words(id: string, password: string): Promise<string> {
    return this.#call((calls) => calls.words(id, password));
  }

  checkWords(id: string, words: ReadonlyMap<number, string>): Promise<boolean> {
    return this.#changing({ type: "accounts" }, (calls) => calls.checkWords(id, words));
  }

  changePassword(old: string, next: string): Promise<void> {
    return this.#changing(KEYS_CHANGED, (calls) => calls.changePassword(old, next));
  }

  async read(kind: string): Promise<unknown> {
    return parseData(await this.#call((calls) => calls.readData(kind)));
  }

  write(kind: string, value: unknown): Promise<void> {
    return this.#changing({ type: "data", kind }, (calls) => calls.writeData(kind, formatData(value)));
  }

  async update(kind: string, change: (current: unknown) => unknown): Promise<unknown> {
    for (;;) {
      const seen = await this.#call((calls) => calls.readData(kind));
      const next = formatData(change(parseData(seen)));
      if (next === seen) return parseData(next);
      const isReplaced = await this.#call((calls) => calls.replaceData(kind, seen, next));
      if (!isReplaced) continue;
      this.#broadcast({ type: "data", kind });
      return parseData(next);
    }
  }

  watch(listener: (change: VaultChange) => void): () => void {
    this.#listeners.add(listener);
    return () => {
      this.#listeners.delete(listener);
    };
  }

  planScan(network: Network, since: string, signal: AbortSignal): Promise<ScanPlan> {
    return this.#call((calls) => calls.planScan(network, since, signal));
  }

  async setScanStart(id: string, start: ScanStart): Promise<void> {
    await this.#call((calls) => calls.setScanStart(id, start));
    this.#broadcast({ type: "accounts" });
  }

  listRestorableOutputs(id: string, network: Network): Promise<RestorableOutputs> {
    return this.#call((calls) => calls.listRestorableOutputs(id, network));
  }

  backup(): Promise<Uint8Array> {
    return this.#call((calls) => calls.backup());
  }

  async restore(file: Uint8Array, password: string): Promise<void> {
    await this.#opening((calls) => calls.restore(file, password));
    this.#broadcast({ type: "accounts" });
    this.#broadcast({ type: "data" });
  }

  async openWallet(
    id: string,
    { deviceGate, resyncCount, ...options }: VaultWalletOptions,
  ): Promise<PageWallet> {
    const { worker, calls, wallets, ended } = await this.#running;
    try {
      if (deviceGate !== undefined) await calls.setDeviceGate(deviceGate);
      const store = walletStoreName(id, options.network, resyncCount);
      const opening = openWallet({ ...options, account: id, store, worker });
      const wallet = await Promise.race([opening, ended.promise]);
      wallets.push({ account: id, wallet, store });
      return wallet;
    } catch (error) {
      throw isVaultError(error) ? toVaultError(error) : error;
    }
  }

  async readStoreId(wallet: PageWallet): Promise<string> {
    const opened = (await this.#running).wallets.find((known) => known.wallet === wallet);
    if (opened === undefined)
      throw new VaultError("Locked", "the wallet has closed: unlock the vault and reopen it");
    return this.#call((calls) => calls.readStoreId(opened.store));
  }

  async #call<T>(request: (calls: Running["calls"]) => Promise<T>): Promise<T> {
    try {
      return await request((await this.#running).calls);
    } catch (error) {
      throw toVaultError(error);
    }
  }

  /** Runs a call that unlocks the vault. */
  async #opening(request: (calls: Running["calls"]) => Promise<void>): Promise<void> {
    const running = this.#running;
    await this.#call(async (calls) => {
      await request(calls);
      await calls.mirror();
    });
    // If the vault was locked in the meantime, a new worker without keys is running.
    if (running === this.#running) this.#isOpen = true;
    if (this.isStorageCleared) this.#notify({ type: "storage" });
    this.#localValues ??= readLocalStorage();
    // Otherwise browsers evict site data when space is low, and Safari does so after seven days without a visit.
    void globalThis.navigator?.storage?.persist?.();
  }

  async #changing<T>(change: VaultChange, request: (calls: Running["calls"]) => Promise<T>): Promise<T> {
    const result = await this.#call(request);
    this.#broadcast(change);
    return result;
  }

  #broadcast(change: VaultChange): void {
    this.#channel.postMessage(change);
    this.#notify(change);
  }

  #notify(change: VaultChange): void {
    for (const listener of this.#listeners) listener(change);
  }

  #setCopy(copy: VaultCopy | undefined): void {
    const wasCleared = this.isStorageCleared;
    this.#copy = copy;
    if (this.isStorageCleared !== wasCleared) this.#notify({ type: "storage" });
  }

  /** Passes the page's copy of the vault to a new worker, and follows that worker's changes from then on. */
  async #handOver(running: Running): Promise<Running> {
    this.#copySource = running;
    await running.calls.watchCopy((copy) => {
      if (this.#copySource === running) this.#setCopy(copy);
    });
    if (this.#copy !== undefined) await running.calls.adopt(this.#copy);
    return running;
  }

  /** Discards the copy if it is of the vault `erased`, and ignores the worker's later writes, which would revive it. */
  #discardCopy(erased: VaultIdentity): void {
    if (this.#copy === undefined || !isSameVault(identityOf(this.#copy.records), erased)) return;
    this.#copySource = undefined;
    this.#setCopy(undefined);
  }

  /** Replaces the worker. If this tab has the only copy of a vault, the new worker takes it over unless it was `erased`. */
  async #restartWorker(erased?: VaultIdentity): Promise<void> {
    if (!this.#isOpen && erased === undefined) return;
    this.#isOpen = false;
    const before = this.#running;
    // Let queued writes reach the page's copy, but do not let a busy worker prevent locking.
    const flushed = before
      .then(({ calls }) => withinLimit(calls.isCleared()))
      // A worker that failed to start has no writes to wait for.
      .catch(() => {})
      .then(() => erased && this.#discardCopy(erased));
    this.#running = Promise.all([run(this.#start), flushed]).then(([running]) => this.#handOver(running));
    // The next caller receives the startup error.
    this.#running.catch(() => {});
    this.#notify({ type: "locked" });
    const { worker, link, wallets, ended } = await before;
    await Promise.all([flushed, closeAll(wallets)]);
    const locked = new VaultError("Locked", "the wallet is locked");
    link.close(locked);
    ended.reject(locked);
    worker.terminate();
  }
}

async function closeAll(wallets: Running["wallets"]): Promise<void> {
  await withinLimit(Promise.allSettled(wallets.map(({ wallet }) => wallet.close())));
}

/** Returns the result of `work`, or undefined if it fails or takes longer than `CLOSING_LIMIT_MS`. */
function withinLimit<T>(work: Promise<T>): Promise<T | undefined> {
  const limit = new Promise<undefined>((resolve) => setTimeout(() => resolve(undefined), CLOSING_LIMIT_MS));
  return Promise.race([work.catch(() => undefined), limit]);
}

async function run(start: () => Promise<VaultWorker>): Promise<Running> {
  let worker: VaultWorker;
  try {
    worker = await start();
  } catch (error) {
    throw notStarted(reasonOf(error));
  }
  const { port1, port2 } = new MessageChannel();
  const link = new Link(port1);
  worker.addEventListener("error", ({ message }) =>
    link.close(notStarted(message || "blocked by the browser")),
  );
  worker.postMessage(VAULT_REQUEST, [port2]);
  const ended = Promise.withResolvers<never>();
  // Avoid an unhandled rejection if no caller is waiting.
  ended.promise.catch(() => {});
  return { worker, link, calls: (await link.begin()) as Running["calls"], wallets: [], ended };
}

function notStarted(reason: string): VaultError {
  return new VaultError(
    "WorkerUnavailable",
    `the wallet's key storage worker failed to start (${reason}): reload the page`,
  );
}

function isVaultError(error: unknown): boolean {
  return error instanceof CodedError && error.name === "VaultError";
}

/** Converts an error back to a `VaultError`, since errors lose their class when sent from the worker. */
function toVaultError(error: unknown): unknown {
  if (!(error instanceof CodedError) || error instanceof VaultError) return error;
  const { message, data, retryable, cause } = error;
  const code = isVaultError(error) ? (error.code as VaultErrorCode) : STORE_CODES.get(error.code);
  return code === undefined ? error : new VaultError(code, message, { data, retryable, cause });
}
