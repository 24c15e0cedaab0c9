import { isUntrusted } from "../network/untrusted-enclave.ts";
import type { WalletRecords } from "../store/wallet-records.ts";
import { findCancellation } from "./calls/saved-cancellations.ts";
import type { PaymentContext } from "./context.ts";
import { blockedByAttestation } from "./model/errors.ts";

/** A step that a payment needs, and that the wallet does not take automatically. */
export type NextStep = "resumeCancellation" | "approveFee";

const FEE_REJECTIONS: readonly (string | undefined)[] = ["TxFeeError", "FeeMapDigestMismatch"];

/**
 * Returns a payment's next step, if any. It requests the network's fees only if a node has rejected the payment's fee, or
 * if another process is sending the payment, because a pending payment's rejections are not stored.
 *
 * @throws SdkError `OutcomeUnknown` if untrusted enclaves block the payment, so that no step can help.
 */
export async function findNextStep(
  { pipeline, network }: PaymentContext,
  records: WalletRecords,
  id: string,
): Promise<NextStep | undefined> {
  const record = await pipeline.journal.findSummary(id);
  if (record === undefined) return undefined;
  if (record.cancelRequest !== undefined)
    return (await findCancellation(records, record)) && "resumeCancellation";

  const { state, attempts } = record;
  const submission = pipeline.tracker.find(id);
  if (submission?.attestationFailure !== undefined) throw submission.attestationFailure;
  const { syncFailure } = pipeline;
  if (submission !== undefined && isUntrusted(syncFailure)) throw blockedByAttestation(syncFailure);
  const isSentElsewhere = state.kind === "pending" && submission === undefined;
  const rejection = state.kind === "refused" ? state.result : submission?.state.rejection;
  const newest = attempts.at(-1);
  if (newest === undefined) return undefined;
  if (!isSentElsewhere && !FEE_REJECTIONS.includes(rejection)) return undefined;
  // The rejected transaction may have been replaced since, or the fee may have fallen again.
  const { minimumFees } = await network.networkState();
  return newest.fee < (minimumFees.get(newest.feeTokenId) ?? 0n) ? "approveFee" : undefined;
}
