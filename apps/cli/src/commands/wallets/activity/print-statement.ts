import { pipeline } from "node:stream/promises";
import { UserError } from "@mobilecoin-ts/operations";
import { formatStatement, openStatement, type StatementRange } from "@mobilecoin-ts/sdk/internal";
import type { CommandContext } from "../../../context/command-context.ts";
import type { WalletOptions } from "../../../options/wallet-options.ts";
import { findFirstBlock } from "../../../wallet/coverage.ts";
import { resolveScope } from "../../../wallet/wallet-scope.ts";
import { contactsOf, withWallet } from "../../../wallet/wallet-session.ts";
import { syncPeriod } from "./sync-period.ts";

export interface StatementOptions extends WalletOptions, StatementRange {
  readonly statement?: boolean;
  readonly decimalComma?: boolean;
}

/** Implements `mobilecoin activity --statement`. */
export async function printStatement(
  context: CommandContext,
  account: string,
  { from, to, ...options }: StatementOptions,
): Promise<void> {
  const scope = await resolveScope(context, options);
  await withWallet(scope, { account, ...options }, async ({ wallet, access, account: { key }, signal }) => {
    // A local ledger also works offline, and the session has already warned if it is behind.
    if (options.ledgerDb === undefined) await syncPeriod({ wallet, access, signal }, to);
    const names = new Map(
      scope.accounts
        .subaddressesOf(account)
        .list()
        .map(({ index, name }) => [index, name]),
    );
    const statement = await openStatement(wallet, {
      from,
      to,
      network: access,
      isNewAccount: scope.accounts.wasCreatedSince(account, findFirstBlock(wallet) ?? 0n),
      contacts: contactsOf(scope.accounts),
      keys: key,
      signal,
      readComments: async (entries) => entries.map(({ subaddressIndex = -1n }) => names.get(subaddressIndex)),
    }).catch((error: unknown) => {
      throw error instanceof RangeError ? new UserError(error.message) : error;
    });
    const text = formatStatement(
      statement,
      options.json ? "json" : "csv",
      options.decimalComma ? "comma" : "point",
    );
    await pipeline(text, context.terminal.out, { end: false });
  });
}
