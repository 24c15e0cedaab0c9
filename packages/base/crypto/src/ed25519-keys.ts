import { EdwardsKey } from "@mobilecoin-ts/curve";
import { bytesToHex } from "./bytes.ts";

/** Keys that are kept decoded: the same few nodes and governors stand in message after message, and block after block. */
const MAX_KEYS = 1024;

/** Signatures after which a key gets a table, which has paid for itself after as many more; and keys that have one at most. */
const TABLE_AFTER = 8;
const MAX_TABLES = 32;

interface KnownKey {
  readonly key: EdwardsKey;
  /** Signatures that were verified by it since tables were last given back. */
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

/** Whether bytes stand for a point of the curve, as `EdwardsKey.tryDecode` has it. */
export function isEd25519Point(publicKey: Uint8Array): boolean {
  return knownKey(publicKey) !== undefined;
}

/** The key to verify a signature by; undefined where the bytes stand for no point. */
export function verifyingKey(publicKey: Uint8Array): EdwardsKey | undefined {
  const found = knownKey(publicKey);
  if (found !== undefined && ++found.uses === TABLE_AFTER) {
    if (withTables.size >= MAX_TABLES) giveTablesBack();
    found.key.makeTable();
    withTables.add(found);
  }
  return found?.key;
}

/** Keys that are still in use soon have theirs again. */
function giveTablesBack(): void {
  for (const found of withTables) {
    found.key.dispose();
    found.uses = 0;
  }
  withTables.clear();
}

/** y-coordinates of the points of small order in every encoding, little-endian with the sign bit cleared. */
const SMALL_ORDER = [
  "0000000000000000000000000000000000000000000000000000000000000000",
  "0100000000000000000000000000000000000000000000000000000000000000",
  "ecffffffffffffffffffffffffffffffffffffffffffffffffffffffffffff7f",
  "edffffffffffffffffffffffffffffffffffffffffffffffffffffffffffff7f",
  "eeffffffffffffffffffffffffffffffffffffffffffffffffffffffffffff7f",
  "26e8958fc2b227b045c3f489f2ef98f0d5dfac05d3c63339b13802886d53fc05",
  "c7176a703d4dd84fba3c0b760d10670f2a2053fa2c39ccc64ec7fd7792ac037a",
].map((hex) => Uint8Array.from(hex.match(/../g) ?? [], (byte) => Number.parseInt(byte, 16)));

/** Whether 32 bytes stand for a point of order 1, 2, 4 or 8. */
export function isSmallOrderEd25519(bytes: Uint8Array): boolean {
  return SMALL_ORDER.some(
    (y) => y[0] === bytes[0] && y.every((byte, i) => byte === (i === 31 ? bytes[i]! & 0x7f : bytes[i])),
  );
}
