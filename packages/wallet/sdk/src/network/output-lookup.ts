import { bytesToHex, equalBytes } from "@mobilecoin-ts/crypto";
import type { BlockCount, BlockIndex } from "@mobilecoin-ts/transaction";
import { preventProxy } from "../prevent-proxy.ts";
import type { ScannedBlock } from "../scan/scanned-block.ts";
import type { BlockRange } from "./block-range.ts";
import { missingBlock } from "./call-failure.ts";
import type { LedgerAccess, PaymentAccess } from "./ledger-access.ts";

/**
 * Looks up other accounts' outputs. It queries the network if such lookups are supported, and scans the blocks
 * otherwise.
 */
export class OutputLookup {
  readonly #network: PaymentAccess | LedgerAccess;
  /**
   * The progress of each key image search, keyed by hex key image. If `isFound` is true, `next` is the block that spent
   * the key image. Otherwise, it is the next block to read.
   */
  readonly #searches = new Map<string, { readonly next: BlockIndex; readonly isFound: boolean }>();

  constructor(network: PaymentAccess | LedgerAccess) {
    preventProxy(this, "OutputLookup");
    this.#network = network;
  }

  /** Returns the index of the block that spent a key image. See `PaymentAccess.spentIn`. */
  async spentIn(
    keyImage: Uint8Array,
    blockCount?: BlockCount,
    /** @internal */ range?: BlockRange,
  ): Promise<BlockIndex | undefined> {
    if (this.#network.spentIn !== undefined) return this.#network.spentIn(keyImage, blockCount, range);
    const key = bytesToHex(keyImage);
    let { next, isFound } = this.#searches.get(key) ?? { next: 0n, isFound: false };
    if (isFound) return next;
    for await (const { index, keyImages } of this.#blocksFrom(next)) {
      isFound = keyImages.some((spent) => equalBytes(spent, keyImage));
      next = isFound ? index : index + 1n;
      if (isFound) break;
    }
    this.#searches.set(key, { next, isFound });
    if (!isFound && next < (blockCount ?? 0n)) throw missingBlock("NodeUnavailable", next);
    return isFound ? next : undefined;
  }

  /** Returns the global index of an output. See `PaymentAccess.txOutIndex`. */
  async txOutIndex(publicKey: Uint8Array, blockCount?: BlockCount): Promise<bigint | undefined> {
    if (this.#network.txOutIndex !== undefined) return this.#network.txOutIndex(publicKey, blockCount);
    for await (const { firstTxOutIndex, outputs } of this.#blocksFrom(0n)) {
      const position = outputs.findIndex((txOut) => equalBytes(txOut.publicKey, publicKey));
      if (position >= 0) return firstTxOutIndex + BigInt(position);
    }
    return undefined;
  }

  async *#blocksFrom(from: BlockIndex): AsyncGenerator<ScannedBlock> {
    if (!("blocks" in this.#network)) {
      throw new TypeError("a network without a blocks method must implement spentIn and txOutIndex");
    }
    yield* this.#network.blocks(from, (await this.#network.networkState()).blockCount);
  }
}
