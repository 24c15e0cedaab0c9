import { randomBytes } from "node:crypto";
import { mapped, type Shape, u64 } from "@mobilecoin-ts/documents";
import type { Payout } from "./payout.ts";

export const STATUSES = ["pending", "approved", "refused", "used", "expired"] as const;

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
  /** The id of the API key that approved or rejected the request, or that cancelled its payment. */
  readonly decidedBy: string | undefined;
}

/** The id of an approval, or of an event in the approvals feed. */
export const numericId: Shape<number> = mapped(u64, Number, BigInt);

/**
 * Returns a random id between 2^52 and 2^53, which is a safe integer and exceeds every position in the audit log. A counter
 * would repeat after a restore, and a timestamp after a clock step.
 */
export function createId(): number {
  return 2 ** 52 + Number(randomBytes(8).readBigUInt64BE() >> 12n);
}
