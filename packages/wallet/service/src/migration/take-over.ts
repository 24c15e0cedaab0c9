import type { ServiceAccount, WalletEngine } from "../engine/engine.ts";
import { GiftBook } from "../json-rpc/v1/gift-book.ts";
import { Monitors } from "../mobilecoind/monitors.ts";
import { SpendAttempts } from "../mobilecoind/spend-attempts.ts";
import type { ForeignWallet } from "./foreign-wallet.ts";

/**
 * Takes over what another program had: its accounts are read from the ledger from now on, and its payments followed to their end. What
 * is here already stays as it is, so that it can be done again, also after it was interrupted. The other program must not pay any more.
 *
 * @returns the accounts, in the order in which that program had them
 */
export async function takeOver(
  engine: WalletEngine,
  wallet: ForeignWallet,
): Promise<readonly ServiceAccount[]> {
  const accounts: ServiceAccount[] = [];
  for (const account of wallet.accounts) accounts.push(await engine.takeOver(account));
  const gifts = new GiftBook(engine);
  for (const gift of wallet.gifts) await gifts.add(gift);
  if (wallet.monitors.length === 0) return accounts;
  const monitors = await Monitors.load(engine);
  for (const { accountKey, name, ...range } of wallet.monitors) {
    const { id } = await monitors.add(accountKey, range, name);
    accounts.push(monitors.accountOf(monitors.get(id)));
  }
  await (await SpendAttempts.load(engine)).add(wallet.attempts);
  return [...new Set(accounts)];
}
