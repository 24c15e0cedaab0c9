import type { OpenWallet } from "@mobilecoin-ts/sdk";
import { Progress } from "../terminal/progress.ts";
import { INVOICE_NOTE } from "./coverage.ts";
import type { WalletScope } from "./wallet-scope.ts";

/** Searches the first `count` subaddresses for funds whose subaddress is unknown, and records those that it finds. */
export async function searchSubaddresses(
  { accounts, terminal }: WalletScope,
  wallet: OpenWallet,
  { name, count, signal }: { readonly name: string; readonly count: bigint; readonly signal: AbortSignal },
): Promise<void> {
  {
    using progress = new Progress();
    const found = await wallet.searchSubaddresses({
      count,
      signal,
      onProgress: ({ subaddresses, of }) => progress.show(`searching subaddress ${subaddresses} of ${of}`),
    });
    for (const index of found) accounts.subaddressesOf(name).note(index);
  }
  if (wallet.coverage.kind === "fogOnly")
    terminal.err.write(
      "note: over Fog, the search covers only subaddresses that have received change; to cover all, use --ledger-db\n",
    );
  if (wallet.snapshot.untrackedSubaddresses.length === 0) return;
  terminal.err.write(
    `warning: the account was paid at a subaddress that is not among the first ${count}, so the balance may be too low; ` +
      "search more, or pass its index to --subaddress\n" +
      INVOICE_NOTE,
  );
}
