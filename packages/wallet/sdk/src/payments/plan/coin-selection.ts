import { MAX_INPUTS, RING_SIZE, selectInputs } from "@mobilecoin-ts/transaction";
import type { UnverifiedTxOut } from "../../account/outputs/wallet-tx-out.ts";
import { formatTokenAmount } from "../../amounts.ts";
import { insufficientFunds, needsMerging } from "../model/errors.ts";
import type { PaymentInput } from "./inputs.ts";
import { sumOf } from "./inputs.ts";
import { countInputSlots, MAX_VALUE, planMerges } from "./output-planner.ts";

/**
 * The default target number of unspent outputs per token. It equals the input limit of a transaction, so the whole balance can
 * be sent in one transaction, and payments can still run concurrently. If the account has more outputs than this,
 * payments consolidate the smallest ones.
 */
const TARGET_OUTPUT_COUNT = MAX_INPUTS;

/**
 * The largest range proof that a phone can build quickly, measured in amounts. A proof covers the inputs, the payment
 * and the change, and its size is rounded up to a power of two.
 *
 * Inputs added to consolidate small outputs must fit in a proof of this size. If the payment already needs a larger
 * proof, they can fill that one.
 */
const FAST_PROOF_SIZE = 8;

export interface InputChoiceOptions {
  /** The token's unspent outputs that no other payment has reserved, oldest first. */
  readonly free: readonly UnverifiedTxOut[];
  /**
   * Groups of outputs to fall back on if `free` does not cover the amount. They are added one group at a time, as
   * needed.
   */
  readonly fallbacks?: readonly (readonly UnverifiedTxOut[])[];
  /** The outputs that the payment must spend. */
  readonly fixed: readonly PaymentInput[];
  readonly tokenId: bigint;
  readonly amount: bigint;
  /** The fee, or 0 if it is not paid from these outputs. */
  readonly fee: bigint;
  /** The fee for each merge transaction. Defaults to `fee`. */
  readonly mergeFee?: bigint;
  /** The network's fee, for which `merge` prepares. Defaults to `fee`. */
  readonly minimumFee?: bigint | undefined;
  /** The number of inputs that other parties contribute. */
  readonly otherInputs?: number;
  /**
   * The number of lock outputs (zero-value outputs that enforce the idempotency key). They count toward the range
   * proof's size.
   */
  readonly locks?: number;
  /** The number of outputs in the ledger. Rings cannot share members, so a small ledger limits the number of inputs. */
  readonly txOutCount: bigint;
  readonly targetOutputCount?: number | undefined;
}

/**
 * Performs coin selection. Returns the oldest outputs that cover the payment. If the account has many outputs, the
 * result also includes the smallest outputs, which are consolidated into the change at no extra cost.
 *
 * @throws SdkError `InsufficientFunds` or `WouldNeedDefragmentation`.
 */
export function chooseInputs(options: InputChoiceOptions): readonly PaymentInput[] {
  const {
    free,
    fallbacks = [],
    fixed,
    tokenId,
    amount,
    fee,
    mergeFee = fee,
    minimumFee = fee,
    otherInputs = 0,
    txOutCount,
  } = options;
  const target = amount + fee - sumOf(fixed);
  if (target <= 0n) return fixed;
  const limit = Math.max(1, countInputSlots(txOutCount) - otherInputs - fixed.length);
  const isCandidate = (output: UnverifiedTxOut) => output.amount.value > 0n && !fixed.includes(output);
  const preferred = free.filter(isCandidate);
  let candidates = preferred;
  let values = candidates.map((output) => output.amount.value);
  let narrow = selectInputs(values, target, limit);
  for (const group of fallbacks) {
    if (narrow.result === "selected") break;
    candidates = [...candidates, ...group.filter(isCandidate)];
    values = candidates.map((output) => output.amount.value);
    narrow = selectInputs(values, target, limit);
  }
  // `MergeGoal.outputs` cannot express the inputs that the merges' own outputs make possible on a small ledger.
  const maxInputs = otherInputs > 0 ? limit : undefined;
  const merging =
    narrow.result === "wouldNeedDefragmentation" &&
    planMerges(
      values,
      target,
      { fee: mergeFee, txOutCount },
      { maxInputs, otherInputs: otherInputs + fixed.length },
    );
  // If the only problem is that the ledger has too few outputs, let ring selection report that error later.
  const selection = merging === undefined ? selectInputs(values, target, MAX_INPUTS - otherInputs) : narrow;
  if (selection.result === "selected") {
    const chosen = [...fixed, ...selection.positions.map((position) => candidates[position]!)];
    return [...chosen, ...consolidationInputs(preferred, chosen, options)];
  }
  if (merging === undefined || merging === false) {
    const spendable = [...fixed.map((input) => input.amount.value), ...values];
    throw insufficientFunds(
      "the spendable balance does not cover the amount and the fee",
      options,
      spendable,
    );
  }
  const { merges, inputs, mergeAmount } = merging;
  const facts = { outputs: candidates.length, merges, mergeAmount, mergeFee };
  if (maxInputs !== undefined) {
    throw needsMerging(
      `the price is spread over more than the ${limit} outputs that a swap can spend; pass this error's \`data.goal\` to \`merge\` first`,
      { ...facts, goal: { amount, tokenId, outputs: maxInputs } },
    );
  }
  const again = merges === 1 ? "" : `; ${merges} such merges are needed`;
  const extraFee = fee > minimumFee ? fee - minimumFee : 0n;
  throw needsMerging(
    `the amount is spread over more than the ${limit} outputs that one payment can spend; first pay ` +
      `${formatTokenAmount(mergeAmount, tokenId)} to yourself, which merges ${inputs} outputs into one and costs ` +
      `${formatTokenAmount(mergeFee, tokenId)}${again}`,
    { ...facts, goal: { amount: amount + extraFee, tokenId } },
  );
}

/**
 * Returns the account's smallest outputs as extra inputs, so that the payment consolidates them. The count is capped so
 * that the transaction's rings use at most half of the ledger's outputs.
 */
function consolidationInputs(
  candidates: readonly UnverifiedTxOut[],
  chosen: readonly PaymentInput[],
  {
    amount,
    fee,
    otherInputs = 0,
    locks = 0,
    txOutCount,
    targetOutputCount = TARGET_OUTPUT_COUNT,
  }: InputChoiceOptions,
): readonly UnverifiedTxOut[] {
  const others = candidates.filter((output) => !chosen.includes(output));
  const outputCount = 2 + locks;
  const proven = chosen.length + otherInputs + outputCount;
  const room = Math.max(FAST_PROOF_SIZE, 2 ** Math.ceil(Math.log2(proven))) - outputCount;
  const maxCount =
    Math.min(room, MAX_INPUTS, Number(txOutCount / BigInt(2 * RING_SIZE)) + otherInputs) - otherInputs;
  // Add 1, because the payment's change becomes another unspent output.
  const count = Math.min(maxCount - chosen.length, others.length + 1 - targetOutputCount);
  if (count <= 0) return [];
  let change = sumOf(chosen) - amount - fee;
  return smallest(others, count).filter((output) => {
    change += output.amount.value;
    return change <= MAX_VALUE;
  });
}

/**
 * Returns the `count` smallest outputs in ascending order, with ties ordered oldest first. It avoids a full sort,
 * because an account may have a very large number of outputs.
 */
function smallest(outputs: readonly UnverifiedTxOut[], count: number): readonly UnverifiedTxOut[] {
  const found: UnverifiedTxOut[] = [];
  for (const output of outputs) {
    const last = found.at(-1);
    if (found.length === count && last !== undefined && last.amount.value <= output.amount.value) continue;
    const insertAt = found.findIndex(({ amount }) => amount.value > output.amount.value);
    found.splice(insertAt < 0 ? found.length : insertAt, 0, output);
    if (found.length > count) found.pop();
  }
  return found;
}
