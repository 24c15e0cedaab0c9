import { NO_TIMESTAMP } from "@mobilecoin-ts/fog";
import type { BlockOutputs as FogBlock, LedgerClient } from "@mobilecoin-ts/fog/client";
import type { BlockIndex } from "@mobilecoin-ts/transaction";
import { fogUnavailable, missingBlock } from "../../network/call-failure.ts";
import type { ScannedBlock } from "../../scan/scanned-block.ts";

/**
 * Downloads one block from Fog ledger.
 *
 * @throws SdkError `FogUnavailable` if the request fails or the server does not have the block yet.
 */
export async function readFogBlock(
  ledger: Pick<LedgerClient, "blocks">,
  index: BlockIndex,
): Promise<Omit<ScannedBlock, "keyImages">> {
  const blocks = await ledger
    .blocks([{ startBlock: index, endBlock: index + 1n }])
    .catch((error: unknown) => {
      throw fogUnavailable(error);
    });
  const block = blocks.find((one) => one.index === index);
  if (block === undefined) throw missingBlock("FogUnavailable", index);
  return withSigningTime(block);
}

/** Replaces a Fog block's timestamp with its signing time, which is undefined if Fog does not know it. */
export function withSigningTime({ timestamp, ...block }: FogBlock): Omit<ScannedBlock, "keyImages"> {
  return { ...block, signedAt: timestamp === NO_TIMESTAMP || timestamp === 0n ? undefined : timestamp };
}
