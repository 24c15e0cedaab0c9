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
import { Payment } from "./payment.ts";
import { sumOf } from "./plan/inputs.ts";
import type { Intent } from "./plan/intent.ts";
import { readDefragId } from "./plan/merge-leases.ts";
import { requireRingMembers } from "./plan/mixins.ts";
import { type Conditions, planMerges } from "./plan/output-planner.ts";
import { requireAcceptableFee } from "./plan/planner.ts";
import { isShortfall } from "./plan/shortfall.ts";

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
   * Sends the merge. The wallet tracks it to completion even if the caller requests no further steps. If a concurrent call
   * has spent the step's outputs, it merges other outputs for at most the same fee, or returns the concurrent merge that
   * has reached the goal. Throws the same errors as `OpenWallet.pay`.
   */
  readonly approve: () => Promise<Payment>;
}

/** Implements `OpenWallet.merge`. */
export async function* mergeSteps(
  core: PaymentContext,
  goal: MergeGoal,
  { maxFee, ...waiting }: FeeOptions & WaitOptions,
): AsyncGenerator<MergeStep, void> {
  const outputs = goal.outputs ?? undefined;
  if (outputs !== undefined && !(outputs >= 1))
    throw new SdkError("InvalidPayment", `expected outputs to be at least 1, got ${outputs}`);
  const { value: amount, tokenId } = amountWithToken(core.network, goal.amount, goal.tokenId);
  const need = {
    terms: { tokenId, amount },
    maxFee: readValue(core.network, maxFee, tokenId, "maxFee"),
    outputs,
  };
  const defragId = readU64le(core.random(8));

  for (;;) {
    const position = await core.pipeline.journal.count();
    const planned = await findNextMerge(core, need, waiting);
    if (planned === undefined) return;
    const { inputs, blockCount, ...step } = planned;
    let plan = planned;
    const send = () => sendMerge(core, mergeIntent(core, plan, defragId), waiting);
    // The caller of a concurrent merge is about to spend its output.
    const isForeign = (output: WalletTxOut) =>
      output.blockIndex >= blockCount && readDefragId(output) !== undefined;
    const replace = async (error: unknown): Promise<Payment> => {
      if (!hasLostInputs(error)) throw error;
      const next = await findNextMerge(core, { ...need, maxFee: step.fee, isForeign }, waiting);
      if (next === undefined) return (await findPaidMerge(core, tokenId, position)) ?? Promise.reject(error);
      plan = next;
      return send().catch(replace);
    };
    let approved: Promise<Payment> | undefined;
    const approve = () => {
      // A repeated approval keeps its inputs, because the earlier merge may be the one that has spent them.
      approved = approved?.catch(send) ?? send().catch(replace);
      return approved;
    };
    yield { ...step, outputs: inputs.length, approve };
    if (approved === undefined) return;
    await approved;
  }
}

/** Sends a merge. An error has the merge's own id and outcome. */
export function sendMerge(core: PaymentContext, merge: Intent, waiting: WaitOptions): Promise<Payment> {
  return core.runSpendingCall({ id: merge.id, signal: waiting.signal }, () => core.pay(merge, waiting));
}

/** Returns whether a payment has failed because another one took an input. It never lands, and costs nothing. */
export function hasLostInputs(error: unknown): boolean {
  return error instanceof SdkError && error.is("SpentByAnotherPayment");
}

/** Returns the token's latest paid merge among the payments that the journal has stored from `position` on. */
async function findPaidMerge(
  core: PaymentContext,
  tokenId: bigint,
  position: number,
): Promise<Payment | undefined> {
  const { journal } = core.pipeline;
  const { records } = await journal.list(position, (await journal.count()) - position);
  const merge = records.findLast(({ terms, state }) => isMergeOf(terms, tokenId) && state.kind === "paid");
  return merge && new Payment(await journal.read(merge.id), core);
}

function isMergeOf(terms: PaymentTerms, tokenId: bigint): boolean {
  return terms.purpose === "merge" && terms.tokenId === tokenId;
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
  const plan = { inputs, tokenId, amount: sumOf(inputs), fee };
  const merge = mergeIntent(core, plan, readU64le(core.random(8)));
  const id = `move ${merge.id}`;
  const requireInputs = () => {
    if (journal.open.has(id)) return inputs;
    // A payment that was built since the selection has priority, even if it has not been submitted.
    const unused = new Set(planner.listUnused(tokenId).map(({ globalIndex }) => globalIndex));
    if (!inputs.every(({ globalIndex }) => unused.has(globalIndex))) throw outputReserved();
    return inputs;
  };
  return sendMerge(core, { ...merge, id, inputs: requireInputs }, waiting);
}

/** Returns whether `moveOutputs` sent the merge with this payment id. */
export function isMoveId(id: string): boolean {
  return /^move merge [0-9a-f]{32}$/.test(id);
}

export interface NextMerge extends Pick<MergeStep, "stepsLeft" | "tokenId" | "amount" | "fee"> {
  readonly inputs: readonly WalletTxOut[];
  /** The synced block count at which the merge was planned. */
  readonly blockCount: bigint;
}

function isInProgress({ state: { kind } }: PaymentRecord): boolean {
  return kind === "pending" || kind === "waiting";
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
  const calls = pipeline.tracker.calls
    .listAll()
    .filter(({ kind, terms }) => kind === "send" || terms !== undefined)
    .filter(({ id, terms = open.get(id)?.terms }) => terms !== undefined && isSelected(terms));
  const stored = [...open.values()].filter((record) => isSelected(record.terms) && isInProgress(record));
  await abortable(Promise.all(calls.map(({ finished }) => finished)), waiting.signal);
  for (const { id } of [...calls, ...stored]) {
    const record = open.get(id);
    if (record !== undefined && isInProgress(record))
      await pipeline.waitForEnd(id, waiting, (latest) => !isInProgress(latest));
  }
}

/** The payment that merges prepare for, and the limits on those merges. */
export interface MergeNeed extends Partial<Pick<Intent, "id" | "fee" | "maxFee">> {
  readonly terms: Pick<PaymentTerms, "tokenId" | "amount">;
  /** See `MergeGoal.outputs`. */
  readonly outputs?: number | undefined;
  readonly maxMerges?: number;
  /** Whether to spend the inputs of prepared payments if that saves a merge. By default, they are the last resort. */
  readonly isCheapest?: boolean;
  /** See `Planner.findSpared`. */
  readonly isForeign?: (output: WalletTxOut) => boolean;
  /** Runs after each plan, even a failed one. If it returns false, no merge is needed. */
  readonly isStillNeeded?: () => Promise<boolean>;
}

/**
 * Returns the next merge, or undefined if none is needed. It waits for the token's pending merges, and for pending payments
 * that hold needed funds.
 *
 * @throws SdkError `UnknownToken`, `FeeTooHigh`, `WouldNeedDefragmentation` if more than `maxMerges` are needed, or
 * `InsufficientFunds`, which is also thrown if the merge fee exceeds the value that merging adds.
 */
export async function findNextMerge(
  core: PaymentContext,
  need: MergeNeed,
  waiting: WaitOptions,
): Promise<NextMerge | undefined> {
  const { pipeline } = core;
  for (;;) {
    await waitForPending(core, (terms) => isMergeOf(terms, need.terms.tokenId), waiting);
    const plan = await pipeline.drafter
      .exclusively(() => planMerge(core, need), waiting.signal)
      .then((next) => ({ next }))
      .catch((error: unknown) => ({
        error,
        blocker: isShortfall(error) ? pipeline.planner.blockerOf(need) : undefined,
      }));
    if ((await need.isStillNeeded?.()) === false) return undefined;
    if ("next" in plan) return plan.next;
    if (plan.blocker === undefined) throw plan.error;
    await pipeline.waitForEnd(plan.blocker, waiting, (record) => !isInProgress(record));
  }
}

async function planMerge(
  { pipeline: { planner }, source }: PaymentContext,
  need: MergeNeed,
): Promise<NextMerge | undefined> {
  const { terms, maxMerges = Number.POSITIVE_INFINITY } = need;
  const { tokenId, amount } = terms;
  const { blockCount } = source.outputs;
  const conditions = await planner.readConditions(tokenId);
  const { fee, txOutCount } = conditions;
  const paymentFee = need.fee ?? fee;
  const spared = await planner.findSpared(need, paymentFee, need.isForeign);
  const largest = planner
    .available(tokenId)
    .filter((output) => output.amount.value > 0n && !spared.has(output))
    .sort((a, b) => Number(b.amount.value - a.amount.value));
  const unused = new Set(planner.listUnused(tokenId));
  const listValues = (group: readonly WalletTxOut[]) => group.map(({ amount: { value } }) => value);
  const plans = [largest.filter((output) => unused.has(output)), largest].flatMap((group) => {
    const plan = planMerges(listValues(group), amount + paymentFee, conditions, { maxInputs: need.outputs });
    return plan === undefined ? [] : [{ stepsLeft: plan.merges, inputs: group.slice(0, plan.inputs) }];
  });
  const fewest = Math.min(...plans.map(({ stepsLeft }) => stepsLeft));
  if (fewest === 0) return undefined;

  const plan = plans.find(({ stepsLeft }) => stepsLeft === fewest || !need.isCheapest);
  if (plan === undefined) {
    if (largest.length > 0) requireRingMembers(RING_SIZE, txOutCount);
    const error = insufficientFunds(
      "the balance does not cover the amount and the fees for merging",
      { tokenId, amount, fee },
      listValues(largest),
    );
    throw planner.explainShortfall(error, { terms }, blockCount);
  }
  requireAcceptableFee(fee, need);
  const { stepsLeft: merges, inputs } = plan;
  if (merges > maxMerges) {
    throw new SdkError(
      "WouldNeedDefragmentation",
      `the account's outputs have changed, so the payment needs ${merges} more merges instead of ${maxMerges}; approve a new quote with the same idempotency key`,
      { data: { tokenId, merges, mergeAmount: sumOf(inputs) - fee, mergeFee: fee } },
    );
  }
  return { ...plan, tokenId, amount: sumOf(inputs), fee, blockCount };
}

/**
 * Returns the intent for a merge. It creates the merged output and a zero-value decoy output. Both go to the change
 * subaddress, where wallets trust their memos (MCIP 61).
 */
export function mergeIntent(
  { random }: PaymentContext,
  { inputs, tokenId, amount, fee }: Omit<NextMerge, "stepsLeft" | "blockCount">,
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
