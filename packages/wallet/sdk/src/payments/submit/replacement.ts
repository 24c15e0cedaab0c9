import { equalBytes } from "@mobilecoin-ts/crypto";
import { keyImagesOf, MAX_TOMBSTONE_BLOCKS } from "@mobilecoin-ts/transaction";
import { SdkError } from "../../error.ts";
import type { PaymentRecord } from "../journal/state.ts";
import type { Intent } from "../plan/intent.ts";
import { minimumFeeOf, type PaymentPlan } from "../plan/planner.ts";

/** Returns whether an intent specifies a fee, inputs or a tombstone block that the newest transaction does not have. */
export function hasOtherOptions(intent: Intent, { attempts }: PaymentRecord): boolean {
  const { built, requestedTombstone } = attempts.at(-1) ?? {};
  if (built === undefined) return false;
  const { fee = built.fee, tombstoneBlock = built.tombstoneBlock } = intent;
  if (fee !== built.fee) return true;
  if (intent.raisesFee && built.fee < (intent.maxFee ?? 0n)) return true;
  if (tombstoneBlock !== built.tombstoneBlock && tombstoneBlock !== requestedTombstone) return true;
  if (intent.inputs === undefined) return false;
  const spent = "tx" in built ? keyImagesOf(built.tx.signature) : built.inputs;
  const isSpent = (key: Uint8Array) => spent.some((other) => equalBytes(other, key));
  try {
    const inputs = intent.inputs();
    return (
      inputs.length !== spent.length ||
      !inputs.every(
        (input) =>
          ("keyImage" in input && isSpent(input.keyImage)) ||
          ("txOut" in input && isSpent(input.txOut.publicKey)),
      )
    );
  } catch {
    // An input is unknown or not in memory. The build syncs and loads it first, and then throws this error if it still applies.
    return true;
  }
}

/**
 * Checks that nodes can accept a replacement, because the wallet stops proposing the transaction that it replaces.
 *
 * @throws SdkError `InvalidPayment`.
 */
export function requireViable({ intent, fee, tombstoneBlock, network }: PaymentPlan): void {
  const minimum = minimumFeeOf(network, (intent.taken ?? intent.terms).tokenId);
  if (fee < minimum)
    throw new SdkError("InvalidPayment", `expected a fee of at least ${minimum}, got ${fee}`);
  const first = network.blockCount + 1n;
  const last = network.blockCount + MAX_TOMBSTONE_BLOCKS;
  if (tombstoneBlock < first || tombstoneBlock > last)
    throw new SdkError(
      "InvalidPayment",
      `expected a tombstone block from ${first} to ${last}, got ${tombstoneBlock}`,
    );
}

/** Returns whether a retry has to replace the transaction that a pending payment is proposing. */
export function requestsReplacement(intent: Intent, record: PaymentRecord | undefined): boolean {
  return (
    record?.state.kind === "pending" &&
    record.attempts.at(-1)?.failure === undefined &&
    hasOtherOptions(intent, record)
  );
}
