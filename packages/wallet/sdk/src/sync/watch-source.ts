import { Code, ConnectError } from "@connectrpc/connect";
import { hexToBytes } from "@mobilecoin-ts/crypto";
import type { BlockOutputs, LedgerClient } from "@mobilecoin-ts/fog/client";
import type { BlockCount } from "@mobilecoin-ts/transaction";
import { fogUnavailable } from "../network/call-failure.ts";
import type { AccountSource, ServiceHeights, SyncOptions } from "./account-source.ts";
import type { Spending } from "./key-image-log.ts";
import type { WalletState } from "./wallet-state.ts";

/** Key images that servers look up at once. */
const MAX_KEY_IMAGES = 2000;
const MAX_BLOCKS = 100n;
/** What Fog says where it knows no time. */
const NO_TIME = 0xffff_ffff_ffff_ffffn;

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
      const blockCount = this.#blockCount;
      for (let count = MAX_BLOCKS; this.outputs.blockCount < blockCount; ) {
        const blocks = await this.#read(count, signal);
        if (blocks === undefined) {
          count = count / 2n || 1n;
          continue;
        }
        // Another server may not have them yet.
        if (blocks.length === 0) return;
        for (const block of blocks) if (block.index < blockCount) this.#apply(block, spent);
        onProgress?.({ blocks: this.outputs.blockCount, of: blockCount });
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

  /** The next blocks, as far as the server has them; undefined where there are too many for one answer. */
  async #read(count: bigint, signal: AbortSignal | undefined): Promise<readonly BlockOutputs[] | undefined> {
    const startBlock = this.outputs.blockCount;
    const endBlock = startBlock + count;
    try {
      const blocks = await this.#ledger.blocks([{ startBlock, endBlock }], { signal });
      const inOrder = blocks.toSorted((a, b) => (a.index < b.index ? -1 : 1));
      const gap = inOrder.findIndex(({ index }, i) => index !== startBlock + BigInt(i));
      return gap < 0 ? inOrder : inOrder.slice(0, gap);
    } catch (error) {
      const isTooMuch = error instanceof ConnectError && error.code === Code.ResourceExhausted;
      if (isTooMuch && count > 1n) return undefined;
      throw error;
    }
  }

  #apply(
    { index, firstTxOutIndex, outputs, timestamp }: BlockOutputs,
    spent: ReadonlyMap<string, Spending>,
  ): void {
    const keyImages = [...spent].flatMap(([keyImage, { spentIn }]) =>
      spentIn === index ? [hexToBytes(keyImage)] : [],
    );
    const signedAt = timestamp === NO_TIME || timestamp === 0n ? undefined : timestamp;
    this.outputs.apply({ index, firstTxOutIndex, outputs, keyImages, signedAt });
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
