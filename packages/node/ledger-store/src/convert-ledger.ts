import { existsSync } from "node:fs";
import { join } from "node:path";
import { DATA_FILE } from "./data-file.ts";
import { copyOriginLedger, discardOnFailure, initializeLedger } from "./origin-ledger.ts";
import { type RewriteOptions, rewriteLedger } from "./rewrite-ledger.ts";
import { storeError } from "./store-error.ts";

/**
 * Writes a compact copy of a ledger in the requested format. The source can be any origin that `copyOriginLedger` accepts,
 * and is not modified. Even after a kill, the destination has either the complete ledger or none.
 *
 * @returns false, without changing anything, if the destination already contains blocks.
 * @throws the same errors as `copyOriginLedger`; `NotFound` if version 1 is requested and the source is not a ledger.
 */
export async function convertLedger(
  source: string,
  directory: string,
  options: RewriteOptions = {},
): Promise<boolean> {
  if (existsSync(join(source, DATA_FILE))) {
    return initializeLedger(directory, source, (unfinished) =>
      discardOnFailure(unfinished, rewriteLedger(source, unfinished, options)),
    );
  }
  const { format, signal } = options;
  if (format === 1) throw storeError("NotFound", `there is no ledger in ${source}`, { folder: source });
  return copyOriginLedger(directory, source, signal && { signal });
}
