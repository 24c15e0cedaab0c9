import { bytesToHex, releaseBytes } from "@mobilecoin-ts/crypto";
import type { BlockContents } from "@mobilecoin-ts/ledger";
import type { BlockIndex } from "@mobilecoin-ts/transaction";
import type { WellFormedTxContext } from "../enclave-api/index.ts";

/**
 * The maximum total size of the settled transactions that are retained. Transactions settled by the newest blocks are
 * retained even if they exceed this limit.
 */
const MAX_SETTLED_BYTES = 8 * 1024 * 1024;

/**
 * The number of recent blocks whose transactions are retained, because a peer that is one block behind needs all of
 * them.
 */
const NEWEST_BLOCKS = 2;

/** The maximum number of transactions whose context is remembered after their bytes are evicted. */
const MAX_REMEMBERED_TXS = 5_000;

/** A well-formed transaction, encrypted by the enclave. */
export interface HeldTx {
  readonly wellFormedEncryptedTx: Uint8Array;
  readonly context: WellFormedTxContext;
}

/** The context that is remembered for a transaction after its bytes are evicted. */
export type RememberedTx = Omit<WellFormedTxContext, "highestIndices">;

interface SettledTx extends HeldTx {
  /** The value of the cache's block counter when the transaction was settled. */
  readonly after: number;
}

/**
 * A cache of well-formed transactions, keyed by hash (hex). A transaction is *settled* once no future block can include
 * it. A settled transaction's bytes are retained briefly for peers that are slightly behind. Its context is remembered
 * for longer, so that the transaction is not validated again if it is resent. Eviction frees a settled transaction's bytes,
 * so a caller must not hold them across an `await`.
 */
export class TxCache {
  readonly #waiting = new Map<string, HeldTx>();
  /** The settled transactions. This map and `#remembered` are ordered oldest first. */
  readonly #settled = new Map<string, SettledTx>();
  readonly #remembered = new Map<string, RememberedTx>();
  #waitingBytes = 0;
  #settledBytes = 0;
  #blocks = 0;

  /** The number of transactions whose bytes are cached. */
  get size(): number {
    return this.#waiting.size + this.#settled.size;
  }

  /** The number of transactions that can still be included in a block. */
  get waiting(): number {
    return this.#waiting.size;
  }

  /** The total size of the transactions that can still be included in a block. */
  get waitingBytes(): number {
    return this.#waitingBytes;
  }

  held(key: string): HeldTx | undefined {
    return this.#waiting.get(key) ?? this.#settled.get(key);
  }

  /** Returns a transaction's context, even if its bytes have been evicted. */
  contextOf(key: string): RememberedTx | undefined {
    return this.held(key)?.context ?? this.#remembered.get(key);
  }

  add(key: string, tx: HeldTx): void {
    this.#waiting.set(key, tx);
    this.#waitingBytes += tx.wellFormedEncryptedTx.length;
  }

  /** Remembers the context of a transaction that no block can include. */
  remember(key: string, { highestIndices, ...context }: WellFormedTxContext): void {
    this.#remembered.set(key, context);
    for (const oldest of this.#remembered.keys()) {
      if (this.#remembered.size <= MAX_REMEMBERED_TXS) break;
      this.#remembered.delete(oldest);
    }
  }

  /** Returns whether `length` more bytes fit, after evicting settled transactions as needed. */
  makeRoom(length: number, maxBytes: number): boolean {
    this.#dropSettled(() => this.#waitingBytes + this.#settledBytes + length > maxBytes);
    return this.#waitingBytes + this.#settledBytes + length <= maxBytes;
  }

  /**
   * Settles a new block's transactions, and any other transactions that share a key image or output public key with the
   * block.
   */
  settle({ keyImages, outputs }: Pick<BlockContents, "keyImages" | "outputs">): void {
    const taken = new Set([...keyImages, ...outputs.map(({ publicKey }) => publicKey)].map(bytesToHex));
    const isTaken = (bytes: Uint8Array): boolean => taken.has(bytesToHex(bytes));
    this.settleIf((context) => context.keyImages.some(isTaken) || context.outputPublicKeys.some(isTaken));
  }

  /** Settles the transactions that one or more new blocks have ruled out. */
  settleIf(isSettled: (context: RememberedTx) => boolean): void {
    this.#blocks++;
    for (const [key, tx] of this.#waiting) {
      if (!isSettled(tx.context)) continue;
      this.#forgetWaiting(key, tx);
      this.#settled.set(key, { ...tx, after: this.#blocks });
      this.#settledBytes += tx.wellFormedEncryptedTx.length;
    }
    const newest = this.#blocks - NEWEST_BLOCKS;
    this.#dropSettled(({ after }) => this.#settledBytes > MAX_SETTLED_BYTES && after <= newest);
  }

  /** Removes all transactions whose tombstone block is at or below `blockIndex`. */
  removeExpired(blockIndex: BlockIndex): void {
    const isExpired = ({ tombstoneBlock }: RememberedTx): boolean => tombstoneBlock <= blockIndex;
    for (const [key, tx] of this.#waiting) if (isExpired(tx.context)) this.#forgetWaiting(key, tx);
    for (const [key, tx] of this.#settled) if (isExpired(tx.context)) this.#forgetSettled(key, tx);
    for (const [key, context] of this.#remembered) if (isExpired(context)) this.#remembered.delete(key);
  }

  /** Evicts the bytes of settled transactions, oldest first, while the predicate is true. */
  #dropSettled(shouldEvict: (oldest: SettledTx) => boolean): void {
    for (const [key, tx] of this.#settled) {
      if (!shouldEvict(tx)) break;
      this.#forgetSettled(key, tx);
      this.remember(key, tx.context);
    }
  }

  #forgetWaiting(key: string, { wellFormedEncryptedTx }: HeldTx): void {
    this.#waiting.delete(key);
    this.#waitingBytes -= wellFormedEncryptedTx.length;
  }

  #forgetSettled(key: string, { wellFormedEncryptedTx }: HeldTx): void {
    this.#settled.delete(key);
    this.#settledBytes -= wellFormedEncryptedTx.length;
    releaseBytes(wellFormedEncryptedTx);
  }
}
