interface ApprovalFields {
  readonly action: string;
  readonly approval?: number | undefined;
  readonly event?: number | undefined;
}

/** Adds an approval's id and cursor to an audit entry of release 0.2 or 0.3, which used positions in the log for both. */
export function upgradeAuditEntry<Entry extends ApprovalFields>(position: number, entry: Entry): Entry {
  const approval = entry.approval ?? (entry.action === "approval_asked" ? position : undefined);
  return approval === undefined ? entry : { ...entry, approval, event: entry.event ?? position };
}
