import { bytesToHex } from "@mobilecoin-ts/crypto";
import type { MemoryLedger } from "@mobilecoin-ts/sdk/testing";
import type { Amount, TxOut } from "@mobilecoin-ts/transaction";

/** The public parts of a transaction. Payments from outside the exchange have no key images. */
export interface LedgerEntry {
  readonly outputs: readonly TxOut[];
  readonly keyImages: readonly Uint8Array[];
  readonly fee?: Amount;
}

/** A ledger that also records which outputs and key images of a block belong to the same transaction. */
export class Ledger {
  readonly chain: MemoryLedger;
  /** The transactions of each block. */
  readonly entries: (readonly LedgerEntry[])[] = [];
  readonly #spentIn = new Map<string, bigint>();
  readonly #txOutIndices = new Map<string, bigint>();

  constructor(chain: MemoryLedger) {
    this.chain = chain;
  }

  get blockCount(): bigint {
    return BigInt(this.entries.length);
  }

  addBlock(entries: readonly LedgerEntry[]): void {
    const outputs = entries.flatMap((entry) => entry.outputs);
    const keyImages = entries.flatMap((entry) => entry.keyImages);
    const index = this.chain.append(outputs, keyImages);
    this.entries.push(entries);
    for (const keyImage of keyImages) this.#spentIn.set(bytesToHex(keyImage), index);
    for (const { publicKey } of outputs)
      this.#txOutIndices.set(bytesToHex(publicKey), BigInt(this.#txOutIndices.size));
  }

  blockOfKeyImage(keyImage: Uint8Array): bigint | undefined {
    return this.#spentIn.get(bytesToHex(keyImage));
  }

  indexOfOutput(publicKey: Uint8Array): bigint | undefined {
    return this.#txOutIndices.get(bytesToHex(publicKey));
  }
}
