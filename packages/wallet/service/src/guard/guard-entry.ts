import { optional, type Shape, struct, text } from "@mobilecoin-ts/documents";
import { milliseconds, oneOf } from "../records/shapes.ts";
import { position } from "./approval.ts";
import { type Payout, payout } from "./payout.ts";

const ACTIONS = [
  /** A method that does more than look was called. */
  "called",
  /** A payment was let through, and counts towards the key's limits. */
  "payout_allowed",
  /** It did not come about and never will, and counts no longer. */
  "payout_void",
  "payout_refused",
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

/** What somebody did or was refused, as the audit log has it. There is no secret in it. */
export interface GuardEntry {
  /** Milliseconds since the Unix epoch. */
  readonly at: number;
  /** Id of the API key; `operator` for the one that the service was started with, `anybody` where there is none. */
  readonly by: string;
  readonly action: (typeof ACTIONS)[number];
  /** The API's method that was called. */
  readonly method?: string | undefined;
  /** Code of the error that refused it. */
  readonly refusal?: string | undefined;
  readonly payout?: Payout | undefined;
  /** The approval that is asked for has the position of its own entry. */
  readonly approval?: number | undefined;
  /** What was managed: id of an API key or a webhook. */
  readonly subject?: string | undefined;
}

export const guardEntry: Shape<GuardEntry> = struct<GuardEntry>({
  at: ["at", milliseconds],
  by: ["by", text],
  action: ["action", oneOf(...ACTIONS)],
  method: ["method", optional(text)],
  refusal: ["refusal", optional(text)],
  payout: ["payout", optional(payout)],
  approval: ["approval", optional(position)],
  subject: ["subject", optional(text)],
});
