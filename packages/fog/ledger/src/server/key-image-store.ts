import type { BlockRange } from "@mobilecoin-ts/fog";
import type { BlockProvider } from "@mobilecoin-ts/fog-blocks";
import { answerOf, type StoreConnection, type StoreReply } from "@mobilecoin-ts/fog-shards";
import type { Logger } from "@mobilecoin-ts/service";
import { KeyImageFeed } from "./key-image-feed.ts";
import type { LedgerServerParts } from "./ledger-server.ts";

/** The tuning options for a key image store. */
export interface StoreSettings {
  /** The number of key images that the store must be able to hold. Defaults to 2^20 (about one million). */
  readonly mapCapacity?: number;
  /** The interval between polls for new blocks, in milliseconds. Defaults to 250. */
  readonly pollIntervalMs?: number;
}

export interface KeyImageStoreOptions extends StoreSettings, LedgerServerParts {
  /** The source of blocks. The caller is responsible for closing both it and the enclave. */
  readonly provider: BlockProvider;
  readonly blocks: BlockRange;
  readonly log: Logger;
}

const DEFAULT_CAPACITY = 2 ** 20;

/** Holds the key images for a block range in an enclave, and serves router queries. */
export class KeyImageStore implements StoreConnection, AsyncDisposable {
  readonly #options: KeyImageStoreOptions;
  readonly #feed: KeyImageFeed;

  private constructor(options: KeyImageStoreOptions) {
    this.#options = options;
    this.#feed = new KeyImageFeed(options);
  }

  /**
   * Creates a store and starts reading blocks. @throws EnclaveError if there is not enough memory for `mapCapacity` key
   * images.
   */
  static async start(options: KeyImageStoreOptions): Promise<KeyImageStore> {
    await options.enclave.openMap({ capacity: options.mapCapacity ?? DEFAULT_CAPACITY });
    return new KeyImageStore(options);
  }

  /** Returns whether the store has loaded nearly all available blocks in its range. */
  isReady(): boolean {
    return this.#feed.isReady;
  }

  async auth(request: Uint8Array): Promise<Uint8Array> {
    return (await this.#options.enclave.frontendAccept(request)).response;
  }

  async query(messages: Parameters<StoreConnection["query"]>[0]): Promise<StoreReply> {
    const { enclave, responderId, log } = this.#options;
    const answer = await answerOf(enclave, messages, (error) =>
      log.error({ err: error }, "failed to process a query"),
    );
    return { answer, responderId };
  }

  /** Stops reading blocks. */
  close(): Promise<void> {
    return this.#feed.close();
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }
}
