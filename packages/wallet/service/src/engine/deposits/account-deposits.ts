import {
  AccountKey,
  CHANGE_SUBADDRESS,
  FIRST_RESERVED_SUBADDRESS,
  shortAddressHash,
} from "@mobilecoin-ts/account";
import { LruMap } from "@mobilecoin-ts/runtime";
import type { AccountOutput, UnverifiedTxOut } from "@mobilecoin-ts/sdk";
import { type BlockIndex, validateSenderMemo } from "@mobilecoin-ts/transaction";
import type { AccountTxos, OwnTxo } from "../accounts/account-txos.ts";
import { type AddressOwner, addressOf } from "../accounts/assigned-addresses.ts";
import type { UncertaintyReason } from "../engine.ts";
import { BlockClassifier } from "./block-classifier.ts";
import { type DepositRecord, depositRecordOf } from "./deposit-record.ts";
import { UnknownFunds } from "./unknown-funds.ts";

const MAX_CACHED_ADDRESS_HASHES = 10_000;

export interface DepositOwner extends AddressOwner {
  /** Whether the account may have received funds before its first block. */
  readonly hasUnscannedPast: boolean;
}

/**
 * Tracks which of an account's outputs still need to be classified, along with the information needed to classify them.
 * This state is not persisted.
 */
export class AccountDeposits {
  readonly #owner: DepositOwner;
  readonly #txos: AccountTxos;
  #arrivals: OwnTxo[] = [];
  /** The account's spent outputs, grouped by the block in which they were spent. */
  readonly #spends = new Map<BlockIndex, OwnTxo[]>();
  /** The totals of outputs whose key images are unknown, keyed by `fundsKey`. */
  readonly #unknownFunds = new Map<string, UnknownFunds>();
  readonly #uncertain = new Map<OwnTxo, UncertaintyReason>();
  /** The outputs whose classification is uncertain, excluding those that are already queued for reclassification. */
  readonly #parked = new Set<OwnTxo>();
  #hasNewFacts = false;
  readonly #addressHashes = new LruMap<Uint8Array>(MAX_CACHED_ADDRESS_HASHES);
  /**
   * The classifiers for the most recently used block, keyed by token id. Caching one block is enough because outputs
   * are classified in ledger order.
   */
  #block: { readonly index: BlockIndex; readonly classifiers: Map<bigint, BlockClassifier> } | undefined;

  constructor(owner: DepositOwner, txos: AccountTxos) {
    this.#owner = owner;
    this.#txos = txos;
  }

  /** The outputs that may be either deposits or change. */
  get uncertain(): ReadonlyMap<OwnTxo, UncertaintyReason> {
    return this.#uncertain;
  }

  get hasArrivals(): boolean {
    return this.#arrivals.length > 0 || (this.#hasNewFacts && this.#parked.size > 0);
  }

  /** Records an output's new state. `previous` is undefined if the output is new. */
  note(txo: OwnTxo, previous: AccountOutput | undefined): void {
    const { found, spentIn } = txo;
    this.#block = undefined;
    if (previous?.state !== found.state) {
      if (previous !== undefined) for (const funds of this.#fundsOf(previous)) funds.invalidate();
      for (const funds of this.#fundsOf(found)) funds.add(txo);
      // An ordinary new block cannot change a classification, but a previously unknown output can.
      if (previous !== undefined || spentIn !== undefined) this.#hasNewFacts = true;
    }
    const wasSpent = previous?.state === "owned" && previous.output.spentIn !== undefined;
    if (spentIn !== undefined && !wasSpent) {
      const spends = this.#spends.get(spentIn);
      if (spends === undefined) this.#spends.set(spentIn, [txo]);
      else spends.push(txo);
    }
    const wasPlaced = previous !== undefined && previous.state !== "unclaimed";
    if (!wasPlaced && found.state !== "unclaimed" && mayBeDeposit(found.output)) this.#arrivals.push(txo);
  }

  /**
   * Returns the outputs that have arrived since the last call. Outputs with an uncertain classification are also
   * returned if new information may resolve them.
   */
  takeArrivals(): readonly OwnTxo[] {
    const arrivals = this.#hasNewFacts ? [...this.#arrivals, ...this.#parked] : this.#arrivals;
    if (this.#hasNewFacts) this.#parked.clear();
    this.#arrivals = [];
    this.#hasNewFacts = false;
    return arrivals;
  }

  /** Classifies an output from a fully scanned block. If the output is a deposit, returns its deposit record. */
  classify(txo: OwnTxo): DepositRecord | undefined {
    if (txo.found.state === "unclaimed") return undefined;
    const { output } = txo.found;
    const classifier = this.#classifierOf(output);
    const verdict = classifier.classify(output);
    if (verdict === "deposit" || verdict === "internal") this.#uncertain.delete(txo);
    else {
      this.#uncertain.set(txo, verdict);
      this.#parked.add(txo);
    }
    if (verdict !== "deposit") return undefined;
    return depositRecordOf(this.#owner.id, txo, classifier.isOwnTransfer(output));
  }

  #classifierOf({ blockIndex, amount: { tokenId } }: UnverifiedTxOut): BlockClassifier {
    if (this.#block?.index !== blockIndex) this.#block = { index: blockIndex, classifiers: new Map() };
    const cached = this.#block.classifiers.get(tokenId);
    if (cached !== undefined) return cached;
    const ofToken = (txos: Iterable<OwnTxo>) =>
      [...txos].flatMap(({ found }) =>
        found.state !== "unclaimed" && found.output.amount.tokenId === tokenId ? [found.output] : [],
      );
    const before = (scope: FundsScope) =>
      this.#unknownFunds.get(fundsKey(tokenId, scope))?.before(blockIndex) ?? 0n;
    const classifier = new BlockClassifier({
      inputs: ofToken(this.#spends.get(blockIndex) ?? []),
      outputs: () =>
        ofToken(this.#txos.list({ minReceivedBlockIndex: blockIndex, maxReceivedBlockIndex: blockIndex })),
      unverified: (subaddressIndex) => before(subaddressIndex ?? "unverified"),
      orphaned: before("unclaimed"),
      hasUnscannedPast: this.#owner.hasUnscannedPast,
      addressHash: (subaddressIndex) => this.#addressHash(subaddressIndex),
      isSelfAuthenticated: (output) => this.#isSelfAuthenticated(output),
    });
    this.#block.classifiers.set(tokenId, classifier);
    return classifier;
  }

  /** Returns the `UnknownFunds` totals that include an output, given the output's state. */
  #fundsOf({ state, output }: AccountOutput): readonly UnknownFunds[] {
    if (state === "owned") return [];
    const scopes: FundsScope[] = state === "unclaimed" ? [state] : [state, output.subaddressIndex];
    return scopes.map((scope) => {
      const key = fundsKey(output.amount.tokenId, scope);
      const funds = this.#unknownFunds.get(key) ?? new UnknownFunds(state);
      this.#unknownFunds.set(key, funds);
      return funds;
    });
  }

  #addressHash(subaddressIndex: bigint): Uint8Array {
    const key = String(subaddressIndex);
    const hash = this.#addressHashes.get(key) ?? shortAddressHash(addressOf(this.#owner, subaddressIndex));
    this.#addressHashes.set(key, hash);
    return hash;
  }

  #isSelfAuthenticated({ memoPayload, subaddressIndex, txOut }: UnverifiedTxOut): boolean | undefined {
    const { keys } = this.#owner;
    if (!(keys instanceof AccountKey)) return undefined;
    const address = addressOf(this.#owner, subaddressIndex);
    const viewPrivateKey = keys.subaddressViewPrivateKey(subaddressIndex);
    return validateSenderMemo(memoPayload, address, viewPrivateKey, txOut.publicKey);
  }
}

/**
 * Selects a group of outputs: all unverified ones, all unclaimed ones, or the unverified ones at a subaddress index.
 */
type FundsScope = "unverified" | "unclaimed" | bigint;

function fundsKey(tokenId: bigint, scope: FundsScope): string {
  return `${tokenId} ${scope}`;
}

/** Returns whether an output may be a deposit. This keeps ordinary change out of the classification queue. */
function mayBeDeposit({ subaddressIndex, memo }: UnverifiedTxOut): boolean {
  if (subaddressIndex === CHANGE_SUBADDRESS) return memo?.kind === "giftCodeSender";
  return subaddressIndex < FIRST_RESERVED_SUBADDRESS;
}
