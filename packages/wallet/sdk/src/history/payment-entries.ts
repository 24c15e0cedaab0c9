import { CHANGE_SUBADDRESS, shortAddressHash } from "@mobilecoin-ts/account";
import { copyWithToString } from "@mobilecoin-ts/account/internal/address-text";
import { equalBytes } from "@mobilecoin-ts/crypto";
import type { Amount } from "@mobilecoin-ts/transaction";
import { type MemoReader, readChangeMemo } from "../account/memo-reader.ts";
import type { AttemptSummary } from "../payments/journal/attempt.ts";
import { isOpen, type PaymentSummary } from "../payments/journal/state.ts";
import type { PaymentOutput } from "../payments/model/outputs.ts";
import { sumOf } from "../payments/plan/inputs.ts";
import { type Explanation, type Flows, locateEntry, selectFlows, sumFlows } from "./block-flows.ts";
import type { HistoryCounterparty, HistoryEntry } from "./entry.ts";
import { readMemoEntries } from "./memo-entries.ts";
import { describeOwnSwap } from "./own-swap.ts";

const KINDS = {
  pay: "sent",
  merge: "merge",
  fundGift: "giftFunded",
  claimGift: "giftReceived",
  cancelGift: "giftCancelled",
  swap: "swap",
  cancelSwap: "swapCancelled",
} as const;

type Description = Omit<HistoryEntry, "origin" | "outputKeys">;

/** Returns the entry for a stored payment, or undefined if none of its transactions is part of `block`. */
export function explainPayment(
  memos: MemoReader,
  block: Flows,
  record: PaymentSummary,
): Explanation | undefined {
  const { state, terms } = record;
  const isPaid = state.kind === "paid" && state.blockIndex === block.blockIndex;
  if (!isPaid && !isOpen(record)) return undefined;
  for (const attempt of record.attempts.toReversed()) {
    const outputKeys = attempt.outputs.map(({ publicKey }) => publicKey);
    const flows = selectFlows(block, [...attempt.keyImages, ...attempt.inputs], outputKeys);
    if (flows.received.length + flows.spent.length === 0) continue;
    const lacksInputs = flows.spent.length < countOwnInputs(flows, attempt, terms.purpose);
    const isUnverified = lacksInputs && memos.mayHaveSpentMore(block.blockIndex, attempt.feeTokenId);
    if (!isPaid && ((lacksInputs && !isUnverified) || !mayHaveLanded(flows, attempt))) continue;
    const description =
      terms.purpose === "adopted"
        ? describeAdopted(memos, flows, attempt, isUnverified)
        : describeBuilt(
            memos,
            flows,
            attempt,
            { ...terms, purpose: terms.purpose },
            { lacksInputs, isUnverified },
          );
    const origin = isPaid ? "thisStore" : "unsettled";
    return {
      flows,
      entry: { ...description, origin, paymentId: record.id, attemptId: attempt.id, outputKeys },
    };
  }
  return undefined;
}

/** Returns the number of a transaction's inputs that belong to the account. */
function countOwnInputs(
  flows: Flows,
  { keyImages, inputs, outputs }: AttemptSummary,
  purpose: PaymentSummary["terms"]["purpose"],
): number {
  // The maker's outputs have no recorded amounts. If the account received one, it has taken its own offer.
  const isMaker = outputs.some((output) => output.amount === undefined && findReceived(flows, output));
  const hasOthersInput = purpose === "claimGift" || (purpose === "swap" && !isMaker);
  return Math.max(keyImages.length, inputs.length) - Number(hasOthersInput);
}

/**
 * Returns whether the account received everything that a live attempt returns to it. Spent inputs are not enough, because
 * another device's transaction can spend the same ones.
 */
function mayHaveLanded(flows: Flows, { outputs, failure, tombstoneBlock }: AttemptSummary): boolean {
  if (failure !== undefined || tombstoneBlock <= flows.blockIndex) return false;
  if (flows.received.length + flows.locks.length === 0) return false;
  return outputs.every((output) => {
    if (output.amount === undefined || output.role === "lock" || isPayee(output)) return true;
    // Change of value 0 can be recorded as a lock.
    if (
      output.amount.value === 0n &&
      flows.locks.some(({ publicKey }) => equalBytes(publicKey, output.publicKey))
    )
      return true;
    const found = findReceived(flows, output)?.amount;
    return found?.value === output.amount.value && found.tokenId === output.amount.tokenId;
  });
}

interface InputGaps {
  /** Whether the flows lack one of the account's inputs. */
  readonly lacksInputs: boolean;
  /** Whether the reason may be that the wallet lacks its key image. */
  readonly isUnverified: boolean;
}

function describeBuilt(
  memos: MemoReader,
  flows: Flows,
  { outputs, fee: feeValue, feeTokenId }: AttemptSummary,
  { purpose, tokenId, amount: value }: PaymentSummary["terms"] & { readonly purpose: keyof typeof KINDS },
  { lacksInputs, isUnverified }: InputGaps,
): Description {
  const fee = { value: feeValue, tokenId: feeTokenId };
  // Every payment has at least one leg, and the legs come first.
  const leg = outputs[0]!;
  const addsFee = purpose === "pay" || purpose === "fundGift";
  // This is the output whose memo describes the payment, so the id is the same without the store.
  const anchor = (addsFee && outputs.find(({ role }) => role === "change")) || leg;
  if (purpose === "swap" && costsOnly(flows, fee))
    return { ...locateEntry(flows, anchor.publicKey), ...describeOwnSwap(flows.received, fee) };
  const change = findReceived(flows, anchor);
  const memo = change && readChangeMemo(change);
  const payees = listPayees(memos, flows, outputs);
  let kind: HistoryEntry["kind"] = KINDS[purpose];
  if (kind === "sent" && outputs.every(({ role }) => role !== "payee")) kind = "burn";
  if (kind === "sent" && payees.every(({ subaddressIndex }) => subaddressIndex !== undefined))
    kind = "selfTransfer";
  // A transaction's inputs add up to its outputs and its fee.
  const derivesInputs = isUnverified && addsFee;
  const spent = derivesInputs
    ? [{ amount: fee }, ...outputs.flatMap(({ amount }) => (amount ? { amount } : []))]
    : flows.spent;
  return {
    ...locateEntry(flows, anchor.publicKey),
    kind,
    amount: { value: addsFee || kind === "swap" ? value : value - feeValue, tokenId },
    proceeds: kind === "swap" ? leg.amount : undefined,
    fee,
    balanceChanges: sumFlows({ received: flows.received, spent }),
    counterparties: payees,
    payeeCount: payees.length,
    subaddressIndex: kind === "giftReceived" ? change?.subaddressIndex : undefined,
    paymentRequestId: memo !== undefined && "paymentRequestId" in memo ? memo.paymentRequestId : undefined,
    ...(lacksInputs && !derivesInputs && { isIncomplete: true }),
  };
}

/** Returns whether `fee` is the only effect that flows have on the balances. */
function costsOnly(flows: Flows, fee: Amount): boolean {
  return sumFlows({ received: [...flows.received, { amount: fee }], spent: flows.spent }).length === 0;
}

/** Describes a transaction whose terms the journal does not know, from its memo or else from its effect on the balance. */
function describeAdopted(
  memos: MemoReader,
  flows: Flows,
  attempt: AttemptSummary,
  isUnverified: boolean,
): Description {
  const entries = readMemoEntries(memos, flows, true);
  const balanceChanges = sumFlows({
    received: entries.flatMap((entry) => entry.balanceChanges.map((amount) => ({ amount }))),
    spent: [],
  });
  const stated = entries.find(({ fee }) => fee !== undefined);
  const loss = balanceChanges.find(({ value }) => value < 0n);
  const gain = balanceChanges.find(({ value }) => value > 0n);
  const losesOnlyFee = gain === undefined && loss?.value === -attempt.fee;
  if (stated !== undefined) {
    const isReturned = losesOnlyFee && stated.kind === "sent" && stated.amount.value > 0n;
    return { ...stated, kind: isReturned ? "selfTransfer" : stated.kind, balanceChanges };
  }
  const tokenId = loss?.tokenId ?? attempt.feeTokenId;
  const hasAllInputs = flows.spent.length === attempt.keyImages.length;
  // Only a swap is expected to have an input from another account.
  const ownInputs = attempt.keyImages.length - Number(loss !== undefined && gain !== undefined);
  const hasChange = flows.received.length + flows.locks.length > 0;
  const unnamed = {
    ...locateEntry(flows, attempt.outputs[0]?.publicKey ?? tokenId),
    counterparties: [],
    balanceChanges,
    // Without change, the loss may include it.
    isIncomplete: isUnverified || !hasChange || flows.spent.length < ownInputs,
  };
  if (loss === undefined && gain !== undefined) {
    const sole = entries.length === 1 ? entries[0] : undefined;
    // An adopted transaction is the account's own, so its gain is income only if a memo names a gift or a sender.
    if (sole?.kind === "giftReceived" || sole?.counterparties.length) return sole;
    return { ...unnamed, id: sole?.id ?? unnamed.id, kind: "selfTransfer", amount: sole?.amount ?? gain };
  }
  // If another account supplied an input, the ledger does not show who paid the fee.
  const paysFee = hasAllInputs && tokenId === attempt.feeTokenId;
  const fee = paysFee ? { value: attempt.fee, tokenId } : undefined;
  if (paysFee && losesOnlyFee) {
    const moved = flows.received.filter(({ subaddressIndex }) => subaddressIndex !== CHANGE_SUBADDRESS);
    const value = sumOf(moved.length > 0 ? moved : flows.received);
    return { ...unnamed, kind: "selfTransfer", amount: { value, tokenId }, fee };
  }
  const amount = { value: loss === undefined ? 0n : -loss.value - (fee?.value ?? 0n), tokenId };
  return { ...unnamed, kind: gain === undefined ? "sent" : "swap", amount, proceeds: gain, fee };
}

/** Returns a counterparty for each payee among a payment's outputs. */
export function listPayees(
  memos: MemoReader,
  flows: Flows,
  outputs: readonly PaymentOutput[],
): readonly HistoryCounterparty[] {
  return outputs.flatMap((output) => {
    const { recipient, amount } = output;
    if (recipient === undefined || !isPayee(output)) return [];
    const address = copyWithToString(recipient);
    const subaddressIndex = findReceived(flows, output)?.subaddressIndex;
    return { ...memos.identify(shortAddressHash(address)), address, amount, subaddressIndex };
  });
}

function isPayee({ role }: PaymentOutput): boolean {
  return role === "payee" || role === "burn";
}

function findReceived({ received }: Flows, { publicKey }: PaymentOutput) {
  return received.find(({ txOut }) => equalBytes(txOut.publicKey, publicKey));
}
