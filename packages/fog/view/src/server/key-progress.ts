import { bytesToHex } from "@mobilecoin-ts/crypto";
import type { BlockRange } from "@mobilecoin-ts/fog-shards";
import type { IngestableRange, IngressKeyRecord } from "@mobilecoin-ts/recovery";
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

/** The last block that a store has loaded from one ingest invocation. */
interface Checkpoint {
  readonly invocation: bigint;
  readonly blockIndex: BlockIndex;
}

/** Tracks a store's loading progress for each ingress key (06 section 2.16). */
export class KeyProgress {
  readonly #blocks: BlockRange;
  /** The checkpoints of each key, in block order. Loading continues after the last one. */
  readonly #checkpoints = new Map<string, Checkpoint[]>();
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
    const last = this.#checkpoints.get(bytesToHex(key.ingressPublicKey))?.at(-1);
    const next = last === undefined || last.blockIndex < startBlock ? startBlock : last.blockIndex + 1n;
    return next < endBlock ? { startBlock: next, endBlock } : undefined;
  }

  /** Records that a key's blocks are loaded up to and including `blockIndex`, which `invocation` scanned. */
  loaded(key: IngressKeyRecord, blockIndex: BlockIndex, invocation: bigint): void {
    const name = bytesToHex(key.ingressPublicKey);
    const checkpoints = this.#checkpoints.get(name) ?? [];
    if (checkpoints.at(-1)?.invocation === invocation) checkpoints.pop();
    this.#checkpoints.set(name, [...checkpoints, { invocation, blockIndex }]);
  }

  /** Returns whether the store has loaded a block beyond the last one that the database has for its key. */
  isAheadOf(keys: readonly IngressKeyRecord[]): boolean {
    const scanned = new Map(keys.map((key) => [bytesToHex(key.ingressPublicKey), key.lastScannedBlock]));
    return [...this.#checkpoints].some(
      ([name, checkpoints]) => (checkpoints.at(-1)?.blockIndex ?? -1n) > (scanned.get(name) ?? -1n),
    );
  }

  /**
   * Forgets the blocks that the database has lost in a restore or failover, and lowers the height accordingly. Ingest
   * scans them again under other search keys, so they must be loaded again. Returns whether there were any.
   */
  discardLost(invocations: readonly IngestableRange[]): boolean {
    const stored = new Map(invocations.map((range) => [range.invocation, range.lastIngestedBlock ?? -1n]));
    let hasLost = false;
    for (const checkpoints of this.#checkpoints.values()) {
      const first = checkpoints.findIndex(
        (loaded) => (stored.get(loaded.invocation) ?? -1n) < loaded.blockIndex,
      );
      if (first < 0) continue;
      const { invocation } = checkpoints.splice(first)[0]!;
      const blockIndex = stored.get(invocation) ?? -1n;
      if (blockIndex >= 0n) checkpoints.push({ invocation, blockIndex });
      // The next call to `height` raises it to the first block that is missing.
      this.#blockCount = 0n;
      hasLost = true;
    }
    return hasLost;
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
    // Completed blocks stay complete even if keys change.
    if (complete > this.#blockCount) this.#blockCount = complete;
    return { blockCount: this.#blockCount, knownBlockCount, waitsFor };
  }
}
