import { bytesToHex, equalBytes } from "@mobilecoin-ts/crypto";
import type { BlockIndex } from "@mobilecoin-ts/transaction";
import { missingBlock } from "./call-failure.ts";
import type { LedgerAccess, PaymentAccess, ScannedBlock } from "./ledger-access.ts";

/** Tells of outputs that are not the account's: asks the network where it can be asked, and else reads the blocks. */
export class OutputLookup {
  readonly #network: PaymentAccess | LedgerAccess;
  /** Up to where blocks were read for a key image (in hex), and whether that was the block that spent it. */
  readonly #searches = new Map<string, { readonly next: BlockIndex; readonly isFound: boolean }>();

  constructor(network: PaymentAccess | LedgerAccess) {
    this.#network = network;
  }

  /** As `PaymentAccess.spentIn`. */
  async spentIn(keyImage: Uint8Array, blockCount = 0n): Promise<BlockIndex | undefined> {
    if (this.#network.spentIn !== undefined) return this.#network.spentIn(keyImage, blockCount);
    const key = bytesToHex(keyImage);
    let { next, isFound } = this.#searches.get(key) ?? { next: 0n, isFound: false };
    if (isFound) return next;
    for await (const { index, keyImages } of this.#blocksFrom(next)) {
      isFound = keyImages.some((spent) => equalBytes(spent, keyImage));
      next = isFound ? index : index + 1n;
      if (isFound) break;
    }
    this.#searches.set(key, { next, isFound });
    if (!isFound && next < blockCount) throw missingBlock("NodeUnavailable", next);
    return isFound ? next : undefined;
  }

  /** As `PaymentAccess.txOutIndex`. */
  async txOutIndex(publicKey: Uint8Array): Promise<bigint | undefined> {
    if (this.#network.txOutIndex !== undefined) return this.#network.txOutIndex(publicKey);
    for await (const { firstTxOutIndex, outputs } of this.#blocksFrom(0n)) {
      const position = outputs.findIndex((txOut) => equalBytes(txOut.publicKey, publicKey));
      if (position >= 0) return firstTxOutIndex + BigInt(position);
    }
    return undefined;
  }

  async *#blocksFrom(from: BlockIndex): AsyncGenerator<ScannedBlock> {
    if (!("blocks" in this.#network)) {
      throw new TypeError("a network whose blocks cannot be read has to tell of outputs by itself");
    }
    yield* this.#network.blocks(from, (await this.#network.networkState()).blockCount);
  }
}
