import { createDevelopmentRoot, distinguishedName, newSerial } from "@mobilecoin-ts/attestation";
import { ed25519PublicKey } from "@mobilecoin-ts/crypto";
import { type RandomBytes, systemRandom } from "@mobilecoin-ts/curve";

/** The certificate chain and key with which a report server signs. */
export interface ReportSigner {
  /** Certificates in DER, leaf first, root last. */
  readonly chain: readonly Uint8Array[];
  /** The leaf's Ed25519 private key, 32 bytes. */
  readonly privateKey: Uint8Array;
}

const YEAR_MS = 365.25 * 24 * 3_600_000;

/**
 * Creates a report signer under a new root, valid for 30 years, for local networks. In production, keep the root key
 * off the server, because addresses are tied to it.
 */
export async function createDevelopmentReportSigner(
  now: Date,
  random: RandomBytes = systemRandom,
): Promise<ReportSigner> {
  const authority = await createDevelopmentRoot({ now, random });
  const privateKey = random(32);
  const leaf = authority.issue({
    serial: newSerial(random),
    subject: distinguishedName("DEVELOPMENT ONLY Fog report server"),
    publicKey: ed25519PublicKey(privateKey),
    notBefore: new Date(now.getTime() - 3_600_000),
    notAfter: new Date(now.getTime() + 30 * YEAR_MS),
  });
  return { chain: [leaf, authority.root.der], privateKey };
}
