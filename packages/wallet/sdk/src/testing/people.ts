import { AccountKey } from "@mobilecoin-ts/account";
import { bytesToHex } from "@mobilecoin-ts/crypto";
import { type Tx, txHash } from "@mobilecoin-ts/transaction";
import type { PreparedPayment } from "../payments/model/prepared-payment.ts";
import type { Payment } from "../payments/payment.ts";
import { memoryStore } from "../store/memory-store.ts";
import type { Store } from "../store/store.ts";
import { openWallet } from "../wallet/open-wallet.ts";
import type { OpenWallet } from "../wallet/opened-wallet.ts";
import { MemoryLedger } from "./memory-ledger.ts";

export const MOB = 10n ** 12n;

/** The in-memory ledger's minimum fees for tokens 0 and 1. */
export const FEE = 400_000_000n;
export const OTHER_FEE = 1024n;

/** Short polling intervals that suit an in-memory ledger. */
export const QUICKLY = { pollInterval: 1, resubmitInterval: 5 };

/** Returns each proposed transaction once. With `QUICKLY`, a short pause of the test makes a wallet repeat a proposal. */
export function listTransactions({ proposed }: MemoryLedger): Tx[] {
  return [...new Map(proposed.map((tx) => [bytesToHex(txHash(tx)), tx])).values()];
}

/** Returns a test ledger with another account's outputs, which serve as mixins. */
export function ledgerOfStrangers(outputs = 60): MemoryLedger {
  const ledger = new MemoryLedger();
  ledger.fund(AccountKey.random().defaultSubaddress, Array<bigint>(outputs).fill(1n));
  return ledger;
}

/** Opens a wallet for an account. `store` defaults to a new in-memory store. */
export function walletOf(
  account: AccountKey,
  network: MemoryLedger,
  store: Store = memoryStore(),
): Promise<OpenWallet> {
  return openWallet({ account, network, store });
}

/** Returns a payment's newest transaction. Throws if it is not signed. */
export async function readSigned(wallet: OpenWallet, { id }: Payment): Promise<PreparedPayment> {
  const built = await wallet.transaction(id);
  if (built === undefined || !("tx" in built)) throw new Error("the payment must be signed");
  return built;
}
