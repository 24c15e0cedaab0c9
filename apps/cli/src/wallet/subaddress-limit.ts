/** A restore must find every subaddress that the CLI hands out, or the user must know which indexes to save. */
import { AccountKey } from "@mobilecoin-ts/account";
import { UserError } from "@mobilecoin-ts/operations";
import type { Terminal } from "../terminal/terminal.ts";
import type { AccountStore, NamedAccount } from "./account-store.ts";
import { STANDARD_SUBADDRESSES } from "./subaddress-store.ts";

export const USE_SERVICE =
  "for more addresses, use the wallet service (docs/wallet-service/deposits.md), which records them in its backups";

/** Returns the first index that an account does not hand out, or undefined if it scans blocks and has no limit. */
export function findSubaddressLimit({ key }: NamedAccount): bigint | undefined {
  return key instanceof AccountKey && key.fog?.reportUrl ? STANDARD_SUBADDRESSES.to : undefined;
}

/** Checks that an account may hand out a subaddress. @throws UserError if it is beyond the limit and not recorded. */
export function requireRestorable(accounts: AccountStore, account: NamedAccount, index: bigint): void {
  const { name } = account;
  const limit = findSubaddressLimit(account);
  if (limit === undefined || index < limit) return;
  if (accounts.subaddressesOf(name).indices().includes(index)) return;
  throw new UserError(
    `a restore of the Fog account "${name}" searches only the subaddresses 0 to ${limit - 1n}, so it would miss payments to subaddress ${index}`,
    {
      advice: `${USE_SERVICE}; if you have already handed this one out, add it with: mobilecoin account address ${name} --subaddress ${index} --issued-earlier${accounts.suggestedFlags}`,
    },
  );
}

/** Prints a warning if the account could miss payments to a subaddress after it is restored from its recovery phrase. */
export function warnIfMissedAfterRestore(account: NamedAccount, index: bigint, { err }: Terminal): void {
  if (index < STANDARD_SUBADDRESSES.to) return;
  const flag = findSubaddressLimit(account) === undefined ? "" : " --issued-earlier";
  err.write(
    `warning: a restored account may miss payments to subaddress ${index}, so save this index with the recovery phrase; ` +
      `after a restore, run "mobilecoin account address ${account.name} --subaddress ${index}${flag}"\n`,
  );
}
