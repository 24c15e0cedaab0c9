import { mapOf } from "@mobilecoin-ts/documents";
import { WalletServiceError } from "../engine/error.ts";
import { approval as approvalShape } from "../guard/approval.ts";
import type { AuditLog } from "../guard/audit-log.ts";
import { jsonLine } from "../records/shapes.ts";
import type { FeedSource } from "./feed-source.ts";

/** Returns the feed of recent approval requests and their status changes. */
export function approvalSource(log: AuditLog): FeedSource {
  const changesAfter = (cursor: string | undefined) => log.approvalChanges(positionOf(cursor));
  return {
    name: "approval",
    read: (after, limit) =>
      changesAfter(after)
        .slice(0, limit)
        .map(({ position, approval }) => {
          const cursor = String(position);
          const members = mapOf(approvalShape.write(approval));
          return {
            id: `approval_${cursor}`,
            cursor,
            json: jsonLine(new Map([["cursor", cursor], ...members])),
          };
        }),
    last: () => changesAfter(undefined).at(-1)?.position.toString(),
    async next(after, signal) {
      if (changesAfter(after).length === 0) await log.nextApprovalChange(signal);
    },
  };
}

function positionOf(cursor: string | undefined): number {
  if (cursor === undefined) return -1;
  if (/^[0-9]{1,15}$/.test(cursor)) return Number(cursor);
  throw new WalletServiceError(
    "UnknownCursor",
    "invalid approval cursor: pass the `cursor` of an approval event unchanged, or omit it to start at the first event",
  );
}
