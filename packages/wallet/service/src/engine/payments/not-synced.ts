import { WalletServiceError } from "../error.ts";

/** Returns the error that replaces an insufficient funds error (`cause`) while an account is behind the network. */
export function notSynced(scanned: bigint, network: bigint, cause: unknown): WalletServiceError {
  return new WalletServiceError(
    "NotSynced",
    `the account is synced to ${scanned} of ${network} blocks, and the funds found so far do not cover the payment; retry when it has caught up`,
    { retryable: true, cause },
  );
}
