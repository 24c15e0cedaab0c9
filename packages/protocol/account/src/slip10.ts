import { hkdfSha512, hmacSha512, utf8 } from "@mobilecoin-ts/crypto";
import { Scalar } from "@mobilecoin-ts/curve";
import { AccountError, requireLength } from "./error.ts";
import { mnemonicSeed } from "./mnemonic.ts";

/** An account's private keys: the view key `a` and the spend key `b`. */
export interface AccountPrivateKeys {
  /** The key that finds the account's outputs and reads their amounts. It cannot spend them. */
  readonly viewPrivateKey: Scalar;
  /** The key from which the keys that spend the account's outputs are derived. */
  readonly spendPrivateKey: Scalar;
}

const HARDENED = 0x8000_0000;
const MASTER_KEY = utf8("ed25519 seed");
const ZERO = Uint8Array.of(0);
const U32_MAX = 0xffff_ffff;

/**
 * Derives the 32-byte SLIP-0010 Ed25519 key of a phrase at the path m/44'/866'/accountIndex'. Bit
 * 31 of the index is ignored. Throws `InvalidMnemonic` or `IndexOutOfRange`.
 *
 * @see 01 section 2.12.2
 */
export function slip10KeyFromMnemonic(mnemonic: string, accountIndex = 0): Uint8Array {
  return slip10KeyFromSeed(mnemonicSeed(mnemonic), accountIndex);
}

/** Derives the SLIP-0010 key from a phrase's BIP-39 seed. Throws `IndexOutOfRange`. */
export function slip10KeyFromSeed(seed: Uint8Array, accountIndex: number): Uint8Array {
  if (!Number.isInteger(accountIndex) || accountIndex < 0 || accountIndex > U32_MAX) {
    throw new AccountError("IndexOutOfRange", "the account index must be an integer from 0 to 2^32-1");
  }
  const path = [44, 866, accountIndex];
  const master = hmacSha512(MASTER_KEY, seed);
  const node = path.reduce(
    (parent, index) => hmacSha512(parent.subarray(32), ZERO, parent.subarray(0, 32), hardenedIndex(index)),
    master,
  );
  return node.slice(0, 32);
}

/**
 * Expands a SLIP-10 key into the 64-byte view and spend keys, before they are reduced to scalars. Throws
 * `LengthMismatch`.
 */
function slip10WideKeys(slip10Key: Uint8Array): { view: Uint8Array; spend: Uint8Array } {
  requireLength(slip10Key, 32, "SLIP-10 key");
  const expand = (salt: string) => hkdfSha512({ salt, key: slip10Key, length: 64 });
  return {
    view: expand("mobilecoin-ristretto255-view"),
    spend: expand("mobilecoin-ristretto255-spend"),
  };
}

/** Derives an account's private keys from a SLIP-10 key. Throws `LengthMismatch`. */
export function privateKeysFromSlip10(slip10Key: Uint8Array): AccountPrivateKeys {
  const { view, spend } = slip10WideKeys(slip10Key);
  return { viewPrivateKey: Scalar.fromBytesWide(view), spendPrivateKey: Scalar.fromBytesWide(spend) };
}

/** Encodes an index as four big-endian bytes with the hardened bit set. */
function hardenedIndex(index: number): Uint8Array {
  const out = new Uint8Array(4);
  new DataView(out.buffer).setUint32(0, (index | HARDENED) >>> 0);
  return out;
}
