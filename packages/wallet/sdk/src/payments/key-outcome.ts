/**
 * `decideOutcome` is the only function that decides what an idempotency key means for a caller. The SDK's errors, the
 * wallet service, the hooks and the apps supply its inputs and word its reason. A key is `unpaid` only if no input leaves
 * a way for it to be in the ledger. This module must not import cryptography, because pages load it.
 */
import { readKeyRejection } from "./model/key-errors.ts";
import type { PaymentOutcome } from "./model/outcome.ts";
import type { PaymentProgress } from "./status.ts";

export type KeyOutcome =
  /** The ledger contains the key's stored payment. With `otherTerms`, the caller requested a different one. */
  | { readonly outcome: "paid"; readonly reason: "inLedger" | "otherTerms" }
  /** With `cancelled`, the ledger shows that the key can never pay. With `notSent`, a new request can still pay it. */
  | { readonly outcome: "unpaid"; readonly reason: "cancelled" | "notSent" }
  | { readonly outcome: "unknown"; readonly reason: UnknownReason };

export type UnknownReason =
  /** A transaction was submitted. */
  | "sent"
  /** A transaction has left the wallet, and its holder can submit it. */
  | "exported"
  /** A call in progress may still send a transaction. */
  | "running"
  /** Another store may have a transaction that this one lacks. */
  | "elsewhere"
  /** The key belongs to a payment with other payees or amounts, which may have been made. */
  | "otherTerms"
  /** The ledger may contain a payment or a cancellation that this store has no record of. */
  | "unrecorded"
  | "unreadable";

/** The facts about a key that its record does not contain. */
export interface Circumstances {
  /** The error of a call with this key. */
  readonly error?: unknown;
  /** The payments under other keys that create the same payee outputs, and therefore make the same payment. */
  readonly equivalents?: readonly PaymentProgress[];
  /** Whether a call in progress may send the payment without having stored anything yet. */
  readonly isRunning?: boolean;
  /** Whether the store was restored or imported, and the ledger has not ruled out the other copy's transactions. */
  readonly mayBeElsewhere?: boolean;
  /** Whether the ledger may contain the key's lock, although the store has no payment that explains it. */
  readonly mayBeUnrecorded?: boolean;
  /** Whether a lower layer, which may know more, has reported the outcome as unknown. */
  readonly wasReportedUnknown?: boolean;
}

/** Returns a key's outcome and its reason. `payment` is undefined if the store has none for the key. */
export function decideOutcome(
  payment: PaymentProgress | undefined | "unreadable",
  circumstances: Circumstances = {},
): KeyOutcome {
  if (payment === "unreadable") return unknown("unreadable");
  const { error, equivalents = [], isRunning, mayBeElsewhere, mayBeUnrecorded } = circumstances;
  const rejection = readKeyRejection(error);
  if (payment?.outcome === "paid")
    return { outcome: "paid", reason: rejection === "otherTerms" ? rejection : "inLedger" };
  if (payment?.isCancelled) return { outcome: "unpaid", reason: "cancelled" };
  if (payment?.status.state === "void" && payment.status.reason === "keyReused") return unknown("otherTerms");

  const states = (payment ? [payment, ...equivalents] : equivalents)
    .filter(({ outcome }) => outcome !== "unpaid")
    .map(({ status }) => status.state);
  if (states.some((state) => !["prepared", "unsigned", "waiting"].includes(state))) return unknown("sent");
  if (states.length > 0) return unknown(states.includes("waiting") ? "running" : "exported");

  if (rejection === "cancelled") return { outcome: "unpaid", reason: rejection };
  if (isRunning) return unknown("running");
  if (mayBeElsewhere) return unknown("elsewhere");
  if (mayBeUnrecorded) return unknown("unrecorded");
  // The caller may refund or replace whatever the key stands for, so the key's other payment counts as this one.
  if (rejection === "otherTerms") return unknown(rejection);
  return circumstances.wasReportedUnknown ? unknown("elsewhere") : { outcome: "unpaid", reason: "notSent" };
}

/** Returns the outcome of a key's payment in a wallet's store. It never throws. */
export async function readStoredOutcome(
  wallet: { payment(id: string): Promise<PaymentProgress | undefined> },
  key: string,
): Promise<PaymentOutcome> {
  return decideOutcome(await wallet.payment(key).catch(() => "unreadable" as const)).outcome;
}

function unknown(reason: UnknownReason): KeyOutcome {
  return { outcome: "unknown", reason };
}
