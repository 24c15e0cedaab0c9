import { AccountKey } from "@mobilecoin-ts/account";
import { systemRandom } from "@mobilecoin-ts/curve";
import { sleep, TaskQueue } from "@mobilecoin-ts/runtime";
import type { AccountSource } from "@mobilecoin-ts/sdk";
import type { NetworkAccess } from "../client/network-access.ts";
import { DEVNET_CHAIN_ID } from "../plan/network-file.ts";
import type { DevnetFog } from "./devnet-fog.ts";
import { fogAccessOf, fogUrisOf, openFog, readFogTrust } from "./fog-access.ts";
import type { ServiceUrls } from "./service-urls.ts";

/** The polling interval, in milliseconds. */
const POLL_INTERVAL_MS = 20;

type FogState = Pick<DevnetFog, "info" | "holdsBlocksBack" | "credentials">;

interface UntilOptions {
  readonly signal?: AbortSignal;
  /** Called with the number of blocks that wallets can see so far. */
  readonly onSeen?: (blockCount: bigint) => void;
}

/** Determines which blocks are visible to Fog wallets by querying Fog the same way a wallet does. */
export class SeenBlocks implements AsyncDisposable {
  readonly #fog: FogState;
  readonly #source: AccountSource;
  readonly #syncs = new TaskQueue();
  readonly #close: () => Promise<void>;

  private constructor(fog: FogState, source: AccountSource, close: () => Promise<void>) {
    this.#fog = fog;
    this.#source = source;
    this.#close = close;
  }

  static async open(services: ServiceUrls, ledger: NetworkAccess, dataDir: string, fog: FogState) {
    const connection = openFog(
      fogUrisOf(services),
      await readFogTrust(dataDir),
      DEVNET_CHAIN_ID,
      fog.credentials,
    );
    const account = AccountKey.random(systemRandom, fog.info);
    const source = fogAccessOf(connection, ledger).openAccount({
      account,
      subaddresses: [],
      gapLimit: undefined,
      stored: undefined,
    });
    return new SeenBlocks(fog, source, async () => connection[Symbol.asyncDispose]());
  }

  /**
   * Waits until wallets can see a block. Returns immediately if an injected fault is hiding blocks.
   *
   * @throws Any error from a wallet's `sync`, or the signal's abort reason.
   */
  async until(blockIndex: bigint, { onSeen, ...options }: UntilOptions = {}): Promise<void> {
    while (!this.#fog.holdsBlocksBack) {
      await this.#syncs.run(() => this.#source.sync(options));
      const { blockCount } = this.#source.outputs;
      onSeen?.(blockCount);
      if (blockCount > blockIndex) return;
      await sleep(POLL_INTERVAL_MS, options.signal);
    }
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.#close();
  }
}
