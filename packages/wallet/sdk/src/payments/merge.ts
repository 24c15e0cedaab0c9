import { bytesToHex, readU64le } from "@mobilecoin-ts/crypto";
import { DefragmentationMemoBuilder, MAX_INPUTS } from "@mobilecoin-ts/transaction";
import type { WalletTxOut } from "../sync/wallet-tx-out.ts";
import { type AmountInput, amountWithToken, readValue } from "./arguments.ts";
import type { PaymentContext } from "./context.ts";
import { insufficientFunds } from "./errors.ts";
import type { Intent } from "./intent.ts";
import type { Payment } from "./payment.ts";
import { mergingFor, mostInputs } from "./plan/coin-selection.ts";
import { sumOf } from "./plan/inputs.ts";
import { minimumFeeOf, requireAcceptableFee } from "./plan/planner.ts";
import { stateForRings } from "./plan/rings.ts";
import type { FeeLimit, WaitOptions } from "./prepared-payment.ts";

export interface MergeGoal {
  /** The amount to be paid once merging is complete, excluding the fee for that payment. */
  readonly amount: AmountInput;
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
  readonly tokenId: bigint;
  /** The total value of the merged outputs, in smallest units. */
  readonly amount: bigint;
  /** The fee, which is deducted from the merged value. */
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
  { maxFee, ...waiting }: FeeLimit & WaitOptions,
): AsyncGenerator<MergeStep, void> {
  const defragId = readU64le(core.random(8));
  for (;;) {
    await waitForPendingMerges(core, waiting);
    const plan = await planMerge(core, goal, maxFee);
    if (plan === undefined) return;
    const { inputs, ...step } = plan;
    let approved: Promise<Payment> | undefined;
    const approve = () => {
      const pay = () => {
        const intent = mergeIntent(core, plan, defragId);
        return core.spend({ id: intent.id, signal: waiting.signal }, () => core.pay(intent, waiting));
      };
      approved = approved?.catch(pay) ?? pay();
      return approved;
    };
    yield { ...step, outputs: inputs.length, approve };
    if (approved === undefined) return;
    await approved;
  }
}

interface MergePlan extends Pick<MergeStep, "stepsLeft" | "tokenId" | "amount" | "fee"> {
  readonly inputs: readonly WalletTxOut[];
}

/** Waits for pending merges, including those of other processes. If a merge fails, a replacement is planned. */
async function waitForPendingMerges({ pipeline }: PaymentContext, waiting: WaitOptions): Promise<void> {
  await pipeline.resume();
  for (const { id, terms, state } of [...pipeline.journal.open.values()]) {
    if (terms.purpose === "merge" && state.kind === "pending") await pipeline.ended(id, waiting);
  }
}

/**
 * Plans the next merge.
 *
 * @throws SdkError `UnknownToken` or `InsufficientFunds`. `InsufficientFunds` is also thrown if the merge fee exceeds
 * the value that merging adds.
 */
function planMerge(core: PaymentContext, goal: MergeGoal, feeLimit: AmountInput | undefined) {
  const { value: amount, tokenId } = amountWithToken(goal.amount, goal.tokenId);
  const maxFee = readValue(feeLimit, tokenId, "maxFee");
  const { outputs = MAX_INPUTS } = goal;
  const { drafter, planner } = core.pipeline;
  return drafter.exclusively(async (): Promise<MergePlan | undefined> => {
    const { blockCount } = core.source.outputs;
    const free = planner.available(tokenId);
    const unused = new Set(planner.listUnused(tokenId));
    const network = await stateForRings(core.network, blockCount);
    planner.consensusHeight = network.blockCount;
    const fee = minimumFeeOf(network, tokenId);
    const limit = mostInputs(network.txOutCount);
    const maxOutputs = Math.min(outputs, limit);
    const largest = free
      .filter(({ amount: { value } }) => value > 0n)
      .sort((a, b) => (a.amount.value > b.amount.value ? -1 : 1));
    const target = amount + fee;
    if (sumOf(largest.slice(0, maxOutputs)) >= target) return undefined;
    const listValues = (group: readonly WalletTxOut[]) => group.map(({ amount: { value } }) => value);
    for (const group of [largest.filter((output) => unused.has(output)), largest]) {
      const merging = mergingFor(listValues(group), target, fee, limit, maxOutputs);
      if (merging === undefined) continue;
      requireAcceptableFee(fee, { maxFee });
      const inputs = group.slice(0, limit);
      return { stepsLeft: merging.merges, inputs, tokenId, amount: sumOf(inputs), fee };
    }
    const error = insufficientFunds(
      "the balance does not cover the amount and the fees for merging",
      { tokenId, amount, fee },
      listValues(largest),
    );
    throw planner.explainShortfall(error, { terms: { tokenId, amount } }, blockCount);
  });
}

/**
 * Returns the intent for a merge. It creates the merged output and a zero-value decoy output. Both go to the change
 * subaddress, where wallets trust their memos (MCIP 61).
 */
function mergeIntent(
  { random }: PaymentContext,
  { inputs, tokenId, amount, fee }: MergePlan,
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
