interface Access {
  readonly scope: string;
  readonly needsUnrestrictedKey?: boolean | undefined;
}

/** Returns the sentence that states what a method of the wallet service needs, such as "It needs the `read` scope." */
export function describeAccess(
  subject: string,
  { scope, needsUnrestrictedKey }: Access,
  isLedgerCall: boolean,
): string {
  const key = needsUnrestrictedKey ? " and an unrestricted API key" : "";
  const ledgerOnly = isLedgerCall ? ", and is also served with `--ledger-only`" : "";
  return `${subject} needs the \`${scope}\` scope${key}${ledgerOnly}.`;
}
