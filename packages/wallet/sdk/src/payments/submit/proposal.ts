import { AttestationError } from "@mobilecoin-ts/attestation";
import type { Tx } from "@mobilecoin-ts/transaction";
import { SdkError } from "../../error.ts";
import type { PaymentAccess, ProposeOptions } from "../../network/ledger-access.ts";

interface Rejection {
  readonly kind: "rejected";
  readonly result: string;
  readonly message: string;
}

/** The classified result of proposing a transaction. */
export type Response =
  | { readonly kind: "accepted" }
  /**
   * The ledger already has one of the transaction's inputs or outputs. This can mean that the transaction itself is
   * already in a block.
   */
  | { readonly kind: "inputSpent" | "outputExists" }
  | Rejection
  /**
   * The proposal failed with an error. `unreached` means that no node received the transaction. `lost` means that a
   * node may have accepted it.
   */
  | { readonly kind: "unreached" | "lost"; readonly error: unknown };

/** Proposes a transaction and classifies the result. Never throws. */
export async function propose(network: PaymentAccess, tx: Tx, options: ProposeOptions): Promise<Response> {
  try {
    const outcome = await network.propose(tx, options);
    if (outcome.accepted) return { kind: "accepted" };
    const { result, message } = outcome;
    if (result === "ContainsSpentKeyImage") return { kind: "inputSpent" };
    return result === "ContainsExistingOutputPublicKey"
      ? { kind: "outputExists" }
      : { kind: "rejected", result, message };
  } catch (error) {
    // Nothing is sent to an enclave that fails attestation.
    const isUnreached =
      error instanceof AttestationError || (error instanceof SdkError && error.data.taken === "no");
    return { kind: isUnreached ? "unreached" : "lost", error };
  }
}
