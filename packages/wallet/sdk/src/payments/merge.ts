import { bytesToHex, readU64le } from "@mobilecoin-ts/crypto";
import { DefragmentationMemoBuilder, MAX_INPUTS, reservedSubaddresses } from "@mobilecoin-ts/transaction";
import { SdkError } from "../error.ts";
import type { WalletTxOut } from "../sync/wallet-tx-out.ts";
import type { WalletCore } from "../wallet/wallet-core.ts";
import { mergingFor, mostInputs } from "./coin-selection.ts";
import type { IdentifiedOrder } from "./outbox.ts";
import type { Payment } from "./payment.ts";
import { minimumFeeOf } from "./payments.ts";
import type { WaitOptions } from "./prepared-payment.ts";

export interface MergeGoal {
  /** What is to be paid, in smallest units. A fee is set aside for it. */
  readonly amount: bigint;
  /** Token 0 unless given. */
  readonly tokenId?: bigint;
  /** In how many outputs it may lie: as many as one payment can spend unless given. An offer to swap takes one. */
  readonly outputs?: number;
}

/** A payment to oneself that makes one output of many, once it is approved. */
export interface MergeStep {
  /** This step and those that have to follow, as things stand. */
  readonly stepsLeft: number;
  /** How many outputs become one. */
  readonly outputs: number;
  readonly tokenId: bigint;
  /** What they are worth, in smallest units. */
  readonly amount: bigint;
  /** Taken from that. */
  readonly fee: bigint;
  /** Has it made. It is followed to its end even when nobody asks for the next step. Throws as `OpenWallet.pay`. */
  readonly approve: () => Promise<Payment>;
}

/** As `OpenWallet.merge`. */
export async function* mergeSteps(
  core: WalletCore,
  goal: MergeGoal,
  waiting: WaitOptions,
): AsyncGenerator<MergeStep, void> {
  const defragId = readU64le(core.random(8));
  for (;;) {
    await openMergesEnd(core, waiting);
    const plan = await planMerge(core, goal);
    if (plan === undefined) return;
    const { inputs, ...step } = plan;
    let approved: Promise<Payment> | undefined;
    const approve = () => {
      approved ??= core.pay(mergeOrder(core, plan, defragId), waiting);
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

/** Waits for merges that were approved, by another process too. One that could not be made is planned anew. */
async function openMergesEnd({ outbox }: WalletCore, waiting: WaitOptions): Promise<void> {
  await outbox.resume();
  for (const { id, terms, isSent } of outbox.open) {
    if (terms.purpose !== "merge" || !isSent) continue;
    try {
      await outbox.ended(id, waiting);
    } catch (error) {
      if (!(error instanceof SdkError && error.retryable)) throw error;
    }
  }
}

/** @throws SdkError `InsufficientFunds`, also where merging costs more than it brings; `UnknownToken` */
function planMerge(core: WalletCore, { amount, tokenId = 0n, outputs = MAX_INPUTS }: MergeGoal) {
  return core.payments.choose(tokenId, async (free): Promise<MergePlan | undefined> => {
    const network = await core.network.networkState();
    const fee = minimumFeeOf(network, tokenId);
    const limit = mostInputs(network.txOutCount);
    const kept = Math.min(outputs, limit);
    const largest = free
      .filter(({ amount: { value } }) => value > 0n)
      .sort((a, b) => (a.amount.value > b.amount.value ? -1 : 1));
    const target = amount + fee;
    if (sumOf(largest.slice(0, kept)) >= target) return undefined;
    const values = largest.map(({ amount: { value } }) => value);
    const merging = mergingFor(values, target, fee, limit, kept);
    if (merging === undefined) {
      throw new SdkError(
        "InsufficientFunds",
        "the account does not hold the amount and the fees, however much is merged",
        { data: { tokenId, outputs: free.length } },
      );
    }
    const inputs = largest.slice(0, limit);
    return { stepsLeft: merging.merges, inputs, tokenId, amount: sumOf(inputs), fee };
  });
}

/** The outputs and their decoy, an empty one, both lie where such memos are believed (MCIP 61). */
function mergeOrder(
  { account, random }: WalletCore,
  { inputs, tokenId, amount, fee }: MergePlan,
  defragId: bigint,
): IdentifiedOrder {
  const { changeSubaddress, primaryAddress } = reservedSubaddresses(account);
  const merged = { value: amount - fee, tokenId };
  return {
    id: `merge ${bytesToHex(random(16))}`,
    terms: { purpose: "merge", tokenId, amount, recipients: [], detail: "" },
    order: (keys) => ({
      ...{ tokenId, outlay: merged.value, fee, inputs, recipients: [], keys },
      memoBuilder: () => new DefragmentationMemoBuilder(defragId),
      addOutputs: (builder) => [
        builder.addOutput(merged, changeSubaddress, {
          txPrivateKey: keys.of(changeSubaddress, merged),
          fogHintAddress: primaryAddress,
        }),
      ],
    }),
  };
}

function sumOf(outputs: readonly WalletTxOut[]): bigint {
  return outputs.reduce((sum, { amount }) => sum + amount.value, 0n);
}
