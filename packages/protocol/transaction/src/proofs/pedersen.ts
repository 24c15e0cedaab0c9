import { onetimeHashToPoint } from "@mobilecoin-ts/crypto";
import { FixedBase, Point, Scalar } from "@mobilecoin-ts/curve";

const MAX_U64 = (1n << 64n) - 1n;

/**
 * The maximum number of cached generators. Token ids are untrusted, and scanning produces random ones, so the cache is
 * bounded.
 */
const GENERATOR_CACHE_SIZE = 64;

/**
 * The maximum number of generators that get a table of precomputed multiples. A generator's table is built on its
 * second use. The random token ids produced by scanning other accounts' outputs never repeat, so they never occupy a
 * slot.
 */
const TABLE_CACHE_SIZE = 4;

const generators = new Map<bigint, Point>();
const tables = new Map<bigint, { readonly generator: Point; readonly table: FixedBase }>();
const encodedBase = Point.BASE.encode();

/**
 * Returns the value generator `H_t` for token `t` (02 section 2.3). It is `Hp` of the base point's encoding, with the
 * little-endian token id XORed into the first 8 bytes.
 *
 * @throws RangeError if the token id is not a u64.
 */
export function valueGenerator(tokenId: bigint): Point {
  const known = tables.get(tokenId)?.generator ?? generators.get(tokenId);
  if (known !== undefined) return known;
  if (tokenId < 0n || tokenId > MAX_U64) throw new RangeError("token id is not an unsigned 64-bit integer");
  const altered = Uint8Array.from(encodedBase);
  for (let i = 0; i < 8; i++) altered[i]! ^= Number((tokenId >> BigInt(8 * i)) & 255n);
  const generator = onetimeHashToPoint(altered);
  if (generators.size >= GENERATOR_CACHE_SIZE) {
    const oldest = generators.keys().next();
    if (!oldest.done) generators.delete(oldest.value);
  }
  generators.set(tokenId, generator);
  return generator;
}

/**
 * Returns the precomputed multiples of a token's generator, or undefined if the token is new or the table cache is
 * full.
 */
export function valueTable(tokenId: bigint): FixedBase | undefined {
  const known = tables.get(tokenId);
  if (known !== undefined) return known.table;
  const generator = generators.get(tokenId);
  if (generator === undefined || tables.size >= TABLE_CACHE_SIZE) return undefined;
  const table = new FixedBase(generator);
  tables.set(tokenId, { generator, table });
  return table;
}

/**
 * Returns the Pedersen commitment `v·H_t + b·G` to a u64 value `v` of token `t` with blinding factor `b` (02 section
 * 2.3). Runs in constant time with respect to the value and the blinding factor.
 *
 * @throws RangeError if the value or the token id is not a u64.
 */
export function commit(value: bigint, blinding: Scalar, tokenId: bigint): Point {
  if (value < 0n || value > MAX_U64) throw new RangeError("value is not an unsigned 64-bit integer");
  const v = Scalar.fromBigInt(value);
  const product = valueTable(tokenId)?.multiply(v) ?? valueGenerator(tokenId).multiply(v);
  return product.add(Point.multiplyBase(blinding));
}
