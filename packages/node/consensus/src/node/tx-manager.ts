import { bytesToHex } from "@mobilecoin-ts/crypto";
import type { BlockContents } from "@mobilecoin-ts/ledger";
import type { LedgerStore } from "@mobilecoin-ts/ledger-store";
import {
  type BlockIndex,
  MAX_INPUTS,
  nextBlockIndex,
  RING_SIZE,
  type TxOutMembershipProof,
  tombstoneBreach,
} from "@mobilecoin-ts/transaction";
import type { ProvenEncryptedTx, Refusal, TxContext } from "../enclave-api/index.ts";
import type { ProposeTxResult } from "../propose-tx-result.ts";
import { AdaptiveBatcher, type BatcherOptions } from "./adaptive-batcher.ts";
import type { ConsensusEnclave } from "./consensus-enclave.ts";
import { NodeError } from "./error.ts";
import type { NodeMetrics } from "./node-metrics.ts";
import { type HeldTx, type RememberedTx, TxCache } from "./tx-cache.ts";

/**
 * The batching options for well-formedness checks. In batches of eight or more, each transaction costs a quarter less.
 */
const WELL_FORMED_BATCH: BatcherOptions = {
  most: 64,
  enough: 8,
  patience: 0.25,
  maxWaitMs: 200,
};

/** The maximum number of cached transactions waiting for a block. New ones are rejected beyond this limit. */
const MAX_WAITING_TXS = 20_000;

/**
 * The maximum total size of the transactions that are cached or being validated. Most transactions are tens of
 * kilobytes, but a single transaction can be far larger.
 */
const MAX_BYTES = 2 ** 30;

/**
 * The share of both limits that is available to transactions from clients and broadcasts. The rest is reserved for the
 * transactions that consensus messages mention. Without them, a node with a full cache could never complete the block
 * that frees it.
 */
const UNMENTIONED_SHARE = 0.5;

/** Upper bounds on the encoded size of a proof's element, and of a reference to a shared proof, in bytes. */
const PROOF_ELEMENT_BYTES = 64;
const PROOF_REFERENCE_BYTES = 4;

/**
 * The maximum number of ledger proofs per transaction. Validation rejects a transaction with more proofs before it uses
 * the ledger's, so omitting the rest does not change its result.
 */
const MAX_PROOFS = MAX_INPUTS * RING_SIZE;

/** The rejections that remain valid after any later block. */
const FINAL_REJECTIONS: ReadonlySet<ProposeTxResult | undefined> = new Set([
  "ContainsSpentKeyImage",
  "ContainsExistingOutputPublicKey",
  "TombstoneBlockExceeded",
] as const);

/** The facts that hold until the next block. The block count identifies them, because the ledger is append-only. */
interface LedgerState {
  readonly blockCount: bigint;
  readonly txOutCount: bigint;
  /** The transactions that the next block can include. */
  readonly valid: Set<RememberedTx>;
}

/** Membership proofs from a single ledger state, keyed by output index. */
type KnownProofs = Map<bigint, TxOutMembershipProof>;

/**
 * Manages a node's well-formed transactions, which are encrypted by its enclave and keyed by hash (04 section 2.12).
 */
export class TxManager {
  readonly #enclave: Pick<ConsensusEnclave, "txsAreWellFormed" | "txsForPeer">;
  readonly #store: LedgerStore;
  readonly #cache = new TxCache();
  readonly #arriving = new Set<Promise<unknown>>();
  readonly #inserting = new Map<string, Promise<void>>();
  /** The total size of the transactions being validated. */
  #insertingBytes = 0;
  #inserted = 0;
  #ledgerState: LedgerState | undefined;
  readonly #batcher: AdaptiveBatcher<TxContext, HeldTx | NodeError>;
  readonly #metrics: Pick<NodeMetrics, "duration"> | undefined;

  /** @param validationThreads The number of threads that the enclave has in addition to its main thread. */
  constructor(
    enclave: Pick<ConsensusEnclave, "txsAreWellFormed" | "txsForPeer">,
    store: LedgerStore,
    metrics?: Pick<NodeMetrics, "duration">,
    validationThreads = 0,
  ) {
    this.#enclave = enclave;
    this.#store = store;
    this.#metrics = metrics;
    this.#batcher = new AdaptiveBatcher((contexts) => this.#checkWellFormed(contexts), {
      ...WELL_FORMED_BATCH,
      // Without a validation thread, a queued batch would block all other enclave calls.
      concurrency: validationThreads > 0 ? Math.max(2, Math.ceil(validationThreads / 3)) : 1,
    });
  }

  /** The number of cached transactions. */
  get size(): number {
    return this.#cache.size;
  }

  /** The number of transactions being validated. */
  get checking(): number {
    return this.#inserting.size;
  }

  /** The total number of transactions found to be well-formed since startup. */
  get inserted(): number {
    return this.#inserted;
  }

  /** Returns whether a transaction is cached. */
  has(txHash: Uint8Array): boolean {
    return this.#cache.held(bytesToHex(txHash)) !== undefined;
  }

  /** Tracks an enclave call that is decrypting incoming transactions, whose hashes are unknown until it finishes. */
  async arriving<T>(reading: Promise<T>): Promise<T> {
    this.#arriving.add(reading);
    try {
      return await reading;
    } finally {
      this.#arriving.delete(reading);
    }
  }

  /**
   * Resolves when any in-progress decryption, and any validation of these transactions, has finished, regardless of the
   * result.
   */
  async checked(txHashes: readonly Uint8Array[]): Promise<void> {
    await Promise.allSettled(this.#arriving);
    await Promise.allSettled(txHashes.map((txHash) => this.#inserting.get(bytesToHex(txHash))));
  }

  /**
   * Checks that a transaction is well-formed, and caches it if a block can still include it. A known transaction is not
   * checked again, even if its bytes have been evicted.
   *
   * @param options.isMentioned Whether a consensus message is waiting for the transaction.
   * @throws NodeError `TransactionRefused` (with `result`), `Ledger`, `Enclave`, `OverCapacity`. Other enclave errors
   * propagate.
   */
  async insert(context: TxContext, { isMentioned = false } = {}): Promise<void> {
    const key = bytesToHex(context.txHash);
    if (this.#cache.contextOf(key) !== undefined) return;
    const running = this.#inserting.get(key);
    if (running !== undefined) return running;
    const inserting = this.#insertNew(key, context, isMentioned ? 1 : UNMENTIONED_SHARE);
    this.#inserting.set(key, inserting);
    try {
      await inserting;
    } finally {
      this.#inserting.delete(key);
    }
  }

  /** Returns whether a transaction fits in a share of the limits, after evicting settled transactions as needed. */
  #makeRoom(length: number, share: number): boolean {
    if (this.#cache.waiting + this.#inserting.size >= share * MAX_WAITING_TXS) return false;
    if (this.#cache.waitingBytes + this.#insertingBytes + length > share * MAX_BYTES) return false;
    return this.#cache.makeRoom(length, MAX_BYTES - this.#insertingBytes);
  }

  async #insertNew(key: string, context: TxContext, share: number): Promise<void> {
    const { length } = context.locallyEncryptedTx;
    if (!this.#makeRoom(length, share)) {
      throw new NodeError("OverCapacity", "the node's transaction cache is full; retry later");
    }
    this.#insertingBytes += length;
    const started = performance.now();
    const result = await this.#batcher.run(context).finally(() => {
      this.#insertingBytes -= length;
      this.#metrics?.duration("well_formed_check_time", (performance.now() - started) / 1000);
    });
    if (result instanceof NodeError) throw result;
    this.#inserted++;
    if (this.#isSettled(result.context)) this.#cache.remember(key, result.context);
    else this.#cache.add(key, result);
  }

  #isSettled(context: RememberedTx): boolean {
    return FINAL_REJECTIONS.has(this.#rejectionReason(context));
  }

  async #checkWellFormed(contexts: readonly TxContext[]): Promise<(HeldTx | NodeError)[]> {
    const results = new Array<HeldTx | NodeError>(contexts.length);
    const provable: { index: number; locallyEncryptedTx: Uint8Array; proofs: TxOutMembershipProof[] }[] = [];
    const blockIndex = this.#store.blockCount() - 1n;
    const known: KnownProofs = new Map();
    for (const [index, { locallyEncryptedTx, highestIndices }] of contexts.entries()) {
      const proofs = this.#rootProofs(highestIndices, known);
      if (proofs instanceof NodeError) results[index] = proofs;
      else provable.push({ index, locallyEncryptedTx, proofs });
    }
    if (provable.length > 0) {
      const checked = await this.#enclave.txsAreWellFormed({ blockIndex, txs: provable });
      for (const [i, { index }] of provable.entries()) {
        const outcome = checked[i];
        if (outcome === undefined)
          throw new NodeError("Peer", "the enclave returned no result for a transaction");
        results[index] = outcome.kind === "wellFormed" ? outcome : rejected(outcome.refusal);
      }
    }
    return results;
  }

  /**
   * Returns the ledger's current proof for each index. Equal indices share one proof object.
   *
   * @param known A cache of proofs from the same ledger state, shared between transactions. New proofs are added to it.
   */
  #rootProofs(highestIndices: readonly bigint[], known: KnownProofs): TxOutMembershipProof[] | NodeError {
    const { txOutCount } = this.#readLedgerState();
    if (highestIndices.some((index) => index >= txOutCount)) {
      return new NodeError(
        "TransactionRefused",
        "a membership proof refers to an output that is not in this node's ledger",
        {
          result: "LedgerTxOutIndexOutOfBounds",
        },
      );
    }
    const indices = highestIndices.slice(0, MAX_PROOFS);
    const unknown = [...new Set(indices)].filter((index) => !known.has(index));
    try {
      const proofs = unknown.length === 0 ? [] : this.#store.membershipProofs(unknown);
      for (const [i, index] of unknown.entries()) known.set(index, proofs[i] as TxOutMembershipProof);
      return indices.map((index) => known.get(index) as TxOutMembershipProof);
    } catch (cause) {
      return new NodeError("Ledger", "failed to read membership proofs from the ledger", {
        cause,
        result: "Ledger",
      });
    }
  }

  /**
   * Returns the reason that a transaction cannot currently be appended, or undefined if it is valid.
   *
   * @throws NodeError `NotInCache`
   */
  refusalOf(txHash: Uint8Array): ProposeTxResult | undefined {
    return this.#rejectionReason(this.contextOf(txHash));
  }

  /** Reads the ledger at most once per block for a valid transaction, which each stage of consensus checks again. */
  #rejectionReason(context: RememberedTx): ProposeTxResult | undefined {
    const { blockCount, valid } = this.#readLedgerState();
    if (valid.has(context)) return undefined;

    const started = performance.now();
    const rejection = this.#checkLedger(context, nextBlockIndex(blockCount));
    this.#metrics?.duration("validate_tx_time", (performance.now() - started) / 1000);
    if (rejection === undefined) valid.add(context);
    return rejection;
  }

  #readLedgerState(): LedgerState {
    const blockCount = this.#store.blockCount();
    if (this.#ledgerState?.blockCount !== blockCount)
      this.#ledgerState = { blockCount, txOutCount: this.#store.txOutCount(), valid: new Set() };
    return this.#ledgerState;
  }

  #checkLedger(
    { tombstoneBlock, keyImages, outputPublicKeys }: RememberedTx,
    blockIndex: BlockIndex,
  ): ProposeTxResult | undefined {
    const breach = tombstoneBreach(tombstoneBlock, blockIndex);
    if (breach !== undefined) return breach.code;
    if (keyImages.some((keyImage) => this.#store.keyImageBlockIndex(keyImage) !== undefined)) {
      return "ContainsSpentKeyImage";
    }
    if (outputPublicKeys.some((publicKey) => this.#store.containsTxOutPublicKey(publicKey))) {
      return "ContainsExistingOutputPublicKey";
    }
    return undefined;
  }

  /** Returns a transaction's context, even if its bytes have been evicted, or undefined if it is unknown. */
  knownContext(txHash: Uint8Array): RememberedTx | undefined {
    return this.#cache.contextOf(bytesToHex(txHash));
  }

  /**
   * Returns a transaction's context.
   *
   * @throws NodeError `NotInCache`
   */
  contextOf(txHash: Uint8Array): RememberedTx {
    const context = this.knownContext(txHash);
    if (context === undefined) throw notInCache([txHash]);
    return context;
  }

  /**
   * Returns the approximate size of a transaction in a peer message, in bytes.
   *
   * @throws NodeError `NotInCache`
   */
  lengthOf(txHash: Uint8Array): number {
    return this.#held([txHash])[0]!.wellFormedEncryptedTx.length;
  }

  /** Returns the hashes whose transactions are not cached. */
  missing(txHashes: readonly Uint8Array[]): Uint8Array[] {
    return txHashes.filter((txHash) => !this.has(txHash));
  }

  /** Returns the hashes whose transactions are neither cached nor remembered as settled. */
  listUnknown(txHashes: readonly Uint8Array[]): Uint8Array[] {
    return txHashes.filter((txHash) => this.knownContext(txHash) === undefined);
  }

  /**
   * Returns the cached transactions.
   *
   * @throws NodeError `NotInCache` with all missing hashes.
   */
  #held(txHashes: readonly Uint8Array[]): HeldTx[] {
    const missing = this.missing(txHashes);
    if (missing.length > 0) throw notInCache(missing);
    return txHashes.map((txHash) => this.#cache.held(bytesToHex(txHash)) as HeldTx);
  }

  /**
   * Returns the transactions with current proofs, in the specified order, ready for the enclave to form a block.
   *
   * @throws NodeError `NotInCache`, `Ledger`
   */
  provenTxs(txHashes: readonly Uint8Array[]): ProvenEncryptedTx[] {
    const known: KnownProofs = new Map();
    return this.#held(txHashes).map(({ wellFormedEncryptedTx, context }) => {
      const proofs = this.#rootProofs(context.highestIndices, known);
      if (proofs instanceof NodeError) throw proofs;
      return { wellFormedEncryptedTx, proofs };
    });
  }

  /**
   * Returns a function that computes an upper bound on the encoded size of an entry of `provenTxs` at the current ledger
   * size, in bytes. The size of a transaction that is not cached is 0.
   */
  measureProvenTxs(): (txHash: Uint8Array) => number {
    // A proof has one element per tree level and one for the leaf. One more element covers its other fields.
    const proofBytes = (this.#store.txOutCount().toString(2).length + 2) * PROOF_ELEMENT_BYTES;
    return (txHash) => {
      const held = this.#cache.held(bytesToHex(txHash));
      if (held === undefined) return 0;
      const { highestIndices } = held.context;
      const proofs =
        new Set(highestIndices).size * proofBytes + highestIndices.length * PROOF_REFERENCE_BYTES;
      return held.wellFormedEncryptedTx.length + proofs;
    };
  }

  /** Encrypts transactions for a peer's session. @throws NodeError `NotInCache` */
  async encryptForPeer(txHashes: readonly Uint8Array[], aad: Uint8Array, channelId: Uint8Array) {
    const encryptedTxs = this.#held(txHashes).map(({ wellFormedEncryptedTx }) => wellFormedEncryptedTx);
    return this.#enclave.txsForPeer({ encryptedTxs, aad, channelId });
  }

  /** Removes expired transactions, whose tombstone block is at or below `blockIndex`. */
  removeExpired(blockIndex: BlockIndex): void {
    this.#cache.removeExpired(blockIndex);
  }

  /** Marks the transactions that a new block includes or conflicts with as settled. */
  settle(contents: Pick<BlockContents, "keyImages" | "outputs">): void {
    this.#cache.settle(contents);
  }

  /** Marks the transactions that the ledger now rules out as settled. Call it after fetching blocks. */
  settleByLedger(): void {
    this.#cache.settleIf((context) => this.#isSettled(context));
  }
}

function notInCache(txHashes: readonly Uint8Array[]): NodeError {
  return new NodeError("NotInCache", `${txHashes.length} transactions are not in this node's cache`, {
    txHashes,
  });
}

/** Converts a rejection from the enclave to a `NodeError`. */
function rejected({ code, message, result }: Refusal): NodeError {
  if (result !== undefined) return new NodeError("TransactionRefused", message, { result });
  return new NodeError("Enclave", `${code}: ${message}`);
}
