import { reasonOf } from "@mobilecoin-ts/runtime";
import type { BlockIndex } from "@mobilecoin-ts/transaction";
import type { SeenBlocks } from "../fog/seen-blocks.ts";

/**
 * How long startup waits for Fog to read the ledger, in milliseconds. Fog reads the rest of a long ledger in the
 * background.
 */
const TIMEOUT_MS = 5_000;

interface WaitOptions {
  readonly onWarning: ((warning: string) => void) | undefined;
  /** The timeout in milliseconds. Defaults to five seconds. */
  readonly patienceMs?: number;
}

/**
 * Waits until wallets can see a block, so that funded accounts do not appear empty to the first wallet that connects.
 * If Fog is slow or fails, reports a warning and lets the network start anyway.
 */
export async function waitForFog(
  seen: Pick<SeenBlocks, "until">,
  blockIndex: BlockIndex,
  { onWarning, patienceMs = TIMEOUT_MS }: WaitOptions,
): Promise<void> {
  const signal = AbortSignal.timeout(patienceMs);
  try {
    await seen.until(blockIndex, { signal });
  } catch (error) {
    onWarning?.(
      signal.aborted
        ? `Fog has not read the ledger up to block ${blockIndex} yet; Fog wallets show outdated balances until it catches up`
        : `a test query to Fog failed (${reasonOf(error)}); if this persists, restart the network`,
    );
  }
}
