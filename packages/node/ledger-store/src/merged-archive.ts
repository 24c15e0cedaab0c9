import { setImmediate } from "node:timers/promises";
import { encodeArchiveBlocks } from "@mobilecoin-ts/ledger";
import type { BlockIndex } from "@mobilecoin-ts/transaction";
import type { LedgerStore } from "./ledger-store.ts";

/**
 * The merged archive file of `size` blocks from `first` on. It is made block by block, as a program that publishes has to go on
 * meanwhile: merged files one behind the other are one (protobuf).
 *
 * @throws LedgerError `NotFound` where the ledger lacks one of the blocks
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
