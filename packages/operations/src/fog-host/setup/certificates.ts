/** Issues Fog's certificates in PEM. An existing authority may have any kind of key that wallets accept. */
import {
  createPrivateKey,
  createPublicKey,
  generateKeyPairSync,
  type KeyObject,
  sign,
  X509Certificate,
} from "node:crypto";
import { newSerial, parseCertificate } from "@mobilecoin-ts/attestation";
import { der, extension } from "@mobilecoin-ts/attestation/internal";
import { encodePem } from "@mobilecoin-ts/crypto";
import { systemRandom } from "@mobilecoin-ts/curve";
import { readTextFile } from "@mobilecoin-ts/documents/files";
import { parseReportSigner, referenceRejection } from "@mobilecoin-ts/fog-report";
import { UserError } from "../../user-error.ts";

const DAY_MS = 86_400_000;
const ROOT_DAYS = 7_300;
const REPORT_DAYS = 365;
const DER_NULL = Uint8Array.of(5, 0);
const ALGORITHMS: ReadonlyMap<string | undefined, Uint8Array> = new Map([
  ["rsa", der.sequence(der.oid("1.2.840.113549.1.1.11"), DER_NULL)],
  ["ec", der.sequence(der.oid("1.2.840.10045.4.3.2"))],
  ["ed25519", der.sequence(der.oid("1.3.101.112"))],
]);

interface Party {
  readonly name: Uint8Array;
  readonly key: KeyObject;
}

export function createKey(purpose: "root" | "report"): KeyObject {
  return (
    purpose === "root" ? generateKeyPairSync("ec", { namedCurve: "P-256" }) : generateKeyPairSync("ed25519")
  ).privateKey;
}

export function formatKey(key: KeyObject): string {
  return key.export({ type: "pkcs8", format: "pem" }).toString();
}

/** Reads a private key. @throws UserError; DocumentError */
export function readKey(file: string): KeyObject {
  const pem = readTextFile(file);
  try {
    return createPrivateKey({ key: pem, passphrase: "" });
  } catch {
    throw new UserError(`${file} is not a private key`, { advice: "pass an unencrypted key in PEM format" });
  }
}

export function issueRoot(key: KeyObject): X509Certificate {
  const root = { name: encodeName("Fog authority"), key };
  return new X509Certificate(issue(root, root, ROOT_DAYS));
}

/** Returns a new report certificate, followed by its root. @throws UserError; SigningFilesError */
export function issueReportChain(
  root: X509Certificate,
  rootKey: KeyObject,
  key: KeyObject,
  days = REPORT_DAYS,
): string {
  if (!root.checkPrivateKey(rootKey)) {
    throw new UserError("the root key does not belong to the root certificate", {
      advice: "pass this Fog's root key with --root-key",
    });
  }
  const issuer = { name: parseCertificate(new Uint8Array(root.raw)).subject, key: rootKey };
  return checkChain(`${issue(issuer, { name: encodeName("Fog reports"), key }, days)}${root}`, key);
}

/** Returns only the certificates of a chain that all wallets accept. @throws UserError; SigningFilesError */
export function checkChain(pem: string, key: KeyObject): string {
  const { chain } = parseReportSigner(pem, formatKey(key), new Date());
  const reason = referenceRejection(chain, new Date());
  if (reason === undefined) return chain.map((certificate) => encodePem("CERTIFICATE", certificate)).join("");
  throw new UserError(`phone wallets would reject the report chain: ${reason}`, {
    advice: "reissue that certificate; see docs/operators/fog-certificates.md#certificate-rules",
  });
}

function encodeName(commonName: string): Uint8Array {
  return der.sequence(der.set(der.sequence(der.oid("2.5.4.3"), der.text(commonName))));
}

function issue(issuer: Party, subject: Party, days: number): string {
  const kind = issuer.key.asymmetricKeyType;
  const algorithm = ALGORITHMS.get(kind);
  if (algorithm === undefined) throw new UserError(`expected an RSA, ECDSA or Ed25519 root key, got ${kind}`);
  const isRoot = issuer === subject;
  const constraints = isRoot ? der.sequence(der.boolean(true)) : der.sequence();
  // The usage is keyCertSign for the root, and digitalSignature for a report key.
  const usage = isRoot ? der.bits(Uint8Array.of(0x04), 2) : der.bits(Uint8Array.of(0x80), 7);
  const contents = der.sequence(
    der.explicit(0, der.integer(2)),
    der.unsigned(newSerial(systemRandom)),
    algorithm,
    issuer.name,
    // The validity starts a day early, for senders whose clocks are behind.
    der.sequence(der.time(new Date(Date.now() - DAY_MS)), der.time(new Date(Date.now() + days * DAY_MS))),
    subject.name,
    createPublicKey(subject.key).export({ type: "spki", format: "der" }),
    der.explicit(
      3,
      der.sequence(extension("2.5.29.19", constraints, true), extension("2.5.29.15", usage, true)),
    ),
  );
  const signature = sign(kind === "ed25519" ? null : "sha256", contents, issuer.key);
  return encodePem("CERTIFICATE", der.sequence(contents, algorithm, der.bits(signature)));
}
