import { type RandomBytes, systemRandom } from "@mobilecoin-ts/curve";
import { parseCertificate } from "../verify/certificate.ts";
import type { AttestationRoot } from "../verify/roots.ts";
import {
  type CertificateContents,
  certificate,
  distinguishedName,
  type Issuer,
  newSerial,
  newSigningKey,
  type RevocationListContents,
  revocationList,
  signingKeyOf,
} from "./certificates.ts";

/** The prefix of every generated development root's name, which keeps it from being mistaken for a real root. */
export const DEVELOPMENT_NAME_PREFIX = "DEVELOPMENT ONLY";

const ROOT_NAME = distinguishedName(`${DEVELOPMENT_NAME_PREFIX} SGX Root CA`);
const ROOT_YEARS = 30;
const YEAR = 365.25 * 24 * 3_600_000;
/** The allowance for clock skew between machines. */
const CLOCK_TOLERANCE = 3_600_000;

/** The stored form of an authority. Anyone who has it can forge evidence for verifiers that trust its root. */
export interface DevelopmentAuthoritySecrets {
  /** The DER-encoded root certificate. */
  readonly certificate: Uint8Array;
  /** The 32-byte P-256 private key. */
  readonly privateKey: Uint8Array;
}

/**
 * A root of trust for simulated enclaves (05 section 5.2). It provides no security, so use it only for development and
 * testing.
 */
export class DevelopmentAuthority {
  /** The root, which verifiers must explicitly trust in place of Intel's. */
  readonly root: AttestationRoot;
  /** Whether the root allows intermediate authorities above a platform's certificate, as Intel's root does. */
  readonly admitsAuthorities: boolean;
  readonly #issuer: Issuer;

  /** Throws `Der` if the certificate is malformed. */
  constructor({ certificate: der, privateKey }: DevelopmentAuthoritySecrets) {
    const { subject, pathLength, extensions } = parseCertificate(der, "development root");
    this.root = { der: der.slice(), kind: "development" };
    this.admitsAuthorities = pathLength !== 0;
    this.#issuer = {
      name: subject.slice(),
      key: signingKeyOf(privateKey),
      // Skip the header of the inner OCTET STRING.
      keyIdentifier: extensions.get("2.5.29.14")?.slice(2),
    };
  }

  /** Issues a certificate that is signed directly by the root. */
  issue(contents: CertificateContents): Uint8Array {
    return certificate(this.#issuer, contents);
  }

  /** Issues the root's revocation list. */
  revoke(contents: RevocationListContents): Uint8Array {
    return revocationList(this.#issuer, contents);
  }

  /** Returns the certificate and private key for storage. Keep the private key secret. */
  secrets(): DevelopmentAuthoritySecrets {
    return { certificate: this.root.der.slice(), privateKey: this.#issuer.key.privateKey.slice() };
  }
}

export interface DevelopmentRootOptions {
  readonly now: Date;
  readonly random?: RandomBytes;
}

/** Creates a development root that is valid for 30 years. */
export async function createDevelopmentRoot(options: DevelopmentRootOptions): Promise<DevelopmentAuthority> {
  const { now, random = systemRandom } = options;
  return selfSigned(now, { name: ROOT_NAME, key: newSigningKey(random) }, newSerial(random), 1);
}

/** Creates an authority with a self-signed certificate that is valid for 30 years. */
export function selfSigned(
  now: Date,
  { name, key }: Issuer,
  serial: Uint8Array,
  pathLength: number,
): DevelopmentAuthority {
  const contents = {
    serial,
    subject: name,
    publicKey: key.publicKey,
    notBefore: new Date(now.getTime() - CLOCK_TOLERANCE),
    notAfter: new Date(now.getTime() + ROOT_YEARS * YEAR),
    pathLength,
  };
  const der = certificate({ name, key }, contents);
  return new DevelopmentAuthority({ certificate: der, privateKey: key.privateKey });
}
