import { bytesToHex, readU64le } from "@mobilecoin-ts/crypto";
import { abortable } from "@mobilecoin-ts/runtime";
import { DefragmentationMemoBuilder, RING_SIZE } from "@mobilecoin-ts/transaction";
import type { WalletTxOut } from "../account/outputs/wallet-tx-out.ts";
import { SdkError } from "../error.ts";
import type { PaymentContext } from "./context.ts";
import type { PaymentRecord } from "./journal/state.ts";
import { type AmountLike, amountWithToken, readValue } from "./model/arguments.ts";
import { insufficientFunds, outputReserved } from "./model/errors.ts";
import type { FeeOptions, WaitOptions } from "./model/prepared-payment.ts";
import type { PaymentTerms } from "./model/terms.ts";
import type { Payment } from "./payment.ts";
import { sumOf } from "./plan/inputs.ts";
import type { Intent } from "./plan/intent.ts";
import { requireRingMembers } from "./plan/mixins.ts";
import { type Conditions, planMerges } from "./plan/output-planner.ts";
import { requireAcceptableFee } from "./plan/planner.ts";

export interface MergeGoal {
  /** The amount to be paid once merging is complete, excluding the fee for that payment. */
  readonly amount: AmountLike;
  /** The token to merge. Defaults to the token of `amount`, or 0 if `amount` does not specify one. */
  readonly tokenId?: bigint;
  /**
   * The target number of outputs. Merging stops once this many outputs can cover the amount. Defaults to a payment's
   * input limit. Use 1 to prepare for a swap offer.
   */
  readonly outputs?: number;
}

/** A proposed self-payment that merges several outputs into one. */
export interface MergeStep {
  /** The estimated number of remaining steps, including this one. */
  readonly stepsLeft: number;
  /** The number of outputs that this step merges. */
  readonly outputs: number;
  /** The token of `amount` and `fee`. */
  readonly tokenId: bigint;
  /** The total value of the merged outputs, in smallest units. */
  readonly amount: bigint;
  /** The fee in smallest units, which is deducted from the merged value. */
  readonly fee: bigint;
  /**
   * Sends the merge. The wallet tracks it to completion even if the caller requests no further steps. Throws the same
   * errors as `OpenWallet.pay`.
   */
  readonly approve: () => Promise<Payment>;
}

/** Implements `OpenWallet.merge`. */
export async function* mergeSteps(
  core: PaymentContext,
  goal: MergeGoal,
  { maxFee, ...waiting }: FeeOptions & WaitOptions,
): AsyncGenerator<MergeStep, void> {
  const defragId = readU64le(core.random(8));
  for (;;) {
    await waitForPending(core, ({ purpose }) => purpose === "merge", waiting);
    const plan = await planMerge(core, goal, { maxFee, signal: waiting.signal });
    if (plan === undefined) return;
    const { inputs, ...step } = plan;
    let approved: Promise<Payment> | undefined;
    const approve = () => {
      const pay = () => {
        const intent = mergeIntent(core, plan, defragId);
        return core.runSpendingCall({ id: intent.id, signal: waiting.signal }, () =>
          core.pay(intent, waiting),
        );
      };
      approved = approved?.catch(pay) ?? pay();
      return approved;
    };
    yield { ...step, outputs: inputs.length, approve };
    if (approved === undefined) return;
    await approved;
  }
}

/** Selects the inputs of a move among the outputs that no open payment uses. An empty result sends nothing. */
export type SelectMove = (unused: readonly WalletTxOut[], conditions: Conditions) => readonly WalletTxOut[];

/** Implements `WalletInternals.moveOutputs`. */
export async function moveOutputs(
  core: PaymentContext,
  tokenId: bigint,
  select: SelectMove,
  waiting: WaitOptions,
): Promise<Payment | undefined> {
  const { drafter, journal, planner } = core.pipeline;
  const { inputs, fee } = await drafter.exclusively(async () => {
    const conditions = await planner.readConditions(tokenId);
    return { inputs: select(planner.listUnused(tokenId), conditions), fee: conditions.fee };
  }, waiting.signal);
  if (inputs.length === 0) return undefined;
  const plan = { stepsLeft: 1, inputs, tokenId, amount: sumOf(inputs), fee };
  const merge = mergeIntent(core, plan, readU64le(core.random(8)));
  const id = `move ${merge.id}`;
  const requireInputs = () => {
    if (journal.open.has(id)) return inputs;
    // A payment that was built since the selection has priority, even if it has not been submitted.
    const unused = new Set(planner.listUnused(tokenId).map(({ globalIndex }) => globalIndex));
    if (!inputs.every(({ globalIndex }) => unused.has(globalIndex))) throw outputReserved();
    return inputs;
  };
  const intent = { ...merge, id, inputs: requireInputs };
  return core.runSpendingCall({ id, signal: waiting.signal }, () => core.pay(intent, waiting));
}

/** Returns whether `moveOutputs` sent the merge with this payment id. */
export function isMoveId(id: string): boolean {
  return /^move merge [0-9a-f]{32}$/.test(id);
}

export interface NextMerge extends Pick<MergeStep, "stepsLeft" | "tokenId" | "amount" | "fee"> {
  readonly inputs: readonly WalletTxOut[];
}

/**
 * Waits until none of the selected payments that were requested so far is being built, waiting or pending. This includes
 * the stored payments of other processes. Later requests do not extend the wait, so they cannot starve the caller.
 */
export async function waitForPending(
  { pipeline }: PaymentContext,
  isSelected: (terms: PaymentTerms) => boolean,
  waiting: WaitOptions,
): Promise<void> {
  await pipeline.resume();
  const { open } = pipeline.journal;
  const isInProgress = ({ state: { kind } }: PaymentRecord) => kind === "pending" || kind === "waiting";
  const calls = pipeline.tracker.calls
    .listAll()
    .filter(({ kind }) => kind === "send")
    .filter(({ id, terms = open.get(id)?.terms }) => terms !== undefined && isSelected(terms));
  const stored = [...open.values()].filter((record) => isSelected(record.terms) && isInProgress(record));
  await abortable(Promise.all(calls.map(({ finished }) => finished)), waiting.signal);
  for (const { id } of [...calls, ...stored]) {
    const record = open.get(id);
    if (record !== undefined && isInProgress(record))
      await pipeline.waitForEnd(id, waiting, (latest) => !isInProgress(latest));
  }
}

interface MergeOptions {
  readonly maxFee: AmountLike | undefined;
  readonly signal: AbortSignal | undefined;
  /** Whether to spend the inputs of prepared payments if that saves a merge. By default, they are the last resort. */
  readonly isCheapest?: boolean;
}

/**
 * Returns the next merge, or undefined if the goal is reached.
 *
 * @throws SdkError `InvalidPayment`, `UnknownToken` or `InsufficientFunds`. `InsufficientFunds` is also thrown if the
 * merge fee exceeds the value that merging adds.
 */
export function planMerge(core: PaymentContext, goal: MergeGoal, options: MergeOptions) {
  const outputs = goal.outputs ?? 1;
  if (!(outputs >= 1))
    throw new SdkError("InvalidPayment", `expected outputs to be at least 1, got ${outputs}`);
  const { value: amount, tokenId } = amountWithToken(core.network, goal.amount, goal.tokenId);
  const maxFee = readValue(core.network, options.maxFee, tokenId, "maxFee");
  const { drafter, planner } = core.pipeline;
  return drafter.exclusively(async (): Promise<NextMerge | undefined> => {
    const { blockCount } = core.source.outputs;
    const conditions = await planner.readConditions(tokenId);
    const { fee, txOutCount } = conditions;
    const largest = planner
      .available(tokenId)
      .filter(({ amount: { value } }) => value > 0n)
      .sort((a, b) => Number(b.amount.value - a.amount.value));
    const unused = new Set(planner.listUnused(tokenId));
    const listValues = (group: readonly WalletTxOut[]) => group.map(({ amount: { value } }) => value);
    const plans = [largest.filter((output) => unused.has(output)), largest].flatMap((group) => {
      const plan = planMerges(listValues(group), amount + fee, conditions, {
        maxInputs: goal.outputs ?? undefined,
      });
      return plan === undefined ? [] : [{ stepsLeft: plan.merges, inputs: group.slice(0, plan.inputs) }];
    });
    const fewest = Math.min(...plans.map(({ stepsLeft }) => stepsLeft));
    if (fewest === 0) return undefined;
    const plan = plans.find(({ stepsLeft }) => stepsLeft === fewest || !options.isCheapest);
    if (plan !== undefined) {
      requireAcceptableFee(fee, { maxFee });
      return { ...plan, tokenId, amount: sumOf(plan.inputs), fee };
    }
    if (largest.length > 0) requireRingMembers(RING_SIZE, txOutCount);
    const error = insufficientFunds(
      "the balance does not cover the amount and the fees for merging",
      { tokenId, amount, fee },
      listValues(largest),
    );
    throw planner.explainShortfall(error, { terms: { tokenId, amount } }, blockCount);
  }, options.signal);
}

/**
 * Returns the intent for a merge. It creates the merged output and a zero-value decoy output. Both go to the change
 * subaddress, where wallets trust their memos (MCIP 61).
 */
export function mergeIntent(
  { random }: PaymentContext,
  { inputs, tokenId, amount, fee }: NextMerge,
  defragId: bigint,
): Intent {
  return {
    id: `merge ${bytesToHex(random(16))}`,
    // Every attempt spends the same inputs, so a merge needs no lock.
    isUnkeyed: true,
    terms: { purpose: "merge", tokenId, amount, recipients: [], detail: "" },
    fee,
    inputs: () => inputs,
    memoBuilder: () => new DefragmentationMemoBuilder(defragId),
  };
}
