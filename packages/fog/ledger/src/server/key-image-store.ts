import type { BlockRange } from "@mobilecoin-ts/fog";
import type { BlockProvider } from "@mobilecoin-ts/fog-blocks";
import {
  type PartitionOptions,
  type StoreConnection,
  type StoreReply,
  StoreStatus,
} from "@mobilecoin-ts/fog-shards";
import type { Logger, Sleep } from "@mobilecoin-ts/service";
import type { ChainStatus } from "@mobilecoin-ts/service/internal";
import { KeyImageFeed, type KeyImageFeedOptions } from "./key-image-feed.ts";
import type { LedgerEnclave, LedgerServerParts } from "./ledger-server.ts";

/** The tuning options for a key image store. */
export interface StoreSettings extends PartitionOptions {
  /** The number of key images that the store must be able to hold. Defaults to 2^20 (about one million). */
  readonly mapCapacity?: number;
  /** The interval between polls for new blocks, in milliseconds. Defaults to 50. */
  readonly pollIntervalMs?: number;
  /** @internal Replaces the timer between polls, so that an idle server can sleep until the next block. */
  readonly pollSleep?: Sleep;
}

export interface KeyImageStoreOptions
  extends StoreSettings,
    LedgerServerParts,
    Pick<KeyImageFeedOptions, "onTimes"> {
  /** The source of blocks. The caller is responsible for closing both it and the enclave. */
  readonly provider: BlockProvider;
  readonly blocks: BlockRange;
  readonly log: Logger;
  /** Called if the oblivious map breaks. */
  readonly onFatal: (error: unknown) => void;
}

export const DEFAULT_CAPACITY: number = 2 ** 20;

/** Holds the key images for a block range in an enclave, and serves router queries. */
export class KeyImageStore implements StoreConnection, AsyncDisposable {
  /** The enclave calls to use for direct client queries, which must not reach a map that is loading or full. */
  readonly guardedEnclave: LedgerEnclave;
  readonly #options: KeyImageStoreOptions;
  readonly #status: StoreStatus;
  readonly #feed: KeyImageFeed;

  private constructor(options: KeyImageStoreOptions, capacity: number) {
    this.#options = options;
    this.#status = new StoreStatus({ ...options, capacity });
    this.guardedEnclave = this.#status.guard(options.enclave, { rejectIfStopped: true });
    this.#feed = new KeyImageFeed({ ...options, status: this.#status });
  }

  /**
   * Creates a store and starts reading blocks. @throws EnclaveError if there is not enough memory for `mapCapacity` key
   * images.
   */
  static async start(options: KeyImageStoreOptions): Promise<KeyImageStore> {
    const capacity = options.mapCapacity ?? DEFAULT_CAPACITY;
    await options.enclave.openMap({ capacity });
    return new KeyImageStore(options, capacity);
  }

  get chainStatus(): ChainStatus {
    return this.#feed.chainStatus;
  }

  /** The number of entries that the map has received. */
  get entries(): number {
    return this.#status.entries;
  }

  /** Whether the source of blocks is failing or has stopped responding. */
  get isLedgerStalled(): boolean {
    return this.#feed.isLedgerStalled;
  }

  async auth(request: Uint8Array): Promise<Uint8Array> {
    return (await this.#options.enclave.frontendAccept(request)).response;
  }

  async query(messages: Parameters<StoreConnection["query"]>[0]): Promise<StoreReply> {
    const { enclave, responderId, blocks } = this.#options;
    const answer = await this.#status.answerRouter(enclave, messages);
    return { answer, responderId, blocks, blockCount: this.#feed.nextBlock };
  }

  /** Stops reading blocks. */
  close(): Promise<void> {
    this.#status[Symbol.dispose]();
    return this.#feed.close();
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }
}
