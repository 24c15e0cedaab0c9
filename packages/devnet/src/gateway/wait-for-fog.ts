import { reasonOf } from "@mobilecoin-ts/runtime";
import type { BlockIndex } from "@mobilecoin-ts/transaction";
import type { SeenBlocks } from "../fog/seen-blocks.ts";

/** How long a start waits for Fog to read the ledger, milliseconds; of a long one it reads the rest while the network runs. */
const PATIENCE_MS = 5_000;

interface WaitOptions {
  readonly onWarning: ((warning: string) => void) | undefined;
  /** How long to wait at most, milliseconds; five seconds unless given. */
  readonly patienceMs?: number;
}

/**
 * Waits until wallets see a block: the first of them could otherwise be told that a funded account is empty. A Fog that is slow or
 * fails does not keep the network from starting, and is warned of.
 */
export async function waitForFog(
  seen: Pick<SeenBlocks, "until">,
  blockIndex: BlockIndex,
  { onWarning, patienceMs = PATIENCE_MS }: WaitOptions,
): Promise<void> {
  const signal = AbortSignal.timeout(patienceMs);
  try {
    await seen.until(blockIndex, { signal });
  } catch (error) {
    onWarning?.(
      signal.aborted
        ? `Fog has not read the ledger up to block ${blockIndex} yet; until it has, wallets with Fog show earlier balances`
        : `Fog did not answer a wallet (${reasonOf(error)}); if that goes on, start the network again`,
    );
  }
}
