import { cpSync, mkdtempDisposableSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { AccountKey } from "@mobilecoin-ts/account";
import { systemClock, wallClock } from "@mobilecoin-ts/runtime";
import { MemoryLedger } from "@mobilecoin-ts/sdk/testing";
import { invoiceJson } from "../api/shared/feed-items.ts";
import type { SyncStatus, WalletEngine } from "../model/engine.ts";
import type { SignatureSource } from "../model/ledger-reads.ts";
import { backUpWalletService, restoreWalletService } from "../operations/backup/maintenance.ts";
import { openDirectory } from "../operations/startup/open-directory.ts";
import { type ServedEngine, serveEngine } from "../operations/startup/serve-engine.ts";
import { createLocalBareSigner, synced } from "./test-engine.ts";

export const SHOP = AccountKey.fromRootEntropy(new Uint8Array(32).fill(9));

/** The expiry of test invoices, in Unix seconds. */
export const EXPIRY = 1_800_000_000;

export const API_KEY = "the shop's key";
const CHECKOUT = { port: 0, shopName: "Tea & <Cake>", walletUrl: "https://wallet.invalid/app/" };

/** A wallet service on SQLite and an in-memory ledger, with one account and a clock that the test sets. */
export class TestShop implements AsyncDisposable {
  readonly ledger = new MemoryLedger();
  /** The time of the service and of new blocks, in Unix seconds. */
  now = EXPIRY - 900;
  /** The watcher database that the next start uses. */
  watcher: SignatureSource = { signatures: () => [] };
  /** The milliseconds by which the engine's monotonic clock is ahead, so that a test can skip a wait. */
  skippedMs = 0;
  accountId = "";
  engine!: WalletEngine;
  served!: ServedEngine;
  readonly #directory = mkdtempDisposableSync(join(tmpdir(), "shop-"));
  #store = this.#createPath();
  #parts = new AsyncDisposableStack();

  static async open(): Promise<TestShop> {
    const shop = new TestShop();
    shop.ledger.readTime = () => BigInt(shop.now);
    shop.ledger.fund(AccountKey.random().defaultSubaddress, [1n]);
    await shop.#start();
    shop.accountId = (await shop.engine.importAccount({ accountKey: SHOP })).id;
    return shop;
  }

  /** Calls a route. Uses POST if there is a body. */
  async call(path: string, body?: object, apiKey = API_KEY) {
    const response = await fetch(this.served.url + path, {
      headers: { "x-api-key": apiKey, "content-type": "application/json" },
      ...(body && { method: "POST", body: JSON.stringify(body) }),
    });
    return { status: response.status, body: await response.json() };
  }

  terms(key: string) {
    return {
      account_id: this.accountId,
      idempotency_key: key,
      amount: { value: "100", token_id: "0" },
      expires_at: String(EXPIRY),
      reference: "Order 7",
    };
  }

  async create(key: string, changes: object = {}) {
    return invoiceJson.parse((await this.call("/invoices", { ...this.terms(key), ...changes })).body.invoice);
  }

  async get(id: string) {
    return invoiceJson.parse((await this.call(`/invoices?id=${id}`)).body.invoice);
  }

  /** Pays an invoice without a request id, and resolves when the service has listed the deposits. */
  async pay(invoice: { subaddress_index: string }, values: readonly bigint[], tokenId = 0n): Promise<void> {
    if (values.length === 0) return;
    this.ledger.fund(SHOP.subaddress(BigInt(invoice.subaddress_index)), values, tokenId);
    await synced(this.engine, this.ledger);
  }

  /** Removes the account, and imports it again from a block. */
  async importFrom(firstBlockIndex: bigint): Promise<void> {
    await this.engine.removeAccount(this.accountId);
    await this.engine.importAccount({ accountKey: SHOP }, { firstBlockIndex });
    await synced(this.engine, this.ledger);
  }

  async backUp(): Promise<string> {
    const file = this.#createPath();
    await backUpWalletService(this.#store, file);
    return file;
  }

  async restart(): Promise<void> {
    await this.#parts.disposeAsync();
    await this.#start();
  }

  /** Copies the store's directory, without marking the copy as restored. */
  async copyStore(): Promise<string> {
    const copy = this.#createPath();
    await this.#parts.disposeAsync();
    cpSync(this.#store, copy, { recursive: true });
    await this.#start();
    return copy;
  }

  /** Restarts the service on another store, and returns the previous one. */
  async switchStore(store: string): Promise<string> {
    const previous = this.#store;
    this.#store = store;
    await this.restart();
    return previous;
  }

  async restore(file: string): Promise<void> {
    await this.#parts.disposeAsync();
    this.#store = this.#createPath();
    await restoreWalletService(file, this.#store);
    await this.#start();
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.#parts.disposeAsync();
    this.#directory.remove();
  }

  #createPath(): string {
    return join(this.#directory.path, crypto.randomUUID());
  }

  async #start(): Promise<void> {
    this.#parts = new AsyncDisposableStack();
    const options = { passphrase: "correct horse", network: this.ledger, pollInterval: 5, scryptCostLog2: 4 };
    const engineClock = { ...systemClock, now: () => systemClock.now() + this.skippedMs };
    this.engine = await openDirectory(
      this.#store,
      { ...options, watcher: this.watcher, clock: engineClock, signerFor: createLocalBareSigner },
      this.#parts,
    );
    // The test clock stands still, so the wait for the network's next response must take no time.
    const { engine } = this;
    const syncStatus = () => {
      const status: SyncStatus = Reflect.get(Object.getPrototypeOf(engine), "syncStatus", engine);
      return status.isSynced ? { ...status, depositAgeMs: 0 } : status;
    };
    Object.defineProperty(engine, "syncStatus", { get: syncStatus, configurable: true });
    const clock = {
      now: () => this.now * 1000,
      sleep: (ms: number, signal?: AbortSignal) => wallClock.sleep(Math.min(ms, 20), signal),
    };
    this.served = this.#parts.use(
      await serveEngine(this.engine, { port: 0, checkout: CHECKOUT, apiKey: API_KEY, clock }),
    );
  }
}
