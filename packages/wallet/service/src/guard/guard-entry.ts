import { optional, type Shape, struct, text } from "@mobilecoin-ts/documents";
import { milliseconds, oneOf } from "../model/shapes.ts";
import { numericId } from "./approval.ts";
import { type Payout, payout } from "./payout.ts";

/** A service rejects an audit log that has an unknown action, so a new one would prevent a rollback to the previous release. */
export const ACTIONS = [
  /** A method that needs more than the `read` scope was called. */
  "called",
  /** A payment was allowed, and counts towards the key's limits unless its log is `failed`. */
  "payout_allowed",
  /** An allowed payment got no transaction, so it no longer counts towards the key's limits. */
  "payout_void",
  "payout_refused",
  /** A caller requested to cancel the payment that `payout` names. The fee, if there is one, has its own entry. */
  "cancellation_requested",
  /** The ledger shows spending that the store has no record of. It counts towards the limits of every key. */
  "outflow_found",
  "approval_asked",
  "approval_given",
  "approval_refused",
  "key_created",
  "key_changed",
  "key_revoked",
  "webhook_added",
  "webhook_removed",
  "webhook_resumed",
] as const;

/** The `refusal` of an `approval_refused` entry whose payment was cancelled. */
export const CANCEL_REQUESTED = "CancelRequested";

/** An audit log entry for an action or a rejection. It contains no secrets. */
export interface GuardEntry {
  /** When the entry was recorded, in milliseconds since the Unix epoch. */
  readonly at: number;
  /**
   * The id of the API key that performed the action. The id is `operator` for the key that is set at startup, and
   * `anybody` if the service has no keys.
   */
  readonly by: string;
  readonly action: (typeof ACTIONS)[number];
  /** The API method that was called. */
  readonly method?: string | undefined;
  /** The error code, if the action was rejected. */
  readonly refusal?: string | undefined;
  readonly payout?: Payout | undefined;
  /** The id of the approval that was requested, decided, used or restored. */
  readonly approval?: number | undefined;
  /** The entry's cursor in the approvals feed. */
  readonly event?: number | undefined;
  /** The id of the API key or webhook that was changed, or the idempotency key of a payment whose rebuild needs approval. */
  readonly subject?: string | undefined;
}

export const guardEntry: Shape<GuardEntry> = struct<GuardEntry>({
  at: ["at", milliseconds],
  by: ["by", text],
  action: ["action", oneOf(...ACTIONS)],
  method: ["method", optional(text)],
  refusal: ["refusal", optional(text)],
  payout: ["payout", optional(payout)],
  approval: ["approval", optional(numericId)],
  event: ["event", optional(numericId)],
  subject: ["subject", optional(text)],
});
