import { SdkError } from "@mobilecoin-ts/sdk";

/** Returns whether an error or one of its causes reports that a devnet has lost blocks that the wallet had synced. */
export function isReverted(error: unknown): boolean {
  if (!(error instanceof SdkError)) return false;
  return (error.is("StoredState") && error.data.reason === "reverted") || isReverted(error.cause);
}
