import { Hc128Rng } from "@mobilecoin-ts/crypto";
import { p256 } from "@noble/curves/nist.js";
import { signingKeyOf } from "./certificates.ts";
import { der } from "./der-writer.ts";
import { type DevelopmentAuthority, selfSigned } from "./development-authority.ts";

/** The root's name, with the same components as in the reference's certificates. */
const NAME = der.sequence(
  namePart("2.5.4.6", der.printable("US")),
  namePart("2.5.4.8", der.text("CA")),
  namePart("2.5.4.7", der.text("Santa Clara")),
  namePart("2.5.4.10", der.text("Intel Corporation")),
  namePart("2.5.4.3", der.text("Simulation Intel SGX Attestation Report Signing CA")),
);

function namePart(oid: string, value: Uint8Array): Uint8Array {
  return der.set(der.sequence(der.oid(oid), value));
}

export interface ReferenceSimulationOptions {
  readonly now: Date;
  /** The 32-byte seed that the reference was built with (`MC_SEED`). Defaults to zeros, as in the reference. */
  readonly seed?: Uint8Array;
}

/**
 * Returns the root authority for the reference implementation's simulation builds, which trust no other root (05
 * section 2.14). Its key is derived from a publicly known seed. Each build has its own certificate, with the same name
 * and key.
 */
export function referenceSimulationAuthority(options: ReferenceSimulationOptions): DevelopmentAuthority {
  const { now, seed = new Uint8Array(32) } = options;
  const random = new Hc128Rng(seed);
  let scalar = random.bytes(32);
  while (!p256.utils.isValidSecretKey(scalar)) scalar = random.bytes(32);
  // The root allows no intermediate authority, so it signs the platform's certificate directly.
  return selfSigned(now, { name: NAME, key: signingKeyOf(scalar) }, Uint8Array.of(1), 0);
}
