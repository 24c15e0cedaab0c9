import { bytesToHex } from "@mobilecoin-ts/crypto";
import type { BlockRange } from "@mobilecoin-ts/fog-shards";
import type { IngressKeyRecord } from "@mobilecoin-ts/recovery";
import type { BlockCount, BlockIndex } from "@mobilecoin-ts/transaction";

const FOR_EVER = 2n ** 64n - 1n;

/**
 * Returns the range of blocks that must be loaded for a key. These are the blocks in which senders may have used the
 * key (06 section 2.8.1).
 */
function blocksOf(key: IngressKeyRecord): BlockRange {
  const { startBlock, lastScannedBlock, lost, retired, publicKeyExpiry } = key;
  if (lost)
    return { startBlock, endBlock: lastScannedBlock === undefined ? startBlock : lastScannedBlock + 1n };
  return { startBlock, endBlock: retired ? publicKeyExpiry : FOR_EVER };
}

/** Tracks a store's loading progress for each ingress key (06 section 2.16). */
export class KeyProgress {
  readonly #blocks: BlockRange;
  /** The next block to load for each key. */
  readonly #next = new Map<string, bigint>();
  #blockCount = 0n;

  /** @param blocks The store's block range. */
  constructor(blocks: BlockRange) {
    this.#blocks = blocks;
  }

  /** Returns the range that remains to be loaded for a key, or undefined if the store has all of it. */
  missing(key: IngressKeyRecord): BlockRange | undefined {
    let { startBlock, endBlock } = blocksOf(key);
    if (startBlock < this.#blocks.startBlock) startBlock = this.#blocks.startBlock;
    if (endBlock > this.#blocks.endBlock) endBlock = this.#blocks.endBlock;
    const next = this.#next.get(bytesToHex(key.ingressPublicKey)) ?? startBlock;
    return next < endBlock ? { startBlock: next, endBlock } : undefined;
  }

  /** Records that a key's blocks are loaded up to and including `blockIndex`. */
  loaded(key: IngressKeyRecord, blockIndex: BlockIndex): void {
    this.#next.set(bytesToHex(key.ingressPublicKey), blockIndex + 1n);
  }

  /**
   * Returns the height below which the store's blocks are complete, and the key that limits this height, if any.
   *
   * @param keys All ingress keys. Read them after loading the blocks, because senders can use a key only once it is in
   * the database.
   */
  height(keys: readonly IngressKeyRecord[]): {
    readonly blockCount: BlockCount;
    readonly knownBlockCount: BlockCount;
    readonly waitsFor: IngressKeyRecord | undefined;
  } {
    const knownBlockCount = keys.reduce(
      (most, { lastScannedBlock: last }) => (last !== undefined && last >= most ? last + 1n : most),
      0n,
    );
    let complete = knownBlockCount;
    if (complete > this.#blocks.endBlock) complete = this.#blocks.endBlock;
    let waitsFor: IngressKeyRecord | undefined;
    for (const key of keys) {
      const next = this.missing(key)?.startBlock;
      if (next === undefined || next >= complete) continue;
      complete = next;
      waitsFor = key;
    }
    // The height never decreases: completed blocks stay complete even if keys change.
    if (complete > this.#blockCount) this.#blockCount = complete;
    return { blockCount: this.#blockCount, knownBlockCount, waitsFor };
  }
}
