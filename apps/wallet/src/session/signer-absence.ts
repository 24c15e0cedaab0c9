import { SdkError } from "@mobilecoin-ts/sdk/worker";

/**
 * Rethrows a sync's error, unless it only means that a Ledger device did not supply key images. Such a sync is
 * complete, and the balance reports the affected funds as unverified.
 */
export function ignoreAbsentSigner(error: unknown): void {
  if (!(error instanceof SdkError && error.code === "SignerUnavailable")) throw error;
}
