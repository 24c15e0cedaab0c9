import type { ServiceAccount, WalletEngine } from "../engine/engine.ts";
import { GiftStore } from "../json-rpc/v1/gift-store.ts";
import { Monitors } from "../mobilecoind/monitors.ts";
import { SpendAttempts } from "../mobilecoind/spend-attempts.ts";
import type { ForeignWallet } from "./source-wallet.ts";

/**
 * Migrates a full-service or mobilecoind wallet into an engine, which then scans its accounts and tracks its pending
 * payments until they are final. Existing data is left unchanged, so the call is safe to repeat, even after an
 * interruption. The old software must not make any more payments.
 *
 * @returns The accounts, in their original order.
 */
export async function takeOver(
  engine: WalletEngine,
  wallet: ForeignWallet,
): Promise<readonly ServiceAccount[]> {
  const accounts: ServiceAccount[] = [];
  for (const account of wallet.accounts) accounts.push(await engine.takeOver(account));
  const gifts = new GiftStore(engine);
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
