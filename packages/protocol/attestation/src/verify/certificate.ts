import { bytesToHex, equalBytes } from "@mobilecoin-ts/crypto";
import { LruMap } from "@mobilecoin-ts/runtime";
import { sha256 } from "@noble/hashes/sha2.js";
import { verificationError } from "../error.ts";
import { DER_TAG, DerReader, readDerSequence, smallInteger, wholeBits } from "./der.ts";
import { type PublicKey, parsePublicKey, type SignatureAlgorithm, signatureAlgorithm } from "./public-key.ts";
import { nameText, readExtensions, readFlag, readTime } from "./x509-fields.ts";

/** A signed X.509 object: the signature and the exact bytes that it covers. */
export interface SignedObject {
  readonly der: Uint8Array;
  readonly signed: Uint8Array;
  /**
   * The signature algorithm, or undefined if it is not trusted (such as SHA-1), in which case verification always
   * fails.
   */
  readonly algorithm: SignatureAlgorithm | undefined;
  readonly signature: Uint8Array;
  /** The issuer's DER-encoded name. */
  readonly issuer: Uint8Array;
}

/** The fields of an X.509 certificate that are needed to verify chains. */
export interface Certificate extends SignedObject {
  /** The content octets of the serial number, in hex. */
  readonly serial: string;
  /** The subject's DER-encoded name. */
  readonly subject: Uint8Array;
  /** The subject in human-readable form, such as `CN=…, O=…`. */
  readonly subjectText: string;
  readonly notBefore: Date;
  readonly notAfter: Date;
  /** The DER-encoded SubjectPublicKeyInfo. */
  readonly spki: Uint8Array;
  readonly publicKey: PublicKey;
  readonly isAuthority: boolean;
  /** The maximum number of intermediate authorities below this certificate, or undefined if there is no limit. */
  readonly pathLength: number | undefined;
  /**
   * The allowed key usages. Undefined if the certificate has no key usage extension, in which case all usages are
   * allowed.
   */
  readonly keyUsage: { readonly signsCertificates: boolean; readonly signsCrls: boolean } | undefined;
  /** The content of each extension, keyed by OID. */
  readonly extensions: ReadonlyMap<string, Uint8Array>;
}

/** The size limit, which is far above any real certificate or revocation list. */
const MAX_DER_BYTES = 1 << 20;

/** The tags of optional members. */
const VERSION = 0xa0;
const UNIQUE_IDS: ReadonlySet<number> = new Set([0x81, 0x82]);
const EXTENSIONS = 0xa3;

const BASIC_CONSTRAINTS = "2.5.29.19";
const KEY_USAGE = "2.5.29.15";

/**
 * The critical extensions that a certificate may have. Any other critical extension is a parse error (05 section 2.11).
 */
const KNOWN_CRITICAL: ReadonlySet<string> = new Set([
  BASIC_CONSTRAINTS,
  KEY_USAGE,
  // Extended key usage, subject alternative name and certificate policies.
  "2.5.29.37",
  "2.5.29.17",
  "2.5.29.32",
]);

const PARSED_LIMIT = 256;
const parsed = new LruMap<Certificate>(PARSED_LIMIT);

/** Parses a certificate, which must be one DER value with no trailing bytes. Throws `Der`. */
export function parseCertificate(der: Uint8Array, what = "certificate"): Certificate {
  const digest = bytesToHex(sha256(der));
  const known = parsed.get(digest);
  if (known !== undefined) return known;
  const certificate = readCertificate(der.slice(), what);
  parsed.set(digest, certificate);
  return certificate;
}

function readCertificate(der: Uint8Array, what: string): Certificate {
  const { signed, algorithm, signature } = openSigned(der, what);
  const members = readDerSequence(signed, what);
  if (members.tag === VERSION) members.next();
  const serial = members.next(DER_TAG.integer).content;
  requireSameAlgorithm(members.next(DER_TAG.sequence).encoded, der, what);
  const issuer = members.next(DER_TAG.sequence).encoded;
  const validity = members.sequence();
  const notBefore = readTime(validity.next(), what);
  const notAfter = readTime(validity.next(), what);
  validity.end();
  const subject = members.next(DER_TAG.sequence).encoded;
  const spki = members.next(DER_TAG.sequence).encoded;
  while (UNIQUE_IDS.has(members.tag ?? 0)) members.next();

  const extensions = new Map<string, Uint8Array>();
  const listed = members.done ? [] : readExtensions(members.next(EXTENSIONS).content, what);
  members.end();
  for (const { oid, isCritical, content } of listed) {
    if (extensions.has(oid)) throw verificationError("Der", what, `extension ${oid} twice`, "one occurrence");
    if (isCritical && !KNOWN_CRITICAL.has(oid)) {
      throw verificationError(
        "Der",
        what,
        `unknown critical extension ${oid}`,
        "only supported critical extensions",
      );
    }
    extensions.set(oid, content);
  }
  return {
    der,
    signed,
    algorithm,
    signature,
    serial: bytesToHex(serial),
    issuer,
    subject,
    subjectText: nameText(subject, what),
    notBefore,
    notAfter,
    spki,
    publicKey: parsePublicKey(spki, `${what}'s key`),
    ...constraintsOf(extensions.get(BASIC_CONSTRAINTS), what),
    keyUsage: keyUsageOf(extensions.get(KEY_USAGE), what),
    extensions,
  };
}

type Constraints = Pick<Certificate, "isAuthority" | "pathLength">;

function constraintsOf(extension: Uint8Array | undefined, what: string): Constraints {
  if (extension === undefined) return { isAuthority: false, pathLength: undefined };
  const members = readDerSequence(extension, what);
  const isAuthority = readFlag(members, what);
  const pathLength = members.done ? undefined : smallInteger(members.next(DER_TAG.integer), what);
  members.end();
  return { isAuthority, pathLength };
}

function keyUsageOf(extension: Uint8Array | undefined, what: string): Certificate["keyUsage"] {
  if (extension === undefined) return undefined;
  const reader = new DerReader(extension, what);
  // The first octet is the number of unused bits. The flags follow, most significant bit first.
  const [, bits = 0] = reader.next(DER_TAG.bitString).content;
  reader.end();
  return { signsCertificates: (bits & 0x04) !== 0, signsCrls: (bits & 0x02) !== 0 };
}

/** Splits the outer SEQUENCE into the signed data, the algorithm and the signature. Throws `Der`. */
export function openSigned(der: Uint8Array, what: string): Omit<SignedObject, "der" | "issuer"> {
  if (der.length > MAX_DER_BYTES) {
    throw verificationError("Der", what, `${der.length} bytes`, `at most ${MAX_DER_BYTES}`);
  }
  const outer = readDerSequence(der, what);
  const { encoded: signed } = outer.next(DER_TAG.sequence);
  const algorithm = signatureAlgorithm(outer.sequence(), what);
  const signature = wholeBits(outer.next(DER_TAG.bitString), what);
  outer.end();
  return { signed, algorithm, signature };
}

/**
 * Checks that the algorithm identifiers inside and outside the signed data are identical (RFC 5280 section 4.1.1.2).
 */
export function requireSameAlgorithm(inside: Uint8Array, der: Uint8Array, what: string): void {
  const outer = readDerSequence(der, what);
  outer.next();
  if (!equalBytes(outer.next().encoded, inside)) {
    throw verificationError(
      "Der",
      what,
      "two different signature algorithms",
      "identical inner and outer algorithms",
    );
  }
}
