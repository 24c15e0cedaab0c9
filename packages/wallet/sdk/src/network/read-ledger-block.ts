import type { BlockIndex } from "@mobilecoin-ts/transaction";
import type { ScannedBlock } from "../scan/scanned-block.ts";
import { missingBlock } from "./call-failure.ts";
import type { LedgerAccess } from "./ledger-access.ts";

/** Returns one block of a ledger. Throws `NodeUnavailable` if the ledger does not return that block. */
export async function readLedgerBlock(
  ledger: Pick<LedgerAccess, "blocks">,
  index: BlockIndex,
): Promise<ScannedBlock> {
  for await (const block of ledger.blocks(index, index + 1n)) if (block.index === index) return block;
  throw missingBlock("NodeUnavailable", index);
}
