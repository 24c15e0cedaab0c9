import type { BlockRange } from "@mobilecoin-ts/recovery";
import { greatest } from "@mobilecoin-ts/recovery/internal";
import { describeKey } from "./keys.ts";
import type { RestorePlan } from "./restore-plan.ts";

/** Returns the effect of missed ranges on each kind of wallet, while the chain has at least `blockCount` blocks. */
export function describeEffects(ranges: readonly BlockRange[], blockCount = 0n): string[] {
  const lines = [
    "  This project's wallets download and scan these blocks, and find every payment.",
    "  The Android SDK does not scan them, so it never shows payments to a lost key in these blocks. " +
      "Affected users must move those funds with another wallet.",
    "  The iOS SDK downloads them in one call, which fails above 16 MiB of outputs. " +
      "It counts a payment twice if Fog also delivers it under another key.",
    "  An iOS account can then be unable to send (duplicateRingElements). After these blocks, sweep each " +
      "token to its own address with mobilecoin send --all, and restart the app.",
  ];
  const last = greatest(0n, ...ranges.map(({ endBlock }) => endBlock)) - 1n;
  if (last >= blockCount) {
    lines.push(
      `  The iOS SDK misses later payments to a lost key until the app restarts after block ${last}.`,
    );
  }
  return lines;
}

/** Returns the lines that describe the irreversible part of a restore (docs/sdk/phone-sdks.md#known-bugs). */
export function describeLoss(
  { lostKeys, ranges, expiryWindow, isEmpty }: RestorePlan,
  blockCount: bigint,
): string[] {
  const lines = lostKeys.map(
    ({ ingressPublicKey }) =>
      `No listed server holds ${describeKey(ingressPublicKey)}, so it will be marked as lost.`,
  );
  if (ranges.length === 0) return [...lines, "This adds no missed blocks."];
  const size = ranges.reduce((sum, { startBlock, endBlock }) => sum + endBlock - startBlock, 0n);
  const list = ranges.map(({ startBlock, endBlock }) => `${startBlock} to ${endBlock - 1n}`).join(", ");
  lines.push(
    `Blocks ${list} will be marked as missed: ${size} in total, with an expiry window of ${expiryWindow}.`,
    ...describeEffects(ranges, blockCount),
  );
  if (isEmpty) {
    lines.push(
      "  The backup has no scanned block, so the iOS SDK skips these blocks up to the new key's first one.",
    );
  }
  return lines;
}
