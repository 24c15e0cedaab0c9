import type { History, Violation } from "./history.ts";

/**
 * Checks that a read of verified blocks succeeded only with every block that the ledger had when it started, and that a
 * snapshot without lag has them too. `checkBalances` checks that it has all funds in those blocks.
 */
export function* checkFreshness({ reads }: History): Iterable<Violation> {
  for (const { by, label, target, hasSucceeded, blockCount, behind } of reads) {
    if (blockCount >= target || (!hasSucceeded && behind > 0n)) continue;
    const result = hasSucceeded ? "succeeded" : "reported no lag";
    const message = `${by}: ${label} ${result} with ${blockCount} blocks, although the ledger had ${target}`;
    yield { property: "hiddenLag", message };
  }
}
