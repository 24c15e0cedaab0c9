import { equalBytes } from "@mobilecoin-ts/crypto";
import { keyImagesOf } from "@mobilecoin-ts/transaction";
import type { Intent } from "../intent.ts";
import type { PaymentRecord } from "../journal/state.ts";

/** Returns whether an intent specifies a fee, inputs or a tombstone block that the newest transaction does not have. */
export function hasOtherOptions(intent: Intent, { attempts }: PaymentRecord): boolean {
  const built = attempts.at(-1)?.built;
  if (built === undefined) return false;
  const { fee = built.fee, tombstoneBlock = built.tombstoneBlock } = intent;
  if (fee !== built.fee || tombstoneBlock !== built.tombstoneBlock) return true;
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

/** Returns whether a retry has to replace the transaction that a pending payment is proposing. */
export function requestsReplacement(intent: Intent, record: PaymentRecord | undefined): boolean {
  return (
    record?.state.kind === "pending" &&
    record.attempts.at(-1)?.failure === undefined &&
    hasOtherOptions(intent, record)
  );
}
