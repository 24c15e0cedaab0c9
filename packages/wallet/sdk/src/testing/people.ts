import { AccountKey } from "@mobilecoin-ts/account";
import { memoryStore } from "../store/memory-store.ts";
import { openWallet } from "../wallet/open-wallet.ts";
import type { OpenWallet } from "../wallet/opened-wallet.ts";
import { MemoryLedger } from "./memory-ledger.ts";

export const MOB = 10n ** 12n;

/** The least fees of the ledger in memory, of tokens 0 and 1. */
export const FEE = 400_000_000n;
export const OTHER_FEE = 1024n;

/** Waits as short as a ledger in memory allows. */
export const QUICKLY = { pollInterval: 1, resubmitInterval: 5 };

/** A ledger with outputs of strangers to hide among; for tests. */
export function ledgerOfStrangers(outputs = 60): MemoryLedger {
  const ledger = new MemoryLedger();
  ledger.fund(AccountKey.random().defaultSubaddress, Array<bigint>(outputs).fill(1n));
  return ledger;
}

/** The wallet of an account, with a store of its own unless given. */
export function walletOf(
  account: AccountKey,
  network: MemoryLedger,
  store = memoryStore(),
): Promise<OpenWallet> {
  return openWallet({ account, network, store });
}
