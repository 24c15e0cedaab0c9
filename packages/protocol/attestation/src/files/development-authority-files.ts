import { createPrivateKey, type KeyObject, randomUUID, X509Certificate } from "node:crypto";
import { link, mkdir, open, readFile, rename, rm, stat } from "node:fs/promises";
import { join } from "node:path";
import type { RandomBytes } from "@mobilecoin-ts/curve";
import { readTextFile } from "@mobilecoin-ts/documents/files";
import { p256 } from "@noble/curves/nist.js";
import { AttestationError } from "../error.ts";
import {
  createDevelopmentRoot,
  DevelopmentAuthority,
  type DevelopmentAuthoritySecrets,
} from "../simulation/development-authority.ts";
import { referenceSimulationAuthority } from "../simulation/reference-simulation.ts";
import { anchorOf } from "../verify/anchor.ts";
import { parseCertificate } from "../verify/certificate.ts";
import { INTEL_SGX_ROOT } from "../verify/roots.ts";
import { textOf, withLineFeeds } from "./decode-text.ts";

/** The name of the PEM file that holds the root certificate. Distribute it to anyone who should trust the root. */
export const DEVELOPMENT_CERTIFICATE_FILE = "development-root.pem";
/**
 * The name of the PEM file that holds the root certificate and its PKCS#8 private key. Only this machine's simulated
 * quoting enclaves should use it.
 */
export const DEVELOPMENT_KEY_FILE = "development-root-with-key.pem";

const CERTIFICATE_BLOCKS = /-----BEGIN CERTIFICATE-----[^-]+-----END CERTIFICATE-----/g;
const KEY_BLOCK = /-----BEGIN (EC )?PRIVATE KEY-----[^-]+-----END \1PRIVATE KEY-----/;

export interface LoadDevelopmentAuthorityOptions {
  /** Returns the current time, which determines a new root's validity period. */
  readonly now?: () => Date;
  readonly random?: RandomBytes;
}

/**
 * Loads the development authority in a directory, creating it on first use (05 section 5.2). If several processes start
 * concurrently, one of them creates the authority and all of them use it. The key file is accessible only to its owner
 * (mode 0600). Throws `InvalidTrust` if the file is corrupt or accessible to other users.
 */
export async function loadOrCreateDevelopmentAuthority(
  directory: string,
  options: LoadDevelopmentAuthorityOptions = {},
): Promise<DevelopmentAuthority> {
  const { now = () => new Date(), random } = options;
  const path = join(directory, DEVELOPMENT_KEY_FILE);
  await mkdir(directory, { recursive: true });
  let text = await readIfExists(path);
  if (text === undefined) {
    const made = await createDevelopmentRoot({ now: now(), ...(random === undefined ? {} : { random }) });
    await createOnce(path, formatSecrets(made));
    text = (await readIfExists(path)) ?? "";
  }
  await requirePrivate(path);
  const secrets = parseSecrets(text);
  if (secrets === undefined) {
    throw new AttestationError(
      "InvalidTrust",
      `development authority ${path}: found no matching certificate and key; delete the file to generate a new authority`,
    );
  }
  const authority = new DevelopmentAuthority(secrets);
  const certificate = new X509Certificate(authority.root.der).toString();
  const certificatePath = join(directory, DEVELOPMENT_CERTIFICATE_FILE);
  if ((await readIfExists(certificatePath)) !== certificate) await replace(certificatePath, certificate);
  return authority;
}

function formatSecrets(authority: DevelopmentAuthority): string {
  const pem = keyOf(authority).export({ type: "pkcs8", format: "pem" }).toString();
  return `${new X509Certificate(authority.root.der).toString()}${pem}`;
}

function keyOf(authority: DevelopmentAuthority): KeyObject {
  const { privateKey } = authority.secrets();
  const point = p256.getPublicKey(privateKey, false);
  const base64url = (bytes: Uint8Array) => Buffer.from(bytes).toString("base64url");
  return createPrivateKey({
    format: "jwk",
    key: {
      kty: "EC",
      crv: "P-256",
      d: base64url(privateKey),
      x: base64url(point.subarray(1, 33)),
      y: base64url(point.subarray(33)),
    },
  });
}

/** Returns the certificates in the text, skipping any that cannot be parsed. */
function certificatesIn(text: string): X509Certificate[] {
  return (text.match(CERTIFICATE_BLOCKS) ?? []).flatMap((block) => {
    try {
      return [new X509Certificate(block)];
    } catch {
      return [];
    }
  });
}

/**
 * Loads an external authority from a PEM file that contains the root certificate and its private key, in either order.
 * For the root that a build of the reference generates (`root_anchor.pem`), the certificate is sufficient because its
 * key is public. Throws `InvalidTrust` if the certificate or key is missing, if they do not match, or if they cannot
 * sign evidence. Throws `DocumentError` if the file cannot be read.
 */
export function readDevelopmentAuthority(file: string, now = new Date()): DevelopmentAuthority {
  const text = withLineFeeds(readTextFile(file));
  const refuse = (found: string, wanted: string) =>
    new AttestationError("InvalidTrust", `development root ${file}: found ${found}, expected ${wanted}`);
  if (text.includes("ENCRYPTED"))
    throw refuse("an encrypted key", "an unencrypted key (decrypt it with openssl pkey)");
  const secrets = parseSecrets(text);
  if (secrets === undefined) {
    const reference = referenceSimulationAuthority({ now });
    if (certificatesIn(text).some((certificate) => certificate.checkPrivateKey(keyOf(reference))))
      return reference;
    throw refuse(
      "no matching certificate and key",
      "a certificate and a P-256 key in PEM format; concatenate the two files into one",
    );
  }
  const { isAuthority, keyUsage, notBefore, notAfter, subjectText } = parseCertificate(secrets.certificate);
  if (!isAuthority || keyUsage?.signsCertificates === false || keyUsage?.signsCrls === false) {
    throw refuse(
      `"${subjectText}", which is not allowed to sign certificates and revocation lists`,
      "a certificate authority that can sign both",
    );
  }
  if (now < notBefore || now > notAfter) {
    throw refuse(
      `a certificate valid from ${notBefore.toISOString()} to ${notAfter.toISOString()}`,
      "one that is valid now",
    );
  }
  const authority = new DevelopmentAuthority(secrets);
  anchorOf(authority.root, INTEL_SGX_ROOT);
  return authority;
}

/** Saves an authority to a directory, replacing any existing one. */
export async function saveDevelopmentAuthority(
  directory: string,
  authority: DevelopmentAuthority,
): Promise<void> {
  await mkdir(directory, { recursive: true });
  const path = join(directory, DEVELOPMENT_KEY_FILE);
  await replace(path, formatSecrets(authority), 0o600);
  await loadOrCreateDevelopmentAuthority(directory);
}

/**
 * Returns the matching certificate and key, or undefined if there are none. Errors are discarded because they could
 * quote the key.
 */
function parseSecrets(text: string): DevelopmentAuthoritySecrets | undefined {
  try {
    const key = createPrivateKey(KEY_BLOCK.exec(text)?.[0] ?? "");
    const scalar = key.export({ format: "jwk" }).d;
    const isP256 = key.asymmetricKeyDetails?.namedCurve === "prime256v1";
    const certificate = certificatesIn(text).find((candidate) => candidate.checkPrivateKey(key));
    if (scalar === undefined || !isP256 || certificate === undefined) return undefined;
    return {
      certificate: Uint8Array.from(certificate.raw),
      privateKey: Uint8Array.from(Buffer.from(scalar, "base64url")),
    };
  } catch {
    return undefined;
  }
}

async function requirePrivate(path: string): Promise<void> {
  if (process.platform === "win32") return;
  const { mode } = await stat(path);
  if ((mode & 0o077) !== 0) {
    throw new AttestationError(
      "InvalidTrust",
      `development authority ${path}: found mode ${(mode & 0o777).toString(8)}, expected 600, because other users could forge evidence with this key`,
    );
  }
}

async function readIfExists(path: string): Promise<string | undefined> {
  try {
    return textOf(await readFile(path)) ?? "";
  } catch (error) {
    if (error instanceof Error && "code" in error && error.code === "ENOENT") return undefined;
    throw error;
  }
}

/** Creates a file atomically, unless it already exists. */
async function createOnce(path: string, content: string): Promise<void> {
  await viaTemporary(path, content, 0o600, async (temporary) => {
    try {
      await link(temporary, path);
    } catch (error) {
      // Another process created the file first, so use its authority.
      if (!(error instanceof Error && "code" in error && error.code === "EEXIST")) throw error;
    }
  });
}

/** Writes a file atomically, replacing any existing one. */
async function replace(path: string, content: string, mode = 0o644): Promise<void> {
  await viaTemporary(path, content, mode, (temporary) => rename(temporary, path));
}

async function viaTemporary(
  path: string,
  content: string,
  mode: number,
  place: (temporary: string) => Promise<void>,
): Promise<void> {
  const temporary = `${path}.${randomUUID()}`;
  try {
    const file = await open(temporary, "wx", mode);
    try {
      await file.writeFile(content);
      await file.sync();
    } finally {
      await file.close();
    }
    await place(temporary);
  } finally {
    await rm(temporary, { force: true });
  }
}
