import { EdwardsKey } from "@mobilecoin-ts/curve";
import { bytesToHex } from "./bytes.ts";

/** The maximum number of decoded keys to cache. The same few node and governor keys recur in messages and blocks. */
const MAX_KEYS = 1024;

/**
 * `TABLE_AFTER` is the number of verifications after which a key gets a precomputed table. The table pays for itself
 * after the same number of further verifications. `MAX_TABLES` is the maximum number of tables.
 */
const TABLE_AFTER = 8;
const MAX_TABLES = 32;

interface KnownKey {
  readonly key: EdwardsKey;
  /** The number of verifications with this key since its table was last freed. */
  uses: number;
}

const known = new Map<string, KnownKey>();
const withTables = new Set<KnownKey>();

function knownKey(publicKey: Uint8Array): KnownKey | undefined {
  const name = bytesToHex(publicKey);
  let found = known.get(name);
  if (found === undefined) {
    const key = EdwardsKey.tryDecode(publicKey);
    if (key === undefined) return undefined;
    if (known.size >= MAX_KEYS) known.clear();
    found = { key, uses: 0 };
    known.set(name, found);
  }
  return found;
}

/** Returns whether the bytes encode a curve point according to `EdwardsKey.tryDecode`. */
export function isEd25519Point(publicKey: Uint8Array): boolean {
  return knownKey(publicKey) !== undefined;
}

/** Returns the decoded key for verifying a signature, or undefined if the bytes do not encode a point. */
export function verifyingKey(publicKey: Uint8Array): EdwardsKey | undefined {
  const found = knownKey(publicKey);
  if (found !== undefined && ++found.uses === TABLE_AFTER) {
    if (withTables.size >= MAX_TABLES) freeTables();
    found.key.makeTable();
    withTables.add(found);
  }
  return found?.key;
}

/** Frees all precomputed tables. Keys that are still in use will soon get new tables. */
function freeTables(): void {
  for (const found of withTables) {
    found.key.dispose();
    found.uses = 0;
  }
  withTables.clear();
}

/** Every encoding of the y-coordinates of small-order points, little-endian with the sign bit cleared. */
const SMALL_ORDER = [
  "0000000000000000000000000000000000000000000000000000000000000000",
  "0100000000000000000000000000000000000000000000000000000000000000",
  "ecffffffffffffffffffffffffffffffffffffffffffffffffffffffffffff7f",
  "edffffffffffffffffffffffffffffffffffffffffffffffffffffffffffff7f",
  "eeffffffffffffffffffffffffffffffffffffffffffffffffffffffffffff7f",
  "26e8958fc2b227b045c3f489f2ef98f0d5dfac05d3c63339b13802886d53fc05",
  "c7176a703d4dd84fba3c0b760d10670f2a2053fa2c39ccc64ec7fd7792ac037a",
].map((hex) => Uint8Array.from(hex.match(/../g) ?? [], (byte) => Number.parseInt(byte, 16)));

/** Returns whether 32 bytes encode a point of order 1, 2, 4 or 8. */
export function isSmallOrderEd25519(bytes: Uint8Array): boolean {
  return SMALL_ORDER.some(
    (y) => y[0] === bytes[0] && y.every((byte, i) => byte === (i === 31 ? bytes[i]! & 0x7f : bytes[i])),
  );
}
