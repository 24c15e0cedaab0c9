import { Code, ConnectError } from "@connectrpc/connect";
import type { LedgerClient } from "@mobilecoin-ts/fog/client";
import type { ScannedBlock } from "../network/scanned-block.ts";
import { withSigningTime } from "./read-block.ts";

const MAX_BLOCKS = 100n;
/**
 * Downloads blocks `from` to `to - 1` from Fog ledger and yields them in order, one response at a time. Stops early if
 * the server does not have the next block. Each block's `keyImages` is empty, because Fog does not serve them.
 */
export async function* fogBlocks(
  ledger: Pick<LedgerClient, "blocks">,
  from: bigint,
  to: bigint,
  signal: AbortSignal | undefined,
): AsyncGenerator<readonly ScannedBlock[]> {
  for (let next = from, count = MAX_BLOCKS; next < to; ) {
    signal?.throwIfAborted();
    const range = { startBlock: next, endBlock: next + count < to ? next + count : to };
    const response = await ledger.blocks([range], { signal }).catch((error: unknown) => {
      if (error instanceof ConnectError && error.code === Code.ResourceExhausted && count > 1n)
        return undefined;
      throw error;
    });
    if (response === undefined) {
      count /= 2n;
      continue;
    }
    const blocks: ScannedBlock[] = [];
    for (const block of response.toSorted((a, b) => Number(a.index - b.index))) {
      if (block.index !== next || next === to) break;
      blocks.push({ ...withSigningTime(block), keyImages: [] });
      next++;
    }
    if (blocks.length === 0) return;
    yield blocks;
    // Grow the batch size again, so that a few large blocks do not slow down the rest of the download.
    if (count < MAX_BLOCKS) count++;
  }
}
