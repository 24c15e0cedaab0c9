import { setImmediate } from "node:timers/promises";
import { encodeArchiveBlocks } from "@mobilecoin-ts/ledger";
import type { BlockIndex } from "@mobilecoin-ts/transaction";
import type { LedgerStore } from "./ledger-store.ts";

/**
 * Returns the merged archive file for `size` blocks starting at `first`. Encodes one block at a time and yields to the
 * event loop between blocks, so that the publishing process stays responsive. Blocks can be encoded separately because
 * concatenating protobuf messages merges them.
 *
 * @throws LedgerError `NotFound` if any of the blocks is missing from the ledger.
 */
export async function mergedArchiveOf(
  store: LedgerStore,
  size: bigint,
  first: BlockIndex,
): Promise<Uint8Array> {
  const parts: Uint8Array[] = [];
  for (let index = first; index < first + size; index++) {
    parts.push(encodeArchiveBlocks([store.blockData(index)]));
    await setImmediate();
  }
  return Buffer.concat(parts);
}
