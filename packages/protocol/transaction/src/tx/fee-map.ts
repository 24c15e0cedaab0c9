import { type Digestible, d, digest32, equalMask, readU64le, u64le } from "@mobilecoin-ts/crypto";
import { addIf, zeroMask } from "@mobilecoin-ts/crypto/internal";
import { TransactionError } from "../error.ts";
import { divide, shiftRight } from "../secret-division.ts";
import { DEFAULT_MINIMUM_FEE, MOB_TOKEN_ID, SMALLEST_MINIMUM_FEE_LOG2 } from "../tx-out/constants.ts";

/**
 * The minimum fee for each token that can pay fees, keyed by token id. Fees are in the token's smallest unit (02
 * section 2.17).
 */
export type FeeMap = ReadonlyMap<bigint, bigint>;

/** The minimum fees of a network that does not configure its own. */
export const DEFAULT_FEE_MAP: FeeMap = new Map([[MOB_TOKEN_ID, DEFAULT_MINIMUM_FEE]]);

const FEE_QUANTUM = 1n << BigInt(SMALLEST_MINIMUM_FEE_LOG2);

function ascending(fees: FeeMap): [tokenId: bigint, fee: bigint][] {
  return [...fees].sort(([a], [b]) => (a < b ? -1 : 1));
}

/**
 * Validates a fee map.
 *
 * @throws TransactionError in area `feeMap`, in this order: `InvalidFeeTooSmall`, `InvalidFeeNotDivisible`, or
 * `MissingFee` if token 0 has no fee. The first two report the lowest offending `tokenId`.
 */
export function requireValidFeeMap(fees: FeeMap): void {
  const entries = ascending(fees);
  const small = entries.find(([, fee]) => fee < FEE_QUANTUM);
  if (small !== undefined) {
    throw new TransactionError("feeMap", "InvalidFeeTooSmall", `a minimum fee is below ${FEE_QUANTUM}`, {
      data: { tokenId: small[0] },
    });
  }
  const uneven = entries.find(([, fee]) => fee % FEE_QUANTUM !== 0n);
  if (uneven !== undefined) {
    throw new TransactionError(
      "feeMap",
      "InvalidFeeNotDivisible",
      `a minimum fee is not a multiple of ${FEE_QUANTUM}`,
      {
        data: { tokenId: uneven[0] },
      },
    );
  }
  if (!fees.has(MOB_TOKEN_ID)) {
    throw new TransactionError("feeMap", "MissingFee", "token 0 has no minimum fee", {
      data: { tokenId: MOB_TOKEN_ID },
    });
  }
}

interface FeeEntries {
  readonly map: readonly (readonly [tokenId: bigint, fee: bigint])[];
}

/** The digest layout of a fee map. Entries are hashed in ascending order of token id. */
export const feeMapDigestible: Digestible<FeeMap> = d.from(
  (fees) => ({ map: ascending(fees) }),
  d.struct<FeeEntries>("FeeMap", [["map", d.list(d.pair(d.newtype("TokenId", d.u64), d.u64))]]),
);

/** Returns the 32-byte digest that a node uses to check that a transaction was built with the same minimum fees. */
export function feeMapDigest(fees: FeeMap): Uint8Array {
  return digest32("mc-fee-map", feeMapDigestible, fees);
}

/**
 * Returns a token's minimum fee, or undefined if it has none. Unlike `fees.get`, it reads every entry, so it does the
 * same work for every configured token.
 */
export function findMinimumFee(fees: FeeMap, tokenId: bigint): bigint | undefined {
  const wanted = u64le(tokenId);
  const minimumFee = new Uint8Array(8);
  let found = 0;
  for (const [candidate, fee] of fees) {
    const matches = equalMask(u64le(candidate), wanted);
    addIf(matches, minimumFee, u64le(fee));
    found |= matches;
  }
  return found === 0 ? undefined : readU64le(minimumFee);
}

/**
 * Returns a transaction's priority: its fee in units of 1/128 of the minimum fee, rounded down. The division runs in
 * constant time, because either operand identifies the token.
 *
 * @throws RangeError if the minimum fee is below 128, or CryptoError `IntegerOutOfRange` if an argument is not a u64.
 */
export function feePriority(fee: bigint, minimumFee: bigint): bigint {
  const unit = shiftRight(u64le(minimumFee), SMALLEST_MINIMUM_FEE_LOG2);
  if (zeroMask(unit) !== 0) {
    throw new RangeError(`expected a minimum fee of at least ${FEE_QUANTUM}, got ${minimumFee}`);
  }
  return readU64le(divide(u64le(fee), unit));
}
