import { bytesToHex, concat, equalBytes, hexToBytes } from "@mobilecoin-ts/crypto";
import { sha256 } from "@noble/hashes/sha2.js";
import { verificationError } from "../error.ts";
import { bigEndian, verifyRsaPkcs1 } from "./rsa.ts";

/** The length of a SIGSTRUCT (`.css` file), in bytes. */
export const SIGSTRUCT_LENGTH = 1808;

export const SIGSTRUCT_HEADER_1 = hexToBytes("06000000e10000000000010000000000");
export const SIGSTRUCT_HEADER_2 = hexToBytes("01010000600000006000000001000000");
const INTEL_VENDOR = 0x8086;
const RESERVED: readonly (readonly [offset: number, length: number])[] = [
  [44, 84],
  [908, 20],
  [992, 32],
  [1028, 12],
];

/** A signer's signed description of an enclave (05 section 2.13). */
export interface SigStruct {
  /** 16 bytes. */
  readonly header: Uint8Array;
  /** The 4-byte vendor id, which is zero or Intel's. */
  readonly vendor: Uint8Array;
  /** The date, as `yyyymmdd`. */
  readonly date: string;
  /** The modulus as stored (384 bytes, little-endian). */
  readonly modulus: Uint8Array;
  readonly exponent: number;
  /** The signature as stored (384 bytes, little-endian). */
  readonly signature: Uint8Array;
  /** The SHA-256 hash of the modulus, which appears as MRSIGNER in the enclave's reports. */
  readonly mrSigner: Uint8Array;
  readonly miscSelect: number;
  readonly attributesFlags: bigint;
  readonly xfrm: bigint;
  readonly mrEnclave: Uint8Array;
  readonly isvProdId: number;
  readonly isvSvn: number;
  /** The 256 bytes that the signature covers. */
  readonly signedBytes: Uint8Array;
}

/**
 * Parses a SIGSTRUCT. Use `isSigStructSigned` to verify its signature. Throws `InputLength`, `BadHeader1`,
 * `BadHeader2`, `UnknownVendor`, `BadDate` or `NonZeroReserved`.
 */
export function parseSigStruct(bytes: Uint8Array): SigStruct {
  const step = "SIGSTRUCT";
  if (bytes.length !== SIGSTRUCT_LENGTH) {
    throw verificationError("InputLength", step, `${bytes.length} bytes`, `${SIGSTRUCT_LENGTH}`);
  }
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
  const cut = (offset: number, length: number) => bytes.slice(offset, offset + length);
  const header = cut(0, 16);
  if (!equalBytes(header, SIGSTRUCT_HEADER_1)) {
    throw verificationError("BadHeader1", step, bytesToHex(header), bytesToHex(SIGSTRUCT_HEADER_1));
  }
  const vendor = view.getUint32(16, true);
  if (vendor !== 0 && vendor !== INTEL_VENDOR) {
    throw verificationError("UnknownVendor", step, `vendor ${vendor}`, `0 or ${INTEL_VENDOR}`);
  }
  const date = bytesToHex(cut(20, 4).reverse());
  if (!isCalendarDate(date)) throw verificationError("BadDate", step, `date ${date}`, "yyyymmdd");
  const header2 = cut(24, 16);
  if (!equalBytes(header2, SIGSTRUCT_HEADER_2)) {
    throw verificationError("BadHeader2", step, bytesToHex(header2), bytesToHex(SIGSTRUCT_HEADER_2));
  }
  for (const [offset, length] of RESERVED) {
    if (cut(offset, length).some((octet) => octet !== 0)) {
      throw verificationError(
        "NonZeroReserved",
        step,
        `a nonzero reserved field at offset ${offset}`,
        "zeros",
      );
    }
  }
  const modulus = cut(128, 384);
  return {
    header,
    vendor: cut(16, 4),
    date,
    modulus,
    exponent: view.getUint32(512, true),
    signature: cut(516, 384),
    mrSigner: sha256(modulus),
    miscSelect: view.getUint32(900, true),
    attributesFlags: view.getBigUint64(928, true),
    xfrm: view.getBigUint64(936, true),
    mrEnclave: cut(960, 32),
    isvProdId: view.getUint16(1024, true),
    isvSvn: view.getUint16(1026, true),
    signedBytes: concat(cut(0, 128), cut(900, 128)),
  };
}

/**
 * Returns whether the SIGSTRUCT has a valid signature from its signer's key (RSA-3072 with exponent 3, PKCS#1 v1.5,
 * SHA-256).
 */
export function isSigStructSigned(structure: SigStruct): boolean {
  const { modulus, exponent, signature, signedBytes } = structure;
  if (exponent !== 3) return false;
  const key = { modulus: bigEndian(modulus.toReversed()), exponent: BigInt(exponent) };
  return verifyRsaPkcs1(key, "SHA-256", signedBytes, signature.toReversed());
}

function isCalendarDate(digits: string): boolean {
  const text = `${digits.slice(0, 4)}-${digits.slice(4, 6)}-${digits.slice(6)}`;
  const date = new Date(`${text}T00:00:00Z`);
  return /^\d{8}$/.test(digits) && !Number.isNaN(date.getTime()) && date.toISOString().startsWith(text);
}
