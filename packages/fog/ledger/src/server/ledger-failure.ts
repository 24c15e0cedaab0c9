import { Code, ConnectError } from "@connectrpc/connect";
import { BlockProviderError } from "@mobilecoin-ts/fog-blocks";
import type { Logger } from "@mobilecoin-ts/service";

/** Runs a ledger read for a client. Logs the details of a failure, and throws only a generic error (07 section 3.2). */
export async function readingLedger<T>(log: Logger, read: () => Promise<T>): Promise<T> {
  try {
    return await read();
  } catch (error) {
    if (!(error instanceof BlockProviderError)) throw error;
    log.error({ err: error }, "cannot read the ledger");
    throw new ConnectError("Database Error", Code.Internal);
  }
}
