import { existsSync } from "node:fs";
import { join } from "node:path";
import type { ConversionOptions } from "./create-database.ts";
import { DATA_FILE } from "./data-file.ts";
import { copyOriginLedger, discardOnFailure, initializeLedger } from "./origin-ledger.ts";
import { rewriteLedger } from "./rewrite-ledger.ts";

/**
 * Writes a compact copy of a ledger in the latest format. The source can be any origin that `copyOriginLedger` accepts,
 * and is not modified. Even after a kill, the destination has either the complete ledger or none.
 *
 * @returns false, without changing anything, if the destination already contains blocks.
 * @throws the same errors as `copyOriginLedger`.
 */
export async function convertLedger(
  source: string,
  directory: string,
  options: ConversionOptions = {},
): Promise<boolean> {
  if (existsSync(join(source, DATA_FILE))) {
    return initializeLedger(directory, source, (unfinished) =>
      discardOnFailure(unfinished, rewriteLedger(source, unfinished, options)),
    );
  }
  const { signal } = options;
  return copyOriginLedger(directory, source, signal && { signal });
}
