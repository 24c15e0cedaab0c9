import { AttestationError } from "@mobilecoin-ts/attestation";
import { SdkError } from "../error.ts";
import type { PaymentAccess, ProposeOptions } from "../network/ledger-access.ts";
import type { PreparedPayment } from "./prepared-payment.ts";

/** What is known after a transaction was proposed. */
export type Answer =
  | { readonly kind: "accepted" }
  /** An input is spent or an output is there already: by another payment, or by this one, which came through before. */
  | { readonly kind: "perhapsInLedger" }
  | { readonly kind: "refused"; readonly result: string; readonly message: string }
  /** It reached nobody. */
  | { readonly kind: "notTaken"; readonly error: unknown }
  /** Somebody may have taken it. */
  | { readonly kind: "lost"; readonly error: unknown };

const PERHAPS_IN_LEDGER: ReadonlySet<string> = new Set([
  "ContainsSpentKeyImage",
  "ContainsExistingOutputPublicKey",
]);

/** Proposes a payment's transaction. */
export async function propose(
  ledger: PaymentAccess,
  { tx }: PreparedPayment,
  options: ProposeOptions,
): Promise<Answer> {
  try {
    const outcome = await ledger.propose(tx, options);
    if (outcome.accepted) return { kind: "accepted" };
    const { result, message } = outcome;
    return PERHAPS_IN_LEDGER.has(result) ? { kind: "perhapsInLedger" } : { kind: "refused", result, message };
  } catch (error) {
    return { kind: isNotTaken(error) ? "notTaken" : "lost", error };
  }
}

function isNotTaken(error: unknown): boolean {
  // An enclave that does not prove itself is sent nothing.
  return error instanceof AttestationError || (error instanceof SdkError && error.data.taken === "no");
}
