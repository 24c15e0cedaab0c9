import { bytesToHex } from "@mobilecoin-ts/crypto";
import type { MemoryLedger } from "@mobilecoin-ts/sdk/testing";
import type { LedgerEntry } from "../../../testkit/bookkeeper/read-ledger.ts";

/** A ledger that also records which outputs and key images of a block belong to the same transaction. */
export class Ledger {
  readonly chain: MemoryLedger;
  /** The transactions of each block. */
  readonly entries: (readonly LedgerEntry[])[] = [];
  readonly #spentIn = new Map<string, bigint>();
  readonly #txOutIndices = new Map<string, bigint>();
  /** The number of outputs, by block count. */
  readonly #txOutCounts = [0n];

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
    this.#txOutCounts.push(BigInt(this.#txOutIndices.size));
  }

  /** Adds a block with the key images of strangers' outputs. The bookkeeper sees it as empty. */
  addForeignSpends(keyImages: readonly Uint8Array[]): void {
    this.chain.append([], keyImages);
    this.entries.push([]);
    this.#txOutCounts.push(BigInt(this.#txOutIndices.size));
  }

  countOutputs(blockCount: bigint): bigint {
    return this.#txOutCounts[Number(blockCount)]!;
  }

  blockOfKeyImage(keyImage: Uint8Array): bigint | undefined {
    return this.#spentIn.get(bytesToHex(keyImage));
  }

  indexOfOutput(publicKey: Uint8Array): bigint | undefined {
    return this.#txOutIndices.get(bytesToHex(publicKey));
  }
}
