/**
 * Determines which payment, if any, was made with an idempotency key, using only the ledger. docs/internals/adr/0009 explains
 * each rule.
 */
import { AccountKey, CHANGE_SUBADDRESS } from "@mobilecoin-ts/account";
import { equalBytes } from "@mobilecoin-ts/crypto";
import { Point, type Scalar } from "@mobilecoin-ts/curve";
import {
  type Amount,
  type BlockIndex,
  decryptMemo,
  type Memo,
  recoverSubaddressSpendKey,
  type TxOut,
} from "@mobilecoin-ts/transaction";
import { findGiftKey, readChangeIndex } from "@mobilecoin-ts/transaction/internal";
import { type LockTerms, readLockTerms } from "../../account/outputs/lock-output.ts";
import { readMemo } from "../../account/outputs/wallet-tx-out.ts";
import { coversAllBlocksThrough } from "../../account/state/coverage.ts";
import { type AccountKeys, viewKeyOf } from "../../signing/account-keys.ts";
import type { Verdict } from "../journal/state.ts";
import {
  isLegacyProceeds,
  legacyLockOf,
  listLegacyLocks,
  listLikelyLegacyLocks,
} from "../model/legacy-lock.ts";
import { PaymentKeys, type Stamp } from "../model/lock.ts";
import { amountOf, keyedLeg, openOutput, otherOutput, type RecordedOutput } from "../model/outputs.ts";
import { cancellationTermsOf, dependsOnKey, type Leg, legsOf, type NamedTerms } from "../model/terms.ts";
import { isOwnGift } from "./gift-evidence.ts";
import type { BlockContents, LedgerView } from "./ledger-reader.ts";

/**
 * How many later lock generations to check. Each generation is an alternative lock output for the same idempotency key,
 * used if the earlier ones are taken. Finding a later lock therefore shows that the current one is taken, even if
 * syncing did not find it.
 */
const LOOKAHEAD = 2;

export type KeyVerdict = Omit<Verdict, "failures">;

/** What the ledger shows for an idempotency key. `paid` applies to any terms, and `open` means that the key can still pay. */
export type KeyState = "cancelled" | "paid" | "open";

export interface KeyQuery {
  /** The number of lock generations that earlier checks found to be taken. */
  readonly generation: number;
  /** Whether to query the network for lock outputs that were not found while syncing. */
  readonly probes: boolean;
  /** Whether to query the network for the legacy lock (see `legacyLockOf`), even if `probes` is false. */
  readonly probesLegacyLock?: boolean;
  /** Whether to check every subaddress that may have received a legacy lock. */
  readonly isThorough: boolean;
}

/**
 * An output that occupies a payment's lock. It has the public key derived for the lock, and the account's view key can
 * decrypt it.
 */
interface Occupant {
  readonly publicKey: Uint8Array;
  readonly blockIndex: BlockIndex;
  readonly contents: BlockContents;
  readonly amount: Amount;
  readonly memo: Memo | undefined;
  readonly stamp: Stamp | undefined;
  readonly sharedSecret: Uint8Array;
  readonly payload: Uint8Array;
  readonly hasLockFormat: boolean;
  /** Whether syncing has found this output and every earlier one, so that the wallet knows all of its spends in the block. */
  readonly isScanned: boolean;
}

type Finding = NonNullable<Verdict["paid"]> | NonNullable<Verdict["key"]> | { readonly skipped: TxOut };

/** Determines whether a payment's idempotency key has been used, by looking for its lock outputs in the ledger. */
export class KeyEvidence {
  readonly #account: AccountKeys;
  readonly #ledger: LedgerView;
  readonly #payment: NamedTerms;
  readonly #keys: PaymentKeys;
  readonly #blocks: Iterable<BlockIndex>;

  /** @param blocks The blocks to search for locks that syncing cannot find, such as a lock without a Fog hint. */
  constructor(
    account: AccountKeys,
    ledger: LedgerView,
    payment: NamedTerms,
    blocks: Iterable<BlockIndex> = [],
  ) {
    this.#blocks = blocks;
    this.#account = account;
    this.#ledger = ledger;
    this.#payment = payment;
    this.#keys = new PaymentKeys(account, payment);
  }

  /**
   * Returns a key's state without knowing its payment's terms. It queries the network for locks that syncing did not find.
   * The state is `contested` unless all locks that the account may have created agree.
   */
  static async readState(
    account: AccountKeys,
    ledger: LedgerView,
    key: string,
  ): Promise<KeyState | "contested"> {
    const locks = await KeyEvidence.#classifyLocks(account, ledger, key);
    const states = new Set(locks.map(({ state }) => state));
    states.delete("open");
    const [state = "open"] = states;
    return states.size > 1 ? "contested" : state;
  }

  /** Implements `WalletInternals.findUnfundedLock`. */
  static async findUnfundedLock(
    account: AccountKeys,
    ledger: LedgerView,
    key: string,
  ): Promise<BlockIndex | undefined> {
    const locks = await KeyEvidence.#classifyLocks(account, ledger, key);
    const blocks = locks.filter(({ state }) => state === "contested").map(({ blockIndex }) => blockIndex);
    const owned = await ledger.owned.load(blocks);
    return blocks.sort((a, b) => Number(b - a)).find((blockIndex) => !owned.maySpendIn(blockIndex));
  }

  /** Returns the block of each of a key's locks, and the state that the lock implies. */
  static async #classifyLocks(account: AccountKeys, ledger: LedgerView, key: string) {
    const evidence = new KeyEvidence(account, ledger, { id: key, terms: cancellationTermsOf(account, 0n) });
    const locks: { blockIndex: BlockIndex; state: KeyState | "contested" }[] = [];
    for (const { publicKey, blockIndex } of await evidence.#locateLocks()) {
      const terms = await ledger.findLockTerms?.(publicKey);
      if (terms !== undefined) {
        locks.push({ blockIndex, state: await evidence.#classifyStored(blockIndex, terms) });
        continue;
      }
      const { occupant } = await evidence.#open(publicKey, blockIndex);
      if (occupant?.hasLockFormat) locks.push({ blockIndex, state: await evidence.#classify(occupant) });
    }
    return locks;
  }

  /** Returns the key's locks that are in the synced blocks. */
  async #locateLocks() {
    const { owned } = this.#ledger;
    const found: Pick<Occupant, "publicKey" | "blockIndex">[] = [];
    const add = (publicKey: Uint8Array, blockIndex: BlockIndex | undefined) => {
      if (blockIndex !== undefined) found.push({ publicKey, blockIndex });
    };
    for (let generation = 0; generation === found.length; generation++) {
      const publicKey = this.#keys.lockPublicKey(generation);
      add(publicKey, await this.#ledger.locate(publicKey));
    }
    // A legacy lock does not conflict with a cancellation. It is checked last, so that a concurrent sync cannot hide it.
    const legacyLocks = this.#otherLegacyLocks();
    await owned.load(legacyLocks);
    for (const publicKey of legacyLocks) add(publicKey, await this.#ledger.findOwn(publicKey));
    if (!coversAllBlocksThrough(owned.coverage, owned.blockCount - 1n)) {
      const likely = listLikelyLegacyLocks(this.#account, this.#keys.lockKey(0));
      await Promise.all(
        likely.map(async (publicKey) => add(publicKey, await this.#ledger.locate(publicKey))),
      );
    }
    return found;
  }

  /** Returns the state that one lock implies for `readState`, which is `open` if the lock is forged. */
  async #classify(occupant: Occupant): Promise<KeyState | "contested"> {
    const { blockIndex, stamp, isScanned } = occupant;
    const isCancellation = this.#statesCancellation(occupant);
    const owned = await this.#ledger.owned.load([blockIndex]);
    if (owned.awaitsSpendIn(blockIndex)) return "contested";
    if (owned.maySpendIn(blockIndex)) {
      if (isCancellation) return "cancelled";
      // Without a stamp, only a leg marks a cancellation, and a view-key holder could add it to a payment's block.
      return stamp === undefined && (await this.#unstampedLegs(occupant)) ? "contested" : "paid";
    }
    // An authentic lock in a block without a spend is a copy, which only some wallets skip.
    if (isScanned) return stamp?.isAuthentic ? "contested" : "open";
    return stamp?.isAuthentic && !isCancellation ? "paid" : "contested";
  }

  /** Works like `#classify` for a stored lock. Its MAC is not stored, so only a spend in its block makes it evidence. */
  async #classifyStored(blockIndex: BlockIndex, terms: LockTerms): Promise<KeyState | "contested"> {
    const owned = await this.#ledger.owned.load([blockIndex]);
    if (owned.awaitsSpendIn(blockIndex) || !owned.maySpendIn(blockIndex)) return "contested";
    return this.#isCancellation(terms) ? "cancelled" : "paid";
  }

  async verdict({
    generation: known,
    probes,
    probesLegacyLock = false,
    isThorough,
  }: KeyQuery): Promise<KeyVerdict> {
    let key: Verdict["key"];
    let isLegacyLockFree = false;
    const requested = legacyLockOf(this.#account, this.#keys, this.#payment.terms);
    const legacyLocks = [
      ...(requested === undefined ? [] : [requested]),
      ...(isThorough ? this.#otherLegacyLocks() : []),
    ];
    // There can be thousands, so read them from a paged history in one batch.
    await this.#ledger.owned.load(legacyLocks);
    for (const publicKey of legacyLocks) {
      const isLocated = publicKey === requested && (probes || probesLegacyLock);
      let blockIndex = await this.#ledger.findOwn(publicKey, this.#blocks);
      if (isLocated) blockIndex ??= await this.#ledger.locate(publicKey);
      if (publicKey === requested) isLegacyLockFree = blockIndex === undefined;
      const finding = blockIndex === undefined ? undefined : await this.#examine(publicKey, blockIndex);
      if (typeof finding === "string") key ??= finding;
      else if (finding !== undefined && "outputs" in finding) return { paid: finding };
    }
    const skipped: TxOut[] = [];
    // Keep searching even if a lock blocks this wallet, because a device with more information may have paid using a
    // later lock generation.
    for (let generation = 0; ; generation++) {
      const publicKey = this.#keys.lockPublicKey(generation);
      let blockIndex = await this.#ledger.findOwn(publicKey, this.#blocks);
      if (
        blockIndex === undefined &&
        (probes || generation < known || (await this.#hasLaterLock(generation)))
      ) {
        blockIndex = await this.#ledger.locate(publicKey);
      }
      if (blockIndex === undefined) return { skipped, isLegacyLockFree, ...(key && { key }) };
      const finding = await this.#examine(publicKey, blockIndex);
      if (typeof finding === "string") key ??= finding;
      else if ("outputs" in finding) return { paid: finding };
      else if (key === undefined) skipped.push(finding.skipped);
    }
  }

  /**
   * Returns the other public keys that this payment's legacy lock could have. That lock is the change output, so
   * there is one key for each other subaddress that could have received the change.
   */
  #otherLegacyLocks(): readonly Uint8Array[] {
    if (!dependsOnKey(this.#payment.terms)) return [];
    return listLegacyLocks(this.#keys.lockKey(0), this.#ledger.owned.changeSpendKeys());
  }

  async #hasLaterLock(generation: number): Promise<boolean> {
    const later = Array.from({ length: LOOKAHEAD }, (_, i) => this.#keys.lockPublicKey(generation + 1 + i));
    await this.#ledger.owned.load(later);
    for (const publicKey of later) {
      if ((await this.#ledger.findOwn(publicKey, this.#blocks)) !== undefined) return true;
    }
    return false;
  }

  /** Reads the output that has a lock's public key. `occupant` is undefined if the view key does not open it. */
  async #open(publicKey: Uint8Array, blockIndex: BlockIndex): Promise<{ txOut: TxOut; occupant?: Occupant }> {
    const contents = await this.#ledger.contentsOf(blockIndex);
    const txOut = await contents(publicKey);
    const isVisible = (await this.#ledger.findOwn(publicKey)) !== undefined;
    const opened = txOut && openOutput(txOut, this.#account.viewPrivateKey);
    if (txOut === undefined || (isVisible && opened === undefined))
      throw this.#ledger.inconsistent(blockIndex);
    if (opened === undefined) return { txOut };
    const { amount, sharedSecret } = opened;
    const payload = decryptMemo(txOut.eMemo, sharedSecret);
    const memo = readMemo(payload, CHANGE_SUBADDRESS);
    const hasRoomForStamp = memo?.kind === "unused" || (memo !== undefined && "recipientHash" in memo);
    const stamp = hasRoomForStamp ? this.#keys.readStamp(payload) : undefined;
    const hasLockFormat = hasRoomForStamp || memo?.kind === "giftCodeFunding";
    const isScanned = isVisible && coversAllBlocksThrough(this.#ledger.owned.coverage, blockIndex);
    return {
      txOut,
      occupant: {
        publicKey,
        blockIndex,
        contents,
        amount,
        memo,
        stamp,
        sharedSecret,
        payload,
        hasLockFormat,
        isScanned,
      },
    };
  }

  async #examine(publicKey: Uint8Array, blockIndex: BlockIndex): Promise<Finding> {
    const { owned, isRemote } = this.#ledger;
    const { txOut, occupant } = await this.#open(publicKey, blockIndex);
    const thirdParty = { skipped: txOut };
    if (occupant === undefined) return thirdParty;
    const { memo, stamp, sharedSecret, payload, hasLockFormat, isScanned } = occupant;
    const outputs = await this.#paidLegs(occupant);
    const fee = memo !== undefined && "fee" in memo ? memo.fee : stamp?.fee || undefined;
    if (outputs !== undefined) {
      const doubt = await this.#examineUnhashedGift(occupant, outputs);
      if (doubt !== undefined) return doubt === "forged" ? thirdParty : doubt;
      return { blockIndex, outputs, attemptId: undefined, lock: publicKey, fee };
    }
    if (!dependsOnKey(this.#payment.terms) || !hasLockFormat) return thirdParty;

    await owned.load([blockIndex]);
    if (owned.awaitsSpendIn(blockIndex)) return "contested";
    // The legs are missing. Either the account used this key for other terms, or a view-key holder forged the lock.
    if (stamp?.hasSameTerms) {
      // A Fog operator could hide the legs and inputs of a genuine payment, which would make its lock look like a
      // replay.
      const mayBeGenuine = stamp.isAuthentic || this.#recordsIndex(txOut, sharedSecret, payload);
      return owned.maySpendIn(blockIndex) || (isRemote && mayBeGenuine) ? "contested" : thirdParty;
    }
    if (owned.maySpendIn(blockIndex)) return this.#statesCancellation(occupant) ? "cancelled" : "reused";
    // This may be a copy, which a wallet without the spend key skips. It is therefore never reported as a cancellation.
    if (stamp?.isAuthentic) return "reused";
    // Another device may have spent outputs that this wallet has not found. Only a scan of all blocks rules that out.
    return isScanned ? thirdParty : "contested";
  }

  /**
   * Checks that the account itself funded a gift that has its subaddress's one-time key. A view-key holder could create
   * such an output, and would learn the spend key from its code. Returns undefined if the legs are evidence of payment.
   */
  async #examineUnhashedGift(
    { contents, blockIndex, isScanned }: Occupant,
    legs: readonly RecordedOutput[],
  ): Promise<"forged" | "contested" | undefined> {
    const gift = legs.find(({ role }) => role === "gift");
    const txOut = gift && (await contents(gift.publicKey));
    if (txOut === undefined || this.#hasGiftKey(txOut)) return undefined;
    const owned = await this.#ledger.owned.load([blockIndex, txOut.publicKey]);
    if (isScanned && !owned.maySpendIn(blockIndex)) return "forged";
    const output = owned.findByPublicKey(txOut.publicKey);
    return output !== undefined && (await isOwnGift(owned, output)) ? undefined : "contested";
  }

  #hasGiftKey(txOut: TxOut): boolean {
    return this.#account instanceof AccountKey && findGiftKey(this.#account, txOut) !== undefined;
  }

  #statesCancellation({ stamp, amount, payload }: Occupant): boolean {
    return stamp !== undefined && this.#isCancellation(readLockTerms(amount.tokenId, payload));
  }

  #isCancellation({ tokenId, tag }: LockTerms): boolean {
    // A lock has the token of its transaction's fee.
    const terms = cancellationTermsOf(this.#account, tokenId);
    return new PaymentKeys(this.#account, { ...this.#payment, terms }).hasTermsTag(tag);
  }

  /** Returns whether a lock is change whose subaddress index has replaced its MAC. */
  #recordsIndex(txOut: TxOut, sharedSecret: Uint8Array, memoPayload: Uint8Array): boolean {
    const targetKey = Point.tryDecode(txOut.targetKey);
    if (targetKey === undefined) return false;
    const spendPublicKey = recoverSubaddressSpendKey(sharedSecret, targetKey).encode();
    return readChangeIndex(viewKeyOf(this.#account), memoPayload, spendPublicKey) !== undefined;
  }

  /**
   * Returns the outputs that the payment's terms require (its legs). Returns undefined unless all of them are in the
   * same block as `occupant`.
   */
  async #paidLegs(occupant: Occupant): Promise<readonly RecordedOutput[] | undefined> {
    const { stamp, blockIndex } = occupant;
    const { terms, keyImage } = this.#payment;
    const block = { from: blockIndex, to: blockIndex + 1n };
    if (keyImage !== undefined && (await this.#ledger.spentIn(keyImage, block)) !== blockIndex)
      return undefined;
    if (stamp === undefined) return this.#unstampedLegs(occupant);
    // Some legs have the fee deducted from their amount, so a forged fee could make any amount look correct.
    if (!stamp.hasSameTerms || !(dependsOnKey(terms) || stamp.isAuthentic)) return undefined;
    const legs = legsOf(this.#account, terms, stamp.fee);
    const keys = this.#keys.legKeys(legs, stamp.variant);
    const found = await Promise.all(legs.map((leg, i) => this.#findLeg(occupant, leg, keys[i]!)));
    return found.every((leg) => leg !== undefined) ? found : undefined;
  }

  /**
   * Finds the required outputs (legs) of a payment whose lock has no `Stamp`. Each output's key depends on its
   * position, and neither the order nor the fee is recorded.
   */
  async #unstampedLegs(occupant: Occupant): Promise<readonly RecordedOutput[] | undefined> {
    const { memo, amount, publicKey } = occupant;
    const { terms } = this.#payment;
    if (memo !== undefined && "recipientHash" in memo && terms.purpose === "pay") {
      if (memo.totalOutlay - memo.fee !== terms.amount) return undefined;
    }
    const [first] = legsOf(this.#account, terms, 0n);
    const fee = dependsOnKey(terms) ? 0n : await this.#ledger.minimumFee(first?.amount.tokenId ?? 0n);
    const legs = legsOf(this.#account, terms, fee);
    if (isLegacyProceeds(terms, legs[0], amount)) return [otherOutput("proceeds", publicKey, amount)];
    const positions = new Set(legs.keys());
    const found: RecordedOutput[] = [];
    for (const leg of legs) {
      for (const position of positions) {
        const output = await this.#findLeg(occupant, leg, this.#keys.legacyLegKey(leg, position));
        if (output === undefined) continue;
        found.push(output);
        positions.delete(position);
        break;
      }
    }
    return positions.size === 0 ? found : undefined;
  }

  /**
   * Searches a block for one of a payment's required outputs (a leg). Returns the output only if it has the right amount
   * and the recipient can spend it. A gift can have either its subaddress's target key or a hashed one.
   */
  async #findLeg(
    { contents }: Occupant,
    leg: Leg,
    txPrivateKey: Scalar,
  ): Promise<RecordedOutput | undefined> {
    const keyed = keyedLeg(leg, txPrivateKey);
    const txOut = await contents(keyed.publicKey);
    if (txOut === undefined) return undefined;
    const isSpendable =
      equalBytes(txOut.targetKey, keyed.targetKey) || (leg.role === "gift" && this.#hasGiftKey(txOut));
    if (!isSpendable) return undefined;
    const amount = amountOf(txOut, keyed.sharedSecret);
    return amount?.value === leg.amount.value && amount.tokenId === leg.amount.tokenId ? keyed : undefined;
  }
}
