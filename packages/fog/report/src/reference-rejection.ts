import { constants, createPublicKey, verify } from "node:crypto";
import {
  AttestationError,
  type Certificate,
  parseCertificate,
  readDerSequence,
} from "@mobilecoin-ts/attestation";
import { bytesToHex, equalBytes } from "@mobilecoin-ts/crypto";

// The reference compares algorithm identifiers byte for byte, so they appear here as the hex of their DER content.
const RSA_KEY = "06092a864886f70d0101010500";
const P256_KEY = "06072a8648ce3d020106082a8648ce3d030107";
const P384_KEY = "06072a8648ce3d020106052b81040022";
const ED25519 = "06032b6570";

interface SignatureScheme {
  readonly identifier: RegExp;
  /** The key algorithms that the scheme can be used with. */
  readonly keys: readonly string[];
  readonly hash: string | null;
  readonly isPss?: true;
}

const SCHEMES: readonly SignatureScheme[] = [
  { identifier: /^06092a864886f70d01010b0500$/, keys: [RSA_KEY], hash: "sha256" },
  { identifier: /^06092a864886f70d01010c0500$/, keys: [RSA_KEY], hash: "sha384" },
  { identifier: /^06092a864886f70d01010d0500$/, keys: [RSA_KEY], hash: "sha512" },
  { identifier: /^06082a8648ce3d040302$/, keys: [P256_KEY, P384_KEY], hash: "sha256" },
  { identifier: /^06082a8648ce3d040303$/, keys: [P256_KEY, P384_KEY], hash: "sha384" },
  { identifier: new RegExp(`^${ED25519}$`), keys: [ED25519], hash: null },
  rsaPss(256, "01"),
  rsaPss(384, "02"),
  rsaPss(512, "03"),
];

/** Returns the RSA-PSS scheme that uses one hash for the message and the mask, and a salt as long as that hash. */
function rsaPss(bits: number, lastArc: string): SignatureScheme {
  const hash = `30..06096086480165030402${lastArc}(?:0500)?`;
  const parameters = `a0..${hash}a1..30..06092a864886f70d010108${hash}a2030201${(bits / 8).toString(16)}`;
  const identifier = new RegExp(`^06092a864886f70d01010a30..${parameters}$`);
  return { identifier, keys: [RSA_KEY], hash: `sha${bits}`, isPss: true };
}

const VERSION_3 = "a003020102";
const EXTENSIONS_TAG = 0xa3;
/** The size of a certificate with the longest length that the reference reads, which has two octets. */
const MAX_CERTIFICATE_BYTES = 4 + 0xffff;
/** Matches a positive INTEGER in its shortest encoding. */
const POSITIVE_INTEGER = /^(?:00[89a-f]|0[1-9a-f]|[1-7])/;

/**
 * Returns the reason why clients built on the reference implementation would reject a report server's certificate chain
 * (07 section 2.5), or undefined if they would accept it. Their rules are stricter than those of `verifyReportChain`.
 * A chain with an unreadable certificate is always reported, although those clients ignore one that follows the root.
 *
 * @param chain The DER certificates, with the leaf first.
 */
export function referenceRejection(chain: readonly Uint8Array[], now: Date): string | undefined {
  try {
    const certificates = chain.map((der, i) => parseCertificate(der, `certificate ${i + 1}`));
    const [leaf] = certificates;
    if (leaf === undefined) return "the chain is empty";
    for (const [i, certificate] of certificates.entries()) {
      const flaw =
        encodingFlaw(certificate) ??
        validityFlaw(certificate, now) ??
        signatureFlaw(certificate, certificates[i + 1] ?? certificate);
      if (flaw !== undefined) return `certificate ${i + 1} (${certificate.subjectText}) ${flaw}`;
    }
    return keyAlgorithmOf(leaf) === ED25519 ? undefined : "the first certificate's key is not an Ed25519 key";
  } catch (error) {
    if (error instanceof AttestationError) return error.message;
    throw error;
  }
}

function encodingFlaw({ der, signed, serial, notBefore, notAfter }: Certificate): string | undefined {
  if (der.length > MAX_CERTIFICATE_BYTES) return "is larger than 64 KiB";
  const fields = readDerSequence(signed, "certificate");
  if (bytesToHex(fields.next().encoded) !== VERSION_3) return "is not an X.509 version 3 certificate";
  if (!POSITIVE_INTEGER.test(serial)) return "has a serial number that is zero, negative or padded";
  for (const _ of ["serial number", "algorithm", "issuer"]) fields.next();
  const validity = fields.sequence();
  for (const time of [notBefore, notAfter]) {
    // `Date` turns February 30 into a day in March, so compare the parsed time with its text.
    const text = new TextDecoder().decode(validity.next().content);
    if (
      !time
        .toISOString()
        .replaceAll(/[-:T]|\.000/g, "")
        .endsWith(text)
    )
      return `has the invalid date ${text}`;
  }
  for (const _ of ["subject", "key"]) fields.next();
  if (fields.done) return undefined;
  if (fields.tag !== EXTENSIONS_TAG) return "has an issuer or subject unique identifier";
  return readDerSequence(fields.next().content, "extensions").done
    ? "has an empty list of extensions"
    : undefined;
}

function validityFlaw({ notBefore, notAfter }: Certificate, now: Date): string | undefined {
  if (now < notBefore) return `is not valid until ${notBefore.toISOString()}`;
  return now > notAfter ? `expired on ${notAfter.toISOString()}` : undefined;
}

function signatureFlaw(certificate: Certificate, issuer: Certificate): string | undefined {
  const signer = issuer === certificate ? "its own key" : "the next certificate";
  if (!equalBytes(certificate.issuer, issuer.subject)) return `is not signed by ${signer}`;
  const outer = readDerSequence(certificate.der, "certificate");
  outer.next();
  const algorithm = bytesToHex(outer.next().content);
  const scheme = SCHEMES.find(({ identifier }) => identifier.test(algorithm));
  if (scheme === undefined) {
    return "has an unsupported signature algorithm; use SHA-256 or SHA-384, with RSA or ECDSA";
  }
  if (!scheme.keys.includes(keyAlgorithmOf(issuer)) || !hasSupportedSize(issuer)) {
    return "is signed with an unsupported key; use RSA with 2048 to 8192 bits, or uncompressed P-256 or P-384";
  }
  return isSigned(certificate, issuer, scheme) ? undefined : `is not signed by ${signer}`;
}

function keyAlgorithmOf({ spki }: Certificate): string {
  return bytesToHex(readDerSequence(spki, "key").next().content);
}

function hasSupportedSize({ publicKey: key }: Certificate): boolean {
  if (key.kind === "ec") return key.point[0] === 4;
  if (key.kind !== "rsa") return true;
  // The lower limit applies to the modulus rounded up to whole bytes.
  return (
    key.modulus >= 2n ** 2040n && key.modulus < 2n ** 8192n && key.exponent >= 3n && key.exponent < 2n ** 33n
  );
}

function isSigned(
  { signed, signature }: Certificate,
  { spki }: Certificate,
  scheme: SignatureScheme,
): boolean {
  const padding = { padding: constants.RSA_PKCS1_PSS_PADDING, saltLength: constants.RSA_PSS_SALTLEN_DIGEST };
  try {
    const key = createPublicKey({ key: Buffer.from(spki), format: "der", type: "spki" });
    return verify(scheme.hash, signed, { key, ...(scheme.isPss ? padding : {}) }, signature);
  } catch {
    // OpenSSL throws if the key is malformed.
    return false;
  }
}
