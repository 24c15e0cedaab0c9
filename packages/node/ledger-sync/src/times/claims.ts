import { blockSignatureTimeCodec } from "@mobilecoin-ts/ledger";
import { wallClock } from "@mobilecoin-ts/runtime";
import type { BlockCopy } from "./signature-reader.ts";

/** How far a time may be ahead of this machine's clock without the support of most archives. */
export const CLOCK_SKEW_SECONDS = 600n;
/** The largest difference between a time and a claim that supports it in a vote. */
const AGREEMENT_SECONDS = 60n;
/** The last time that a `Date` can represent. */
const MAX_SECONDS = 8_640_000_000_000n;

/** One archive's statement of a block's time. */
export interface Claim {
  /** The encoded signature. */
  readonly signature: Uint8Array;
  readonly signedAt: bigint;
}

/** Returns a copy's claim, unless its time is unset or is not a date. */
export function decodeClaim(copy: BlockCopy | undefined): Claim | undefined {
  if (copy?.signature === undefined) return undefined;
  const { signedAt } = blockSignatureTimeCodec.decode(copy.signature);
  return signedAt === 0n || signedAt > MAX_SECONDS ? undefined : { signature: copy.signature, signedAt };
}

/** Returns a claim, unless its time is ahead of the clock. */
export function dropIfAhead(claim: Claim | undefined): Claim | undefined {
  return isAhead(claim?.signedAt) ? undefined : claim;
}

/** Returns whether a time is too far ahead of this machine's clock for one archive to be trusted with it. */
export function isAhead(time: bigint | undefined): boolean {
  return time !== undefined && time > readSeconds() + CLOCK_SKEW_SECONDS;
}

export function readSeconds(): bigint {
  return BigInt(Math.floor(wallClock.now() / 1_000));
}

/** Returns a claim that most archives, and at least two, support. Each archive may have one entry in `claims`. */
export function findMajority(claims: readonly Claim[], archiveCount: number): Claim | undefined {
  return findMedian(claims.filter((claim) => countSupport(claim, claims) >= countMajority(archiveCount)));
}

/** Returns a claim that another one supports. Times that are ahead of the clock need a majority, so they do not count. */
export function findAgreed(claims: readonly Claim[]): Claim | undefined {
  const plausible = claims.filter(({ signedAt }) => !isAhead(signedAt));
  return findMedian(plausible.filter((claim) => countSupport(claim, plausible) > 1));
}

/** Returns whether a time ahead of the clock could still gain a majority if `pending` more archives responded. */
export function mayOutvoteClock(claims: readonly Claim[], archiveCount: number, pending: number): boolean {
  const counts = claims
    .filter(({ signedAt }) => isAhead(signedAt))
    .map((claim) => countSupport(claim, claims));
  return Math.max(0, ...counts) + pending >= countMajority(archiveCount);
}

export function findMedian(claims: readonly Claim[]): Claim | undefined {
  return claims.toSorted((a, b) => Number(a.signedAt - b.signedAt))[claims.length >> 1];
}

function countMajority(archiveCount: number): number {
  return Math.max(2, Math.floor(archiveCount / 2) + 1);
}

function countSupport({ signedAt: time }: Claim, claims: readonly Claim[]): number {
  return claims.filter(
    ({ signedAt }) => signedAt >= time - AGREEMENT_SECONDS && signedAt <= time + AGREEMENT_SECONDS,
  ).length;
}
