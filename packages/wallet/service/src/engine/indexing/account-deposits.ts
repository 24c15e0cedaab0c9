import { bytesToHex } from "@mobilecoin-ts/crypto";
import type { Subaddresses } from "@mobilecoin-ts/sdk";
import type { BlockCount, BlockIndex } from "@mobilecoin-ts/transaction";
import type { TxoFilter, UncertaintyReason } from "../../model/engine.ts";
import { isPlaced, type OwnTxo, type PlacedTxo } from "../../model/records/own-txo.ts";
import { collect, type Read } from "../../storage/database/program.ts";
import type { AddressOwner } from "./assigned-addresses.ts";
import { BlockClassifier, createKeyFacts, type Verdict } from "./block-classifier.ts";
import type { OutputIndex } from "./output-index.ts";
import { UnknownFunds } from "./unknown-funds.ts";

export interface DepositOwner extends AddressOwner {
  /** Whether the account may have received funds before its first block. */
  readonly hasUnscannedPast: boolean;
}

/** Tracks which of an account's outputs need to be classified. It sees the same state as the table of outputs. */
export class AccountDeposits {
  readonly #owner: DepositOwner;
  #arrivals: PlacedTxo[] = [];
  /** The outputs whose key images are unknown, keyed by hex public key. */
  readonly #unknown = new Map<string, OwnTxo>();
  /** The totals of those outputs, keyed by token and by state or subaddress. */
  readonly #unknownFunds = new Map<string, UnknownFunds>();
  /** The part of those totals that is being checked, dated by the last block that could have spent each output. */
  readonly #clearedFunds = new Map<string, UnknownFunds>();
  /** The entries in `#clearedFunds`, by output. */
  readonly #cleared = new WeakMap<OwnTxo, OwnTxo>();
  readonly #findCheckEnd: (publicKey: Uint8Array) => BlockIndex | undefined;
  readonly #uncertain = new Map<PlacedTxo, UncertaintyReason>();
  /** The outputs whose classification is uncertain, excluding those that are already queued for reclassification. */
  readonly #parked = new Set<PlacedTxo>();
  /** The payments to invoices that the store lacks, by subaddress index. */
  readonly #withoutInvoice = new Map<bigint, Set<PlacedTxo>>();
  #hasNewFacts = false;
  /** The block count up to which outputs without a Fog record are known, or undefined if the wallet scans all blocks. */
  #scannedBlockCount: BlockCount | undefined;

  /**
   * @param usesFogView Whether the wallet finds only the outputs that Fog has records of.
   * @param findCheckEnd Returns the block from which syncs would detect the spend of an output that is being checked.
   */
  constructor(
    owner: DepositOwner,
    usesFogView: boolean,
    findCheckEnd: (publicKey: Uint8Array) => BlockIndex | undefined = () => undefined,
  ) {
    this.#findCheckEnd = findCheckEnd;
    this.#owner = owner;
    this.#scannedBlockCount = usesFogView ? 0n : undefined;
  }

  /** The outputs that may be either deposits or change. */
  get uncertain(): ReadonlyMap<PlacedTxo, UncertaintyReason> {
    return this.#uncertain;
  }

  get hasArrivals(): boolean {
    return this.#arrivals.length > 0 || (this.#hasNewFacts && this.#parked.size > 0);
  }

  /** Records the new state of outputs, and queues those that have to be classified. */
  note(txos: readonly OwnTxo[], arrivals: readonly PlacedTxo[]): void {
    for (const txo of txos) {
      const name = bytesToHex(txo.txOut.publicKey);
      const before = this.#unknown.get(name);
      if (before !== undefined) this.#count(before, "remove");
      if (txo.keyImage === undefined) this.#count(txo, "add");
      if (txo.keyImage === undefined) this.#unknown.set(name, txo);
      else this.#unknown.delete(name);
      // An ordinary new block cannot change a classification, but news about an earlier block can.
      this.#hasNewFacts ||=
        before !== undefined || (txo.spentIn !== undefined && this.#isUncertainIn(txo.spentIn));
    }
    for (const txo of arrivals) this.#arrivals.push(txo);
  }

  /** Records that the table of outputs has everything that a scan of `blockCount` blocks, or else of all blocks, found. */
  noteScan(blockCount: BlockCount | undefined): void {
    this.#hasNewFacts ||= blockCount !== this.#scannedBlockCount;
    this.#scannedBlockCount = blockCount;
  }

  /** Returns the outputs that have arrived since the last call, and the uncertain ones if new facts may resolve them. */
  takeArrivals(): readonly PlacedTxo[] {
    const arrivals = this.#hasNewFacts ? [...this.#arrivals, ...this.#parked] : this.#arrivals;
    if (this.#hasNewFacts) this.#parked.clear();
    this.#arrivals = [];
    this.#hasNewFacts = false;
    return arrivals;
  }

  /** Keeps a payment to an invoice's subaddress until `resume` queues it again. Returns a function that cancels this. */
  suspend(txo: PlacedTxo): () => void {
    const index = txo.subaddressIndex;
    this.#withoutInvoice.set(index, (this.#withoutInvoice.get(index) ?? new Set()).add(txo));
    return () => {
      const txos = this.#withoutInvoice.get(index);
      txos?.delete(txo);
      if (txos?.size === 0) this.#withoutInvoice.delete(index);
    };
  }

  /** Queues the suspended payments to these subaddresses. */
  resume(subaddresses: Subaddresses): void {
    const indices =
      typeof subaddresses === "bigint"
        ? [subaddresses]
        : [...this.#withoutInvoice.keys()].filter(
            (index) => subaddresses.from <= index && index < subaddresses.to,
          );
    for (const index of indices) {
      for (const txo of this.#withoutInvoice.get(index) ?? []) this.#arrivals.push(txo);
      this.#withoutInvoice.delete(index);
    }
  }

  /** Records the result of classifying an output. */
  record(txo: PlacedTxo, verdict: Verdict): void {
    if (verdict === "deposit" || verdict === "internal") this.#uncertain.delete(txo);
    else {
      this.#uncertain.set(txo, verdict);
      this.#parked.add(txo);
    }
  }

  /** Returns the classifier for one token in a fully scanned block. */
  *readClassifier(index: OutputIndex, blockIndex: BlockIndex, tokenId: bigint): Read<BlockClassifier> {
    const list = (filter: TxoFilter) =>
      collect(
        index.list(filter, [], function* (txos) {
          yield* [];
          return txos.filter(isPlaced).filter(({ amount }) => amount.tokenId === tokenId);
        }),
      );
    const inputs = yield* list({ spentBlockIndex: blockIndex });
    const inBlock = { minReceivedBlockIndex: blockIndex, maxReceivedBlockIndex: blockIndex };
    const outputs = inputs.length === 0 ? [] : yield* list(inBlock);
    const before = (scope: string | bigint) => {
      const key = `${tokenId} ${scope}`;
      const cleared = this.#clearedFunds.get(key)?.before(blockIndex) ?? 0n;
      return (this.#unknownFunds.get(key)?.before(blockIndex) ?? 0n) - cleared;
    };
    return new BlockClassifier({
      inputs,
      outputs,
      unverified: (subaddressIndex) => before(subaddressIndex ?? "unverified"),
      orphaned: before("orphaned"),
      hasUnscannedPast: this.#owner.hasUnscannedPast || blockIndex > (this.#scannedBlockCount ?? blockIndex),
      ...createKeyFacts(this.#owner),
    });
  }

  #isUncertainIn(block: BlockIndex): boolean {
    for (const { blockIndex } of this.#parked) if (blockIndex === block) return true;
    return false;
  }

  #count(txo: OwnTxo, change: "add" | "remove"): void {
    countFunds(this.#unknownFunds, txo, change);
    if (change === "add") {
      const end = this.#findCheckEnd(txo.txOut.publicKey);
      if (end === undefined) this.#cleared.delete(txo);
      else this.#cleared.set(txo, { ...txo, blockIndex: end - 1n });
    }
    const cleared = this.#cleared.get(txo);
    if (cleared !== undefined) countFunds(this.#clearedFunds, cleared, change);
  }
}

function countFunds(totals: Map<string, UnknownFunds>, txo: OwnTxo, change: "add" | "remove"): void {
  for (const scope of isPlaced(txo) ? ["unverified", txo.subaddressIndex] : ["orphaned"]) {
    const key = `${txo.amount.tokenId} ${scope}`;
    const funds = totals.get(key) ?? new UnknownFunds();
    funds[change](txo);
    if (funds.isEmpty) totals.delete(key);
    else totals.set(key, funds);
  }
}
