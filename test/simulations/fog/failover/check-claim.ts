/** Compares a client's sync result with the payments. Every exception here is a row in docs/sdk/phone-sdks.md#known-bugs. */
import type { AccountKey } from "@mobilecoin-ts/account";
import type { BlockRange } from "@mobilecoin-ts/recovery";
import type { Payment } from "./paying-chain.ts";

/** The result of one sync. */
export interface Claim {
  readonly client: "wallet" | "android" | "ios";
  readonly account: AccountKey;
  readonly blockCount: bigint;
  readonly balance: bigint;
  /** The values of all outputs that the client has found. */
  readonly found: readonly bigint[];
  /** The chain's height when the client started. */
  readonly startedAt: bigint;
}

/** The damage from a restore. */
export interface Loss {
  /** The ingress keys, in hex, whose servers the scenario destroyed. */
  readonly keys: readonly string[];
  readonly ranges: readonly BlockRange[];
  /** The chain's height when the servers were destroyed. */
  readonly blockCount: bigint;
}

export const NO_LOSS: Loss = { keys: [], ranges: [], blockCount: 0n };

/** Returns how many times a client may count a payment. */
function listAllowedCounts(
  { client, startedAt }: Claim,
  { blockIndex, ingressKey }: Payment,
  loss: Loss,
): number[] {
  const isMissed = loss.ranges.some(
    ({ startBlock, endBlock }) => startBlock <= blockIndex && blockIndex < endBlock,
  );
  if (client === "wallet" || !isMissed) return [1];
  const delivered = loss.keys.includes(ingressKey) ? 0 : 1;
  if (client === "android") return [delivered];
  // iOS scans a range once, so the scan may have ended before a block that was added later.
  const isCertainlyScanned = blockIndex < startedAt || blockIndex < loss.blockCount;
  return isCertainlyScanned ? [delivered + 1] : [delivered, delivered + 1];
}

/** Returns the first error in a claim, or undefined if it is correct. */
export function checkClaim(claim: Claim, payments: readonly Payment[], loss: Loss): string | undefined {
  const { client, account, blockCount, balance, found } = claim;
  const own = payments.filter((payment) => payment.account === account);
  const unknown = found.find((value) => !own.some((payment) => payment.value === value));
  if (unknown !== undefined) return `${client} found an output of ${unknown}, which was never paid`;
  let expected = 0n;
  for (const payment of own.filter(({ blockIndex }) => blockIndex < blockCount)) {
    const count = found.filter((value) => value === payment.value).length;
    const allowed = listAllowedCounts(claim, payment, loss);
    if (!allowed.includes(count))
      return `${client} counts the payment in block ${payment.blockIndex} ${count} times, expected ${allowed.join(" or ")}`;
    expected += BigInt(count) * payment.value;
  }
  return balance === expected
    ? undefined
    : `${client} at ${blockCount} blocks: expected a balance of ${expected}, got ${balance}`;
}
