import type { LedgerClient } from "@mobilecoin-ts/fog/client";
import type { BlockIndex } from "@mobilecoin-ts/transaction";
import { fogUnavailable, missingBlock } from "../network/call-failure.ts";
import type { ScannedBlock } from "../network/scanned-block.ts";

/** The outputs of one block. */
export type BlockOutputs = Pick<ScannedBlock, "firstTxOutIndex" | "outputs">;

/**
 * Downloads one block from Fog ledger.
 *
 * @throws SdkError `FogUnavailable` if the request fails or the server does not have the block yet.
 */
export async function readFogBlock(
  ledger: Pick<LedgerClient, "blocks">,
  index: BlockIndex,
): Promise<BlockOutputs> {
  const blocks = await ledger
    .blocks([{ startBlock: index, endBlock: index + 1n }])
    .catch((error: unknown) => {
      throw fogUnavailable(error);
    });
  const block = blocks.find((one) => one.index === index);
  if (block === undefined) throw missingBlock("FogUnavailable", index);
  return block;
}
