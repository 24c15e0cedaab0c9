import type { OpenWallet, Payment, Quote } from "@mobilecoin-ts/sdk";
import type { ServiceAccount, SweepOrder } from "../../model/engine.ts";
import { WalletServiceError } from "../../model/error.ts";
import { toNotSynced } from "./not-synced.ts";

/** Checks that an account can be swept. @throws WalletServiceError `ViewOnly`, `SpendSubaddressRequired`. */
export function requireSweepable(account: Pick<ServiceAccount, "kind" | "requiresSpendSubaddress">): void {
  if (account.kind !== "full") {
    throw new WalletServiceError(
      "ViewOnly",
      "a sweep needs the account's spend key, which this service does not have; pay at most max_spendable instead",
    );
  }
  if (account.requiresSpendSubaddress) {
    throw new WalletServiceError(
      "SpendSubaddressRequired",
      "this account pays from one subaddress at a time, but a sweep spends from all of them; pay from each subaddress, or call `set_require_spend_subaddress` to remove the requirement",
    );
  }
}

/** Returns a sweep's quote, or undefined if it is paid. The SDK stores and sends nothing unless its quote is approved. */
export async function findSweepQuote(...[wallet, order, key, signal]: Parameters<typeof runSweep>) {
  let found: Quote | undefined;
  const approve = (quote: Quote) => {
    found = quote;
    return Promise.reject(new Error("a dry run approves no quote"));
  };
  await runSweep(wallet, { ...order, approve }, key, signal).catch((error: unknown) => {
    if (found === undefined) throw toNotSynced(error) ?? error;
  });
  return found;
}

/** Runs a sweep order with the SDK's wallet. Throws the same errors as `OpenWallet.sweep`. */
export function runSweep(
  wallet: OpenWallet,
  { to, tokenId, reserve, maxFee, approve, maxAmount, check }: SweepOrder,
  idempotencyKey: string,
  signal: AbortSignal | undefined,
): Promise<Payment> {
  return wallet.sweep(to, {
    acceptsAnyKey: true,
    idempotencyKey,
    tokenId,
    maxAmount,
    check,
    ...(reserve !== undefined && { reserve }),
    ...(maxFee !== undefined && { maxFee }),
    ...(approve && { approve }),
    ...(signal && { signal }),
  });
}
