import type { ManagedAccount } from "../accounts/managed-account.ts";
import type { UncertainDeposit } from "../engine.ts";
import { WalletServiceError } from "../error.ts";
import type { DepositFeed } from "./deposit-feed.ts";
import { depositOf, depositRecordOf } from "./deposit-record.ts";

/** The format of a cursor for uncertain deposits. The number is the output's position in the ledger. */
const CURSOR = /^uncertain-(\d{1,20})$/;

/** Implements `WalletEngine.uncertainDeposits`. */
export function listUncertain(
  accounts: readonly ManagedAccount[],
  feed: DepositFeed,
  after: string | undefined,
  limit: number,
): readonly UncertainDeposit[] {
  const position = after === undefined ? "-1" : CURSOR.exec(after)?.[1];
  if (position === undefined) {
    throw new WalletServiceError(
      "UnknownCursor",
      "invalid cursor: pass the `cursor` of an uncertain deposit, or omit it to start at the first one",
    );
  }
  const start = BigInt(position);
  return accounts
    .flatMap((account) =>
      Array.from(account.opened.deposits.uncertain, ([txo, reason]) => {
        return { account, txo, reason, globalIndex: txo.found.output.globalIndex };
      }),
    )
    .filter(({ txo, globalIndex }) => globalIndex > start && !feed.has(txo.name))
    .sort((a, b) => Number(a.globalIndex - b.globalIndex))
    .slice(0, limit)
    .map(({ account, txo, reason, globalIndex }) => {
      const record = depositRecordOf(account.id, txo);
      const comment = account.assigned.commentOf(record.subaddressIndex);
      return { ...depositOf(record, `uncertain-${globalIndex}`, comment), reason };
    });
}
