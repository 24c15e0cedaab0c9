import { hexToBytes } from "@mobilecoin-ts/crypto";
import { sha256 } from "@noble/hashes/sha2.js";
import { base64 } from "@scure/base";
import { bigEndian, signRsaPkcs1 } from "../verify/rsa.ts";
import {
  parseSigStruct,
  SIGSTRUCT_HEADER_1,
  SIGSTRUCT_HEADER_2,
  SIGSTRUCT_LENGTH,
} from "../verify/sigstruct.ts";
import type { Measurement } from "./enclave-measurement.ts";

/**
 * The prime factors of the key that signs simulated enclaves. It is a 3072-bit RSA key with exponent 3, as SGX
 * requires. The key is public and proves nothing. It exists only so that a SIGSTRUCT can identify a simulated enclave's
 * signer.
 */
const PRIME_1 = base64.decode(
  "73aVITkZgogH5r0skM0XRT/Uu1cZHkpld95djJDdzSl3tj8t7MOhOjc3tsfWcQ1GMymX6xDNVmk1jfdkLPb8Phsp5dkury5/CBK3" +
    "yp41WJ5XAPG7VtvOPB8mYgMH3KAIbLf+FyDktqx3iBTuS6U8DGL+DsNSqi3aGgvTY8czNJktB+rFhgcS0aDDcnxGiCoARR/5qFuy" +
    "yEtxQ1OBuwA9UoxaV5cF4+s95a4zMtjcAKZPGSz+aXz7zV9ijTvV1teL",
);
const PRIME_2 = base64.decode(
  "1OU3mPDyTT5ZMVbmSkrSYnADUmfmMnskYPZXcBIAiVnk9/9CcMyZYkTGgBRR4Dg0gT4iPBH9FEtcHbKkwUKsW7Zk2gABkAEZA6YN" +
    "I730rXz+2UjywDPYXoEHkaIrLZf5TKZCOlVM+R5gJQf8p2eRXIk8FBctKM0xQoJPL9l1frF6jktEqS42Wk904Upul9aQgofhhVOs" +
    "n5fhiPmgY8LY2v8Ry1Nx0XTwpRzsk68Il9rxzv1/ttFS3tyRGsPLpSkN",
);

const KEY_LENGTH = 384;

/** The date in every simulated SIGSTRUCT, in binary-coded decimal. It is fixed so that the file is reproducible. */
const DATE = 0x2026_0101;

const FACTORS = { p: bigEndian(PRIME_1), q: bigEndian(PRIME_2) };
const MODULUS = FACTORS.p * FACTORS.q;

/** Encodes a number in SIGSTRUCT format (384 bytes, little-endian). */
function littleEndian(value: bigint): Uint8Array {
  return hexToBytes(value.toString(16).padStart(2 * KEY_LENGTH, "0")).reverse();
}

/** The MRSIGNER of all simulated enclaves. As on hardware, it is the hash of the signer's modulus. */
export const SIMULATED_MR_SIGNER: Uint8Array = sha256(littleEndian(MODULUS));

export interface SimulatedEnclaveIdentity extends Pick<Measurement, "mrEnclave"> {
  readonly productId: number;
  readonly securityVersion: number;
}

/**
 * Returns the SIGSTRUCT (an 1808-byte `.css` file) of a simulated enclave. The reference's programs use this file to
 * configure which enclave to trust (05 section 2.13). The output is deterministic.
 */
export function simulatedSigStruct(enclave: SimulatedEnclaveIdentity): Uint8Array {
  const out = new Uint8Array(SIGSTRUCT_LENGTH);
  const view = new DataView(out.buffer);
  out.set(SIGSTRUCT_HEADER_1, 0);
  view.setUint32(20, DATE, true);
  out.set(SIGSTRUCT_HEADER_2, 24);
  out.set(littleEndian(MODULUS), 128);
  view.setUint32(512, 3, true);
  // Write MISCSELECT and ATTRIBUTES with their masks. The masks cover every flag except DEBUG, and the XFRM bits that
  // enclaves require.
  view.setUint32(904, 0xffff_ffff, true);
  view.setBigUint64(928, 0x4n, true);
  view.setBigUint64(936, 0x3n, true);
  view.setBigUint64(944, 0xffff_ffff_ffff_fffdn, true);
  view.setBigUint64(952, 0xffff_ffff_ffff_ff1bn, true);
  out.set(enclave.mrEnclave, 960);
  view.setUint16(1024, enclave.productId, true);
  view.setUint16(1026, enclave.securityVersion, true);

  const signature = signRsaPkcs1(FACTORS, "SHA-256", parseSigStruct(out).signedBytes);
  out.set(littleEndian(signature), 516);
  // These two quotients let the CPU verify the signature without division.
  const square = signature * signature;
  const quotient = square / MODULUS;
  out.set(littleEndian(quotient), 1040);
  out.set(littleEndian((signature * (square - quotient * MODULUS)) / MODULUS), 1424);
  return out;
}
