import { mkdtempDisposableSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { AccountKey } from "@mobilecoin-ts/account";
import { createServiceClient, type ServiceClient } from "@mobilecoin-ts/client/service";
import {
  backUpWalletService,
  restoreWalletService,
  startWalletService,
  type WalletService,
  type WalletServiceOptions,
} from "@mobilecoin-ts/wallet-service";
import { expect, vi } from "vitest";
import { MemoryFogNetwork } from "../../../packages/wallet/sdk/src/testing/memory-fog-network.ts";

export const PATIENTLY = { interval: 10, timeout: 120_000 };

/** The number of subaddresses that an account can track over Fog. */
const FOG_LIMIT = 10_000n;
const API_KEY = "the shop's admin key";

type Options = Pick<WalletServiceOptions, "database" | "invoiceMoves">;

/** A shop's wallet service on a network with Fog in memory. The date advances only when the test skips time. */
export class FogShop implements AsyncDisposable {
  readonly network: MemoryFogNetwork;
  accountId = "";
  service!: WalletService;
  api!: ServiceClient;
  readonly #options: Options;
  readonly #directory = mkdtempDisposableSync(join(tmpdir(), "fog-shop-"));
  #folder = this.#createPath();

  private constructor(network: MemoryFogNetwork, options: Options) {
    this.network = network;
    this.#options = options;
  }

  static async open(options: Options): Promise<FogShop> {
    vi.setSystemTime(vi.getRealSystemTime());
    const shop = new FogShop(await MemoryFogNetwork.create(), options);
    shop.network.readTime = () => BigInt(shop.now);
    shop.network.fund(shop.createKey().defaultSubaddress, Array<bigint>(200).fill(1n));
    await shop.#start();
    shop.accountId = (await shop.service.engine.importAccount({ accountKey: shop.createKey() })).id;
    await shop.synced();
    return shop;
  }

  /** The current time, in Unix seconds. */
  get now(): number {
    return Math.floor(Date.now() / 1000);
  }

  createKey(): AccountKey {
    return AccountKey.random(undefined, this.network.reports.fogAt("insecure-fog://localhost"));
  }

  /** Tracks ordinary subaddresses until only `places` remain, which is quicker than creating that many invoices. */
  async fill(places: number): Promise<void> {
    await this.service.engine.account(this.accountId).lookAt({ from: 0n, to: FOG_LIMIT - BigInt(places) });
    await this.synced();
  }

  /** Resolves once the service has listed the deposits of all blocks. */
  async synced(): Promise<void> {
    const { engine } = this.service;
    await engine.networkState();
    await expect.poll(() => engine.syncStatus.isSynced, PATIENTLY).toBe(true);
  }

  async skip(seconds: number): Promise<void> {
    await this.synced();
    vi.setSystemTime(Date.now() + seconds * 1000);
  }

  readStatus() {
    return this.api.accounts.get(this.accountId);
  }

  async backUp(): Promise<string> {
    const file = this.#createPath();
    await backUpWalletService(this.#folder, file);
    return file;
  }

  /** Stops the service, and continues in a new directory with the backup. */
  async restore(file: string): Promise<void> {
    await this.service.close();
    this.#folder = this.#createPath();
    await restoreWalletService(file, this.#folder);
    await this.#start();
    await this.synced();
  }

  /** Replaces the service with a standby on the same store. */
  async failOver(): Promise<void> {
    const previous = this.service;
    await Promise.all([this.#start({ standby: {} }), previous.close()]);
    await this.synced();
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.service.close();
    this.#directory.remove();
    vi.useRealTimers();
  }

  #createPath(): string {
    return join(this.#directory.path, crypto.randomUUID());
  }

  async #start(extra: Pick<WalletServiceOptions, "standby"> = {}): Promise<void> {
    const options = { ...this.#options, ...extra, pollInterval: 10 };
    this.service = await startWalletService({
      ...options,
      folder: this.#folder,
      passphrase: "correct horse",
      scryptCostLog2: 4,
      network: this.network.fog,
      apiKey: API_KEY,
      port: 0,
    });
    this.api = createServiceClient({ url: this.service.url, apiKey: API_KEY, maxRetries: 0 });
  }
}
