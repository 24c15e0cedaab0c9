/** Identifies the ledger of a store that release 0.2 wrote, which has no ledger binding. */
import { prefixOf } from "../payments/journal/attempt.ts";
import type { PaymentRecord } from "../payments/journal/state.ts";
import type { Landmark } from "../sync/binding/ledger-binding.ts";

/**
 * Returns a stored transaction's first ring member, or undefined if there is none. It is safe to request this output
 * from the network again, because the request does not reveal which ring member is the real input.
 */
export function findRingMember(payments: Iterable<PaymentRecord>): Landmark | undefined {
  for (const { terms, attempts } of payments) {
    // A transaction that was built elsewhere may belong to any ledger.
    if (terms.purpose === "adopted") continue;
    const input = attempts[0] && prefixOf(attempts[0].built).inputs[0];
    const [txOut, proof] = [input?.ring[0], input?.proofs[0]];
    if (txOut !== undefined && proof !== undefined) return { index: proof.index, publicKey: txOut.publicKey };
  }
  return undefined;
}
