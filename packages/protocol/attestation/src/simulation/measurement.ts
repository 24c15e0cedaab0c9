import { concat, utf8 } from "@mobilecoin-ts/crypto";
import { sha256 } from "@noble/hashes/sha2.js";
import type { Measurement } from "./enclave-measurement.ts";
import { SIMULATED_MR_SIGNER } from "./simulated-signer.ts";

const MEASUREMENT_DOMAIN = utf8("mobilecoin-ts simulated enclave");

/**
 * Returns the measurement of a simulated enclave. It is derived from the bundle's 32-byte SHA-256 hash and the product
 * id, so changing either produces a different enclave (05 section 5.2).
 */
export function simulatedMeasurement(bundleSha256: Uint8Array, productId: number): Measurement {
  const product = Uint8Array.of(productId & 0xff, productId >> 8);
  return {
    mrEnclave: sha256(concat(MEASUREMENT_DOMAIN, bundleSha256, product)),
    mrSigner: SIMULATED_MR_SIGNER.slice(),
  };
}

export interface SimulatedReportFields extends Measurement {
  readonly productId: number;
  readonly securityVersion: number;
  /** 64 bytes. */
  readonly reportData: Uint8Array;
  /** Whether to set ATTRIBUTES.DEBUG. The host can inspect a debug enclave, so verifiers reject it by default. */
  readonly debug?: boolean;
}

/** Returns a well-formed 384-byte report body for a simulated enclave (05 section 2.8). */
export function simulatedReportBody(fields: SimulatedReportFields): Uint8Array {
  const body = new Uint8Array(384);
  const view = new DataView(body.buffer);
  // Set INIT, MODE64BIT and optionally DEBUG, then enable the x87 and SSE state.
  view.setBigUint64(48, fields.debug === true ? 7n : 5n, true);
  view.setBigUint64(56, 3n, true);
  body.set(fields.mrEnclave, 64);
  body.set(fields.mrSigner, 128);
  view.setUint16(256, fields.productId, true);
  view.setUint16(258, fields.securityVersion, true);
  body.set(fields.reportData, 320);
  return body;
}
