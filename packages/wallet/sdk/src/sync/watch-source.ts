import { hexToBytes } from "@mobilecoin-ts/crypto";
import type { LedgerClient } from "@mobilecoin-ts/fog/client";
import type { BlockCount } from "@mobilecoin-ts/transaction";
import { fogUnavailable } from "../network/call-failure.ts";
import type { AccountSource, ServiceHeights, SyncOptions } from "./account-source.ts";
import { fogBlocks } from "./fog-blocks.ts";
import type { Spending } from "./key-image-log.ts";
import { type BlockOutputs, readFogBlock } from "./read-block.ts";
import type { WalletState } from "./wallet-state.ts";

/** Key images that servers look up at once. */
const MAX_KEY_IMAGES = 2000;

/**
 * Watches an account by its view keys on a network with Fog. Fog finds nothing for those, for it files outputs under keys from which the
 * spend key would follow: so this reads the outputs of all blocks from Fog ledger, which learns nothing of the account by that, and asks
 * its enclave what is spent.
 */
export class WatchSource implements AccountSource {
  readonly outputs: WalletState;
  readonly pollInterval = 500;
  readonly #ledger: Pick<LedgerClient, "blocks" | "checkKeyImages">;
  #blockCount: BlockCount = 0n;

  constructor(ledger: Pick<LedgerClient, "blocks" | "checkKeyImages">, outputs: WalletState) {
    this.#ledger = ledger;
    this.outputs = outputs;
  }

  get heights(): ServiceHeights {
    return { ledger: this.#blockCount, known: this.#blockCount };
  }

  async sync({ signal, onProgress }: SyncOptions): Promise<void> {
    try {
      const spent = await this.#askSpent(signal);
      const of = this.#blockCount;
      for await (const blocks of fogBlocks(this.#ledger, this.outputs.blockCount, of, signal)) {
        for (const block of blocks) {
          const keyImages = [...spent].flatMap(([keyImage, { spentIn }]) =>
            spentIn === block.index ? [hexToBytes(keyImage)] : [],
          );
          this.outputs.apply({ ...block, keyImages });
        }
        onProgress?.({ blocks: this.outputs.blockCount, of });
      }
    } catch (error) {
      signal?.throwIfAborted();
      throw fogUnavailable(error);
    }
  }

  async learnSpent(): Promise<void> {
    try {
      await this.#askSpent(undefined);
    } catch (error) {
      throw fogUnavailable(error);
    }
  }

  /** Asks what is spent of the outputs whose key images are known; gives what blocks spend that were not read yet. */
  async #askSpent(signal: AbortSignal | undefined): Promise<ReadonlyMap<string, Spending>> {
    const keyImages = this.outputs.unspent().map(({ keyImage }) => keyImage);
    const later = new Map<string, Spending>();
    for (let start = 0; start === 0 || start < keyImages.length; start += MAX_KEY_IMAGES) {
      const some = keyImages.slice(start, start + MAX_KEY_IMAGES);
      const { blockCount, spendings } = await this.#ledger.checkKeyImages(some, { signal });
      this.#blockCount = blockCount;
      for (const [keyImage, spending] of spendings) {
        if (spending === undefined) continue;
        const spent = { spentIn: spending.blockIndex, spentAt: spending.time };
        if (spent.spentIn < this.outputs.blockCount) this.outputs.noteSpent(hexToBytes(keyImage), spent);
        else later.set(keyImage, spent);
      }
    }
    return later;
  }

  readBlock(index: bigint): Promise<BlockOutputs> {
    return readFogBlock(this.#ledger, index);
  }

  lookAt(subaddresses: Parameters<AccountSource["lookAt"]>[0]): void {
    this.outputs.lookAt(subaddresses);
  }

  store(): Uint8Array {
    return this.outputs.store();
  }

  storedPieces(): ReturnType<WalletState["storedPieces"]> {
    return this.outputs.storedPieces();
  }
}
