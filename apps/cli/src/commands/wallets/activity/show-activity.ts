import { shortAddressHash } from "@mobilecoin-ts/account";
import type { HistoryEntry } from "@mobilecoin-ts/sdk";
import type { CommandContext } from "../../../context/command-context.ts";
import type { WalletOptions } from "../../../options/wallet-options.ts";
import { printJson, printLine, printTable } from "../../../terminal/terminal.ts";
import { resolveScope } from "../../../wallet/wallet-scope.ts";
import { contactsOf, withWallet } from "../../../wallet/wallet-session.ts";
import { toJsonRows } from "./json-rows.ts";
import { toTextRow } from "./text-row.ts";

const PAGE_SIZE = 1000;

/** Implements `mobilecoin activity`. */
export async function showActivity(
  context: CommandContext,
  account: string,
  options: WalletOptions,
): Promise<void> {
  const scope = await resolveScope(context, options);
  await withWallet(scope, { account, ...options }, async ({ wallet, account: { key }, signal }) => {
    const contacts = contactsOf(scope.accounts);
    const entries: HistoryEntry[] = [];
    let before: string | undefined;
    do {
      // The wallet may have only the view key, which cannot authenticate senders.
      const page = await wallet.history({ before, limit: PAGE_SIZE, contacts, keys: key, signal });
      entries.push(...page.entries);
      before = page.cursor;
    } while (before !== undefined);
    entries.reverse();

    if (options.json) {
      const self = { addressHash: shortAddressHash(key.defaultSubaddress), contact: account };
      return printJson(
        context.terminal,
        entries.flatMap((entry) => toJsonRows(entry, self)),
      );
    }
    if (entries.length === 0) return printLine(context.terminal, "no payments sent or received");
    const subaddresses = scope.accounts.subaddressesOf(account).list();
    printTable(
      context.terminal,
      entries.map((entry) => toTextRow(entry, subaddresses, scope.network)),
    );
  });
}
