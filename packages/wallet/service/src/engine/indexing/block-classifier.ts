/**
 * Decides which outputs are deposits. A deposit has a nonzero value, and brings funds to one of the account's addresses, from
 * outside the account or from another of its addresses. docs/internals/adr/0014 explains why these rules are safe.
 *
 * The first rule that matches an output applies:
 *
 *  1. It has no value, like the lock of an idempotency key: internal.
 *  2. It is on the change subaddress, and claims a gift that the account did not fund: deposit.
 *  3. It is on a reserved subaddress, like ordinary change, SDK merges and funded gifts: internal.
 *  4. The account spent none of its token in the block: deposit, whatever its memo says.
 *  5. It has a gift sender memo: deposit.
 *  6. It has an authentic sender memo from the receiving address itself: internal.
 *  7. It has any other sender memo: deposit. This includes a withdrawal to another customer of the same account.
 *  8. It has a change or merge memo that adds up to inputs that the account spent in the block: internal. It is uncertain if
 *     such memos do not add up to the block's remaining inputs.
 *  9. It has any other change or merge memo: deposit, because the memo is forged. It is uncertain if its inputs could be
 *     hidden: on an unassigned address, before an imported account's first block, or in blocks that no recovery has scanned.
 *
 * The remaining outputs have no memo:
 *
 * 10. A change memo is consistent with its address having paid itself, alone or in a batch: uncertain.
 * 11. It is worth at least the inputs that the change subaddress does not account for: deposit.
 * 12. Some inputs have no change memo, and the account has funds on unassigned addresses: uncertain.
 * 13. Its subaddress spent more than its value in the block: uncertain, unless change memos explain all inputs, and each of
 *     their outputs is worth at least all such outputs together.
 * 14. The change can be on the change subaddress, or in outputs on paying subaddresses that are worth at least as much: deposit.
 * 15. No other output can be the change: uncertain.
 *
 * A payment's sender is its spend subaddress, or otherwise the main address, whichever outputs funded it. The sender of a v1
 * split is the address of the output that it splits.
 *
 * Without key images, any earlier output may have been spent in any block. A view-only account therefore has these rules until
 * its key images are synced, and its uncertain outputs are then classified again:
 *
 * - An output with a gift sender memo, or with a sender memo from another address, is a deposit.
 * - An output with a change or merge memo, or with a sender memo from the receiving address, is uncertain if earlier funds could
 *   cover it. View keys cannot authenticate a sender memo, so a payment from an address to itself stays uncertain. They cannot
 *   derive a subaddress's Fog signature either, so with Fog that payment is a deposit.
 * - An output without a memo is uncertain if the earlier funds of its own subaddress could cover it. For subaddresses 0 and 1,
 *   the funds of the whole account count. On an invoice's subaddress, it is a deposit.
 */

import {
  AccountKey,
  CHANGE_SUBADDRESS,
  DEFAULT_SUBADDRESS,
  FIRST_RESERVED_SUBADDRESS,
  GIFT_CODE_SUBADDRESS,
  shortAddressHash,
} from "@mobilecoin-ts/account";
import { equalBytes } from "@mobilecoin-ts/crypto";
import { isInvoiceIndex } from "@mobilecoin-ts/sdk/internal";
import { MAX_INPUTS, type Memo, validateSenderMemo } from "@mobilecoin-ts/transaction";
import { sumValues } from "../../model/amounts.ts";
import type { UncertaintyReason } from "../../model/engine.ts";
import { readMemo, readOutlay } from "../../model/memos.ts";
import type { PlacedTxo } from "../../model/records/own-txo.ts";
import { type AddressOwner, addressOf } from "./assigned-addresses.ts";

/**
 * The subaddress index for legacy change. Older wallets send the change from every payment either to this subaddress or
 * to the default subaddress.
 */
const LEGACY_CHANGE_SUBADDRESS = 1n;

export type Verdict = "deposit" | "internal" | UncertaintyReason;

/** The parts of an output that decide its verdict. A transaction's outputs have them before they are in a block. */
export type ClassifiedOutput = Pick<
  PlacedTxo,
  "txOut" | "amount" | "subaddressIndex" | "memo" | "memoPayload"
>;

/**
 * The information that an account's keys reveal about the account's activity in one block, for a single token. All
 * amounts are in that token.
 */
export interface BlockFacts {
  /** The account's outputs that are known to have been spent in the block. */
  readonly inputs: readonly Pick<PlacedTxo, "amount" | "subaddressIndex">[];
  /** The outputs that the account received in the block. Empty if there are no inputs to account for. */
  readonly outputs: readonly ClassifiedOutput[];
  /**
   * Returns the total value of earlier outputs whose key images are still unknown. If `subaddressIndex` is set, only
   * the outputs of that subaddress count.
   */
  readonly unverified: (subaddressIndex?: bigint) => bigint;
  /** The value of earlier outputs on subaddresses that are not tracked. */
  readonly orphaned: bigint;
  /** Whether the account may have received funds in blocks that were not scanned. */
  readonly hasUnscannedPast: boolean;
  /** Returns the hash that identifies one of the account's addresses in memos. */
  readonly addressHash: (subaddressIndex: bigint) => Uint8Array;
  /**
   * Returns whether an output's sender memo was written by the same address that received the output. Returns undefined
   * if the account has only view keys.
   */
  readonly isSelfAuthenticated: (output: ClassifiedOutput) => boolean | undefined;
}

/** Returns the facts that depend only on an account's keys. */
export function createKeyFacts(owner: AddressOwner): Pick<BlockFacts, "addressHash" | "isSelfAuthenticated"> {
  const { keys } = owner;
  return {
    addressHash: (subaddressIndex) => shortAddressHash(addressOf(owner, subaddressIndex)),
    isSelfAuthenticated({ memoPayload, subaddressIndex, txOut }) {
      if (!(keys instanceof AccountKey)) return undefined;
      const address = addressOf(owner, subaddressIndex);
      const viewPrivateKey = keys.subaddressViewPrivateKey(subaddressIndex);
      return validateSenderMemo(memoPayload, address, viewPrivateKey, txOut.publicKey);
    },
  };
}

interface ReadOutput {
  readonly subaddressIndex: bigint;
  readonly value: bigint;
  readonly memo: Memo | undefined;
}

/** A breakdown of how the account's outputs in a block account for the inputs that it spent in that block. */
interface Accounting {
  /** The input value that is not accounted for by memos on the change subaddress. */
  readonly unexplained: bigint;
  /**
   * The maximum amount that a transaction could have spent without leaving a memo on the change subaddress. It includes
   * funds whose key images are unknown.
   */
  readonly room: bigint;
  /**
   * The outputs on ordinary subaddresses that claim to be change: each has a change memo that matches some of the
   * inputs.
   */
  readonly claims: readonly ReadOutput[];
  /** Whether the outputs in `claims` account for exactly the remaining inputs. */
  readonly isBalanced: boolean;
  /** The outputs that have no memo and could have been funded by inputs from the same subaddress. */
  readonly candidates: readonly ReadOutput[];
  readonly reserved: readonly ReadOutput[];
}

/** Classifies the outputs of one token that an account received in one block. */
export class BlockClassifier {
  readonly #facts: BlockFacts;
  readonly #spent: bigint;
  readonly #unknown: bigint;
  #accounting: Accounting | undefined;
  #inputSums: ReadonlySet<bigint> | undefined;

  constructor(facts: BlockFacts) {
    this.#facts = facts;
    this.#spent = sumValues(facts.inputs);
    this.#unknown = facts.unverified() + facts.orphaned;
  }

  classify(output: ClassifiedOutput): Verdict {
    const read = readOutput(output);
    const { subaddressIndex, value, memo } = read;
    if (value === 0n) return "internal";
    if (subaddressIndex >= FIRST_RESERVED_SUBADDRESS) return this.#classifyReserved(read);
    const cost = claimedCost(read);
    if (cost !== undefined) return this.#classifyClaim(cost);
    // An output that is worth at least as much as everything the account may have spent cannot be the account's own.
    if (value >= this.#spent + this.#unknown || memo?.kind === "giftCodeSender") return "deposit";
    if (memo === undefined || !("senderHash" in memo)) return this.#classifyUnmarked(read);
    if (!equalBytes(memo.senderHash, this.#facts.addressHash(subaddressIndex))) return "deposit";
    const isAuthentic = this.#facts.isSelfAuthenticated(output);
    if (isAuthentic === undefined) return this.#uncertain;
    return isAuthentic ? "internal" : "deposit";
  }

  /** Returns whether a deposit appears to come from one of the account's own transactions. */
  isOwnTransfer(output: PlacedTxo): boolean {
    if (output.subaddressIndex === CHANGE_SUBADDRESS) return true;
    if (output.amount.value >= this.#spent) return false;
    const read = readOutput(output);
    const { memo } = read;
    if (memo === undefined || !("senderHash" in memo)) {
      const { unexplained, isBalanced, reserved, claims } = this.#account();
      const hasOnlyMemos = isBalanced || (unexplained === 0n && !reserved.some(isUnmarkedChange));
      return !hasOnlyMemos || [...reserved, ...claims].some((change) => this.#mayHavePaid(change, read));
    }
    const { inputs, addressHash } = this.#facts;
    const senders = new Set([DEFAULT_SUBADDRESS, ...inputs.map(({ subaddressIndex }) => subaddressIndex)]);
    return [...senders].some((index) => equalBytes(memo.senderHash, addressHash(index)));
  }

  get #uncertain(): UncertaintyReason {
    return this.#unknown > 0n ? "unknownSpends" : "ambiguous";
  }

  /**
   * Classifies an output on a reserved subaddress. When other wallets claim a gift, they send the funds to the change
   * subaddress. Such an output is a deposit unless the account funded the gift itself.
   */
  #classifyReserved({ subaddressIndex, value, memo }: ReadOutput): Verdict {
    if (subaddressIndex !== CHANGE_SUBADDRESS || memo?.kind !== "giftCodeSender") return "internal";
    const gift = value + memo.fee;
    const isOwnGift = this.#facts.inputs.some(
      (input) => input.subaddressIndex === GIFT_CODE_SUBADDRESS && input.amount.value === gift,
    );
    if (isOwnGift) return "internal";
    return this.#facts.unverified(GIFT_CODE_SUBADDRESS) >= gift ? "unknownSpends" : "deposit";
  }

  /**
   * Classifies an output that has a change memo. Any payer can write a change memo, so the memo is trusted only if the
   * account's inputs add up to the stated total.
   */
  #classifyClaim(cost: bigint): Verdict {
    const { room, isBalanced } = this.#account();
    if (cost <= room && this.#isSumOfInputs(cost)) return isBalanced ? "internal" : this.#uncertain;
    const mayBeFunded = this.#facts.hasUnscannedPast || (this.#unknown > 0n && cost <= room);
    return mayBeFunded ? "unknownSpends" : "deposit";
  }

  /** Classifies an output that no memo identifies as either a payment or change. */
  #classifyUnmarked(output: ReadOutput): Verdict {
    const { subaddressIndex, value } = output;
    const { unexplained, room, claims, isBalanced, candidates, reserved } = this.#account();
    if ([...reserved, ...claims].some((change) => this.#recordsPaymentToSelf(change, output)))
      return "ambiguous";
    if (value >= room) return "deposit";
    // An invoice can be paid again in the block that moves its funds. The move's memo accounts for those inputs.
    if (isInvoiceIndex(subaddressIndex) && unexplained === 0n) return "deposit";
    const spentHere = this.#spentFrom(subaddressIndex);
    const takesAnyChange = subaddressIndex <= LEGACY_CHANGE_SUBADDRESS;
    const unverified = this.#facts.unverified(takesAnyChange ? undefined : subaddressIndex);
    // The service sends no change to an invoice's subaddress, and other software does not know its index.
    if (
      unverified > 0n &&
      !isInvoiceIndex(subaddressIndex) &&
      value < unverified + (takesAnyChange ? this.#spent : spentHere)
    )
      return "unknownSpends";
    const claimed = sum(claims.map((claim) => claimedCost(claim) ?? 0n));
    const remaining = claimed > unexplained ? unexplained : unexplained - claimed;
    // If some inputs are not accounted for by a memo, their transaction may also have spent outputs of unassigned
    // addresses.
    if (remaining > 0n && this.#facts.orphaned > 0n) return "unknownSpends";
    // The rules below may mistake another customer's deposit for the change, and credit the change instead. This
    // happens only if the deposit is worth at least as much as the change, so the total credited never exceeds the
    // total received.
    const total = sum(candidates.map((candidate) => candidate.value));
    if (value < spentHere) {
      return isBalanced && claims.every((claim) => total <= claim.value) ? "deposit" : this.#uncertain;
    }
    const hasOtherChange = value <= total || reserved.some((change) => isUnmarkedChange(change));
    return value >= remaining || hasOtherChange ? "deposit" : this.#uncertain;
  }

  /**
   * Returns whether a change memo suggests that this output is a payment from an address to itself. The check relies on
   * the change memo because offline signers do not write sender memos.
   */
  #recordsPaymentToSelf(change: ReadOutput, output: ReadOutput): boolean {
    const payer = change.subaddressIndex === CHANGE_SUBADDRESS ? DEFAULT_SUBADDRESS : change.subaddressIndex;
    return payer === output.subaddressIndex && this.#mayHavePaid(change, output);
  }

  /**
   * Returns whether an output could belong to the payment that a change memo describes. The memo identifies only the
   * last payee.
   */
  #mayHavePaid({ memo }: ReadOutput, { subaddressIndex, value }: ReadOutput): boolean {
    if (memo === undefined || !("recipientHash" in memo)) return false;
    const paid = memo.totalOutlay - memo.fee;
    if (memo.recipientCount > 1) return value < paid;
    return value === paid && equalBytes(memo.recipientHash, this.#facts.addressHash(subaddressIndex));
  }

  #account(): Accounting {
    if (this.#accounting !== undefined) return this.#accounting;
    const { inputs } = this.#facts;
    const outputs = this.#facts.outputs.map(readOutput);
    const reserved = outputs.filter(({ subaddressIndex }) => subaddressIndex >= FIRST_RESERVED_SUBADDRESS);
    const ordinary = outputs.filter(({ subaddressIndex }) => subaddressIndex < FIRST_RESERVED_SUBADDRESS);
    const costs = reserved.map(trustedCost);
    // If the memos add up to more than the known inputs, some inputs must be unknown, so the memos cannot rule anything
    // out.
    let unexplained = sum(costs) > this.#spent ? this.#spent : this.#spent - sum(costs);
    // Every transaction needs an input. If the known change outputs account for all inputs, no input remains for a
    // transaction whose change went elsewhere.
    const changeCount = reserved.filter(
      (output) => isUnmarkedChange(output) || (claimedCost(output) ?? 0n) > 0n,
    ).length;
    if (inputs.length <= changeCount && this.#unknown === 0n) unexplained = 0n;
    const room = unexplained + this.#unknown;
    const claims = ordinary.filter((output) => {
      const cost = claimedCost(output);
      return cost !== undefined && cost <= room && this.#isSumOfInputs(cost);
    });
    const candidates = ordinary.filter(
      (output) =>
        isUnmarked(output) && output.value < room && output.value < this.#spentFrom(output.subaddressIndex),
    );
    const isBalanced = claims.length > 0 && sum(claims.map((one) => claimedCost(one) ?? 0n)) === unexplained;
    this.#accounting = { unexplained, room, claims, isBalanced, candidates, reserved };
    return this.#accounting;
  }

  #spentFrom(subaddressIndex: bigint): bigint {
    return sumValues(this.#facts.inputs.filter((input) => input.subaddressIndex === subaddressIndex));
  }

  /** Returns whether some subset of the inputs may add up to `total`. Returns false only if no such subset exists. */
  #isSumOfInputs(total: bigint): boolean {
    const { inputs } = this.#facts;
    if (total === 0n || total > this.#spent) return false;
    if (total === this.#spent || inputs.length > MAX_INPUTS) return true;
    if (this.#inputSums === undefined) {
      const sums = new Set([0n]);
      for (const { amount } of inputs) for (const partial of [...sums]) sums.add(partial + amount.value);
      this.#inputSums = sums;
    }
    return this.#inputSums.has(total);
  }
}

/** Returns whether an output may be a deposit. This keeps ordinary change out of the classification queue. */
export function mayBeDeposit({ subaddressIndex, memo }: PlacedTxo): boolean {
  if (subaddressIndex === CHANGE_SUBADDRESS) return memo?.kind === "giftCodeSender";
  return subaddressIndex < FIRST_RESERVED_SUBADDRESS;
}

/**
 * Extracts the fields that classification needs. Parses the raw memo, because the wallet hides change memos that are
 * not on the change subaddress.
 */
function readOutput({ subaddressIndex, amount: { value }, memo, memoPayload }: ClassifiedOutput): ReadOutput {
  return { subaddressIndex, value, memo: memo ?? readMemo(memoPayload) };
}

/** Returns the total of a transaction's inputs according to a change or merge memo, or undefined for other memos. */
function claimedCost({ value, memo }: ReadOutput): bigint | undefined {
  const outlay = readOutlay(memo);
  return outlay === undefined ? undefined : value + outlay;
}

/**
 * Returns the input value that an output on a reserved subaddress accounts for. Such an output can be trusted because
 * payers do not know the reserved addresses.
 */
function trustedCost(output: ReadOutput): bigint {
  const { subaddressIndex, value, memo } = output;
  if (subaddressIndex === GIFT_CODE_SUBADDRESS) return value;
  if (memo?.kind === "giftCodeFunding" || memo?.kind === "giftCodeCancellation") return value + memo.fee;
  return claimedCost(output) ?? 0n;
}

function isUnmarked({ memo }: ReadOutput): boolean {
  return (
    memo === undefined || !("senderHash" in memo || "totalOutlay" in memo || memo.kind === "giftCodeSender")
  );
}

function isUnmarkedChange({ subaddressIndex, memo }: ReadOutput): boolean {
  return subaddressIndex === CHANGE_SUBADDRESS && memo?.kind === "unused";
}

function sum(values: readonly bigint[]): bigint {
  return values.reduce((total, value) => total + value, 0n);
}
