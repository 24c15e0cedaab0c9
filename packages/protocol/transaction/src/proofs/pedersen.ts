import { onetimeHashToPoint, u64le } from "@mobilecoin-ts/crypto";
import { FixedBase, Point, Scalar } from "@mobilecoin-ts/curve";

/**
 * The maximum number of token ids whose first use is remembered. Token ids are untrusted, and scanning produces random
 * ones, so the set is bounded.
 */
const MAX_SEEN_TOKENS = 64;

/**
 * The maximum number of generators that get a table of precomputed multiples. A generator's table is built on its
 * second use. The random token ids produced by scanning other accounts' outputs never repeat, so they never occupy a
 * slot.
 */
const TABLE_CACHE_SIZE = 4;

const seenTokens = new Set<bigint>();
const tables = new Map<bigint, FixedBase>();
const encodedBase = Point.BASE.encode();

/**
 * Returns the value generator `H_t` for token `t` (02 section 2.3). It is `Hp` of the base point's encoding, with the
 * little-endian token id XORed into the first 8 bytes. It is never cached, because a lookup would reveal the token to an
 * enclave's host.
 *
 * @throws RangeError if the token id is not a u64.
 */
export function valueGenerator(tokenId: bigint): Point {
  const altered = encodeU64(tokenId, "token id");
  for (let i = 0; i < altered.length; i++) altered[i]! ^= encodedBase[i]!;
  return onetimeHashToPoint(altered);
}

/** Encodes a u64 as 32 little-endian bytes. Throws RangeError for any other integer. */
function encodeU64(value: bigint, name: string): Uint8Array {
  if (BigInt.asUintN(64, value) !== value) throw new RangeError(`${name} is not an unsigned 64-bit integer`);
  const bytes = new Uint8Array(32);
  bytes.set(u64le(value));
  return bytes;
}

function toScalar(value: bigint): Scalar {
  return Scalar.fromBytes(encodeU64(value, "value"));
}

/**
 * Returns the precomputed multiples of a token's generator, or undefined if the token is new or the table cache is
 * full. The lookup depends on the token, so enclaves must not use it.
 */
export function valueTable(tokenId: bigint): FixedBase | undefined {
  const known = tables.get(tokenId);
  if (known !== undefined || tables.size >= TABLE_CACHE_SIZE) return known;
  if (!seenTokens.has(tokenId)) {
    if (seenTokens.size >= MAX_SEEN_TOKENS) seenTokens.clear();
    seenTokens.add(tokenId);
    return undefined;
  }
  const table = new FixedBase(valueGenerator(tokenId));
  tables.set(tokenId, table);
  return table;
}

/**
 * Returns `v·H_t`, the commitment to a fee. Runs in constant time with respect to the value and the token.
 *
 * @throws RangeError if the value or the token id is not a u64.
 */
export function commitUnblinded(value: bigint, tokenId: bigint): Point {
  return valueGenerator(tokenId).multiply(toScalar(value));
}

/**
 * Returns the Pedersen commitment `v·H_t + b·G` to a u64 value `v` of token `t` with blinding factor `b` (02 section
 * 2.3). Runs in constant time with respect to the value, the token and the blinding factor.
 *
 * @throws RangeError if the value or the token id is not a u64.
 */
export function commit(value: bigint, blinding: Scalar, tokenId: bigint): Point {
  return commitUnblinded(value, tokenId).add(Point.multiplyBase(blinding));
}

/** Returns the result of `commit` faster, for wallets that scan outputs. Its timing depends on the token. */
export function commitWithTable(value: bigint, blinding: Scalar, tokenId: bigint): Point {
  const product = valueTable(tokenId)?.multiply(toScalar(value)) ?? commitUnblinded(value, tokenId);
  return product.add(Point.multiplyBase(blinding));
}
