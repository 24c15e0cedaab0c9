import { mapped, optional, type Shape, struct, text, u64 } from "@mobilecoin-ts/documents";
import { milliseconds, oneOf } from "../records/shapes.ts";
import { type Payout, payout } from "./payout.ts";

const STATUSES = ["pending", "approved", "refused", "used", "expired"] as const;

/** A request for a second API key to approve a payment that exceeds the paying key's threshold. */
export interface Approval {
  readonly id: number;
  /** The id of the API key that requested the payment. */
  readonly by: string;
  readonly payout: Payout;
  /** When the approval was requested, in milliseconds since the Unix epoch. */
  readonly askedAt: number;
  readonly expiresAt: number;
  readonly status: (typeof STATUSES)[number];
  /** The id of the API key that approved or rejected the request. */
  readonly decidedBy: string | undefined;
}

/** A position in the audit log. An approval's id is the position of the entry that requested it. */
export const position: Shape<number> = mapped(u64, Number, BigInt);

export const approval: Shape<Approval> = struct<Approval>({
  id: ["id", position],
  by: ["by", text],
  payout: ["payout", payout],
  askedAt: ["asked_at", milliseconds],
  expiresAt: ["expires_at", milliseconds],
  status: ["status", oneOf(...STATUSES)],
  decidedBy: ["decided_by", optional(text)],
});
