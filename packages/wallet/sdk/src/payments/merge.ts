import { bytesToHex, readU64le } from "@mobilecoin-ts/crypto";
import { abortable } from "@mobilecoin-ts/runtime";
import { DefragmentationMemoBuilder, RING_SIZE } from "@mobilecoin-ts/transaction";
import type { WalletTxOut } from "../account/outputs/wallet-tx-out.ts";
import { SdkError } from "../error.ts";
import type { NetworkState } from "../network/ledger-access.ts";
import type { PaymentContext } from "./context.ts";
import type { PaymentRecord } from "./journal/state.ts";
import { type AmountLike, amountWithToken, readValue } from "./model/arguments.ts";
import { insufficientFunds, needsMerging, outputReserved } from "./model/errors.ts";
import type { FeeOptions, WaitOptions } from "./model/prepared-payment.ts";
import type { PaymentTerms } from "./model/terms.ts";
import { Payment } from "./payment.ts";
import { sumOf } from "./plan/inputs.ts";
import type { Intent } from "./plan/intent.ts";
import { readDefragId } from "./plan/merge-leases.ts";
import { requireRingMembers } from "./plan/mixins.ts";
import {
  type Conditions,
  countInputSlots,
  MAX_ROUND_MERGES,
  planMerges,
  planRound,
} from "./plan/output-planner.ts";
import { minimumFeeOf } from "./plan/planner.ts";
import { RoundReads } from "./plan/round-reads.ts";
import { isShortfall } from "./plan/shortfall.ts";

export interface MergeGoal {
  /** The amount to be paid once merging is complete, excluding the fee for that payment. */
  readonly amount: AmountLike;
  /** The token to merge. Defaults to the token of `amount`, or 0 if `amount` does not specify one. */
  readonly tokenId?: bigint;
  /**
   * The number of outputs that must hold the amount, without a fee. Use 1 to prepare for a swap offer. By default,
   * merging stops once one payment can spend the amount and its fee.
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
   * Sends the merge, and resolves when a node has accepted it. The wallet tracks it to completion even if the caller requests
   * no further steps. If a concurrent call has spent the step's outputs, it merges other outputs for at most the same fee, or
   * returns the concurrent merge that has reached the goal. Throws the same errors as `OpenWallet.pay`.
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

  for (let previous: MergeRound | undefined; ;) {
    const position = await core.pipeline.journal.count();
    const round = await findNextRound(core, { ...need, previous }, waiting);
    if (round === undefined) return;
    previous = round;
    const { fee, blockCount } = round;
    // The caller of a concurrent merge is about to spend its output.
    const isForeign = (output: WalletTxOut) =>
      output.blockIndex >= blockCount && (readDefragId(output) ?? defragId) !== defragId;
    const sent: string[] = [];
    let isReplaced = false;

    for (const planned of round.merges) {
      let merge = planned;
      const send = () => sendMerge(core, mergeIntent(core, merge, defragId), waiting);
      const replace = async (error: unknown): Promise<Payment> => {
        if (!hasLostInputs(error)) throw error;
        isReplaced = true;
        const [next] =
          (await findNextRound(core, { ...need, maxFee: fee, isForeign }, waiting))?.merges ?? [];
        if (next === undefined)
          return (await findPaidMerge(core, tokenId, position, sent)) ?? Promise.reject(error);
        merge = next;
        return send().catch(replace);
      };
      let approved: Promise<Payment> | undefined;
      const approve = () => {
        // A repeated approval keeps its inputs, because the earlier merge may be the one that has spent them.
        approved = approved?.catch(send) ?? send().catch(replace);
        return approved;
      };
      const { inputs } = planned;
      const stepsLeft = round.stepsLeft - sent.length;
      yield { stepsLeft, outputs: inputs.length, tokenId, amount: sumOf(inputs), fee, approve };
      if (approved === undefined) return;
      sent.push((await approved).id);
      // The replacement belongs to another plan, so the rest of this round is outdated.
      if (isReplaced) break;
    }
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

/** Returns the token's latest paid merge among the payments that the journal has stored from `position` on, apart from `own`. */
async function findPaidMerge(
  core: PaymentContext,
  tokenId: bigint,
  position: number,
  own: readonly string[],
): Promise<Payment | undefined> {
  const { journal } = core.pipeline;
  const { records } = await journal.list(position, (await journal.count()) - position);
  const merge = records.findLast(
    ({ id, terms, state }) => isMergeOf(terms, tokenId) && state.kind === "paid" && !own.includes(id),
  );
  return merge && new Payment(await journal.read(merge.id), core);
}

function isMergeOf(terms: PaymentTerms, tokenId: bigint): boolean {
  return terms.purpose === "merge" && terms.tokenId === tokenId;
}

/** Returns the number of merges that are waiting or pending, in one token or in all. */
export function countMerging({ pipeline }: Pick<PaymentContext, "pipeline">, tokenId?: bigint): number {
  const open = [...pipeline.journal.open.values()];
  return open.filter(
    (record) => isMergeOf(record.terms, tokenId ?? record.terms.tokenId) && isInProgress(record),
  ).length;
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
  planner.checkFee({ value: fee, tokenId }, {});
  const merge = mergeIntent(core, { inputs, tokenId, fee }, readU64le(core.random(8)));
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

interface PlannedMerge extends Pick<MergeStep, "tokenId" | "fee">, Pick<Intent, "hasSuccessor"> {
  readonly inputs: readonly WalletTxOut[];
  readonly reads?: RoundReads;
}

/** Merges with disjoint inputs, none of which has to wait for another. */
export interface MergeRound extends Pick<MergeStep, "stepsLeft" | "fee"> {
  /** The next merges. There is at least one, and there are at most `stepsLeft`. */
  readonly merges: readonly PlannedMerge[];
  /** The synced block count at which the round was planned. */
  readonly blockCount: bigint;
  readonly network: NetworkState;
}

export function isInProgress({ state: { kind } }: PaymentRecord): boolean {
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
  /** The round that was just sent. If the sync that has settled it shows that the need is met, no request follows. */
  readonly previous?: MergeRound | undefined;
  /** Runs after each plan, even a failed one. If it returns false, no merge is needed. */
  readonly isStillNeeded?: () => Promise<boolean>;
}

/**
 * Returns the next round, or undefined if no merge is needed. It waits for the token's pending merges, and for pending payments
 * that hold needed funds.
 *
 * @throws SdkError `UnknownToken`, `FeeTooHigh`, `WouldNeedDefragmentation` if more than `maxMerges` are needed, or
 * `InsufficientFunds`, which is also thrown if the merge fee exceeds the value that merging adds.
 */
export async function findNextRound(
  core: PaymentContext,
  need: MergeNeed,
  waiting: WaitOptions,
): Promise<MergeRound | undefined> {
  const { pipeline } = core;
  const { tokenId } = need.terms;
  for (let waits = 0; ; waits++) {
    await waitForPending(core, (terms) => isMergeOf(terms, tokenId), waiting);
    if (await isMetAfterRound(core, need)) return undefined;

    const { signal } = waiting;
    const reads = core.network.prefetch?.({ addresses: [], chooseTombstone: (count) => count, signal });
    let isOutdated = false;
    const plan = await pipeline.drafter
      .exclusively(async () => {
        const { blockCount } = core.source.outputs;
        const network = await pipeline.planner.readNetworkState(reads);
        // A concurrent round has continued, and its outputs may make merges unnecessary. The limit prevents starvation.
        isOutdated = waits < MAX_ROUND_MERGES && countMerging(core, tokenId) > 0;
        return planNextRound(core, need, { blockCount, network });
      }, signal)
      .then((next) => ({ next }))
      .catch((error: unknown) => ({
        error,
        blocker: isShortfall(error) ? pipeline.planner.blockerOf(need) : undefined,
      }));
    if ((await need.isStillNeeded?.()) === false) return undefined;
    if (isOutdated) continue;
    if ("next" in plan) return plan.next;
    if (plan.blocker === undefined) throw plan.error;
    await pipeline.waitForEnd(plan.blocker, waiting, (record) => !isInProgress(record));
  }
}

async function isMetAfterRound(core: PaymentContext, need: MergeNeed): Promise<boolean> {
  if (need.previous === undefined) return false;
  // The plan that follows a sync reports any error.
  return planNextRound(core, need, need.previous).then(
    (round) => round === undefined,
    () => false,
  );
}

async function planNextRound(
  core: PaymentContext,
  need: MergeNeed,
  { blockCount, network }: Pick<MergeRound, "blockCount" | "network">,
): Promise<MergeRound | undefined> {
  const { planner } = core.pipeline;
  const { terms, maxMerges = Number.POSITIVE_INFINITY } = need;
  const { tokenId, amount } = terms;
  const conditions = { fee: minimumFeeOf(network, tokenId), txOutCount: network.txOutCount };
  const { fee, txOutCount } = conditions;
  // An offer or a swap pays no fee in this token, and a payment has spare inputs for it.
  const hasSpareInputs = need.outputs !== undefined && need.outputs < countInputSlots(txOutCount);
  const paymentFee = hasSpareInputs ? 0n : (need.fee ?? fee);
  const spared = await planner.findSpared(need, paymentFee, need.isForeign);
  const largest = planner
    .available(tokenId)
    .filter((output) => output.amount.value > 0n && !spared.has(output))
    .sort((a, b) => Number(b.amount.value - a.amount.value));
  const unused = new Set(planner.listUnused(tokenId));
  const listValues = (group: readonly WalletTxOut[]) => group.map(({ amount: { value } }) => value);
  const target = amount + paymentFee;
  const plans = [largest.filter((output) => unused.has(output)), largest].flatMap((group) => {
    const plan = planMerges(listValues(group), target, conditions, { maxInputs: need.outputs });
    return plan === undefined ? [] : [{ ...plan, group }];
  });
  const fewest = Math.min(...plans.map(({ merges }) => merges));
  if (fewest === 0) return undefined;

  const plan = plans.find(({ merges }) => merges === fewest || !need.isCheapest);
  if (plan === undefined) {
    if (largest.length > 0) requireRingMembers(RING_SIZE, txOutCount);
    const error = insufficientFunds(
      "the balance does not cover the amount and the fees for merging",
      { tokenId, amount, fee: paymentFee },
      listValues(largest),
    );
    throw planner.explainShortfall(error, { terms }, blockCount);
  }
  planner.checkFee({ value: fee, tokenId }, need);
  const { merges, mergeAmount, group } = plan;
  if (merges > maxMerges) {
    throw needsMerging(
      `the account's outputs have changed, so the payment needs ${merges} more merges instead of ${maxMerges}; approve a new quote with the same idempotency key`,
      { merges, mergeAmount, mergeFee: fee, goal: { amount: target - fee, tokenId } },
    );
  }

  const sizes = planRound(listValues(group), target, conditions, plan, need.outputs);
  const reads = new RoundReads(core, network);
  const round = sizes.map((size, i) => ({
    inputs: group.splice(0, size),
    tokenId,
    fee,
    reads,
    hasSuccessor: i + 1 < sizes.length,
  }));
  return { merges: round, stepsLeft: merges, fee, blockCount, network };
}

/**
 * Returns the intent for a merge. It creates the merged output and a zero-value decoy output. Both go to the change
 * subaddress, where wallets trust their memos (MCIP 61).
 */
export function mergeIntent(
  core: PaymentContext,
  { inputs, tokenId, fee, reads, hasSuccessor }: PlannedMerge,
  defragId: bigint,
): Intent {
  return {
    id: `merge ${bytesToHex(core.random(16))}`,
    // Every attempt spends the same inputs, so a merge needs no lock.
    isUnkeyed: true,
    terms: { purpose: "merge", tokenId, amount: sumOf(inputs), recipients: [], detail: "" },
    fee,
    inputs: () => inputs,
    hasSuccessor,
    reuseReads: (signal) => reads?.take(inputs, countMerging(core, tokenId), signal),
    memoBuilder: () => new DefragmentationMemoBuilder(defragId),
  };
}
