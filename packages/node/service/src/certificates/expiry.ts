/**
 * The expiry dates of all certificates and attestation collateral that this process uses. The code that loads them
 * registers them here, so every server reports them without further setup, as part of its process metrics.
 */
import { X509Certificate } from "node:crypto";
import { readTextFile } from "@mobilecoin-ts/documents/files";

export type CertificateKind = "report_chain" | "tls_server" | "tls_client" | "ca" | "attestation_collateral";

interface Expiry {
  readonly kind: CertificateKind;
  /** The file's path, or the name of a part of the collateral. */
  readonly source: string;
  /** Milliseconds since the Unix epoch. */
  readonly expiresAt: number;
}

const readers = new Map<string | symbol, () => readonly Expiry[]>();

/** Reports the dates that `read` returns, in Unix milliseconds by source, until the result is disposed. */
export function trackExpiry(kind: CertificateKind, read: () => Readonly<Record<string, number>>): Disposable {
  const key = Symbol();
  readers.set(key, () => Object.entries(read()).map(([source, expiresAt]) => ({ kind, source, expiresAt })));
  return { [Symbol.dispose]: () => void readers.delete(key) };
}

/** Reads a PEM file of CAs, and reports their expiry until the process exits. Throws if the file is unreadable. */
export function loadAuthorities(file: string): string {
  const pem = readTextFile(file);
  const expiresAt = findExpiry(pem);
  // Existing connections keep the earlier contents of a replaced file, so those are still reported.
  readers.set(`loaded ${expiresAt} ${file}`, () => [{ kind: "ca", source: file, expiresAt }]);
  return pem;
}

/** Reports the current contents of a PEM file that is read again for every connection. */
export function trackCertificateFile(kind: CertificateKind, file: string): void {
  readers.set(`${kind} ${file}`, () => {
    try {
      return [{ kind, source: file, expiresAt: findExpiry(readTextFile(file)) }];
    } catch {
      // The next connection reports the error if it needs the file.
      return [];
    }
  });
}

/** Reports the CAs that Node.js loaded from `NODE_EXTRA_CA_CERTS`. Call this function at startup. */
export function trackExtraAuthorities(): void {
  const file = process.env.NODE_EXTRA_CA_CERTS;
  try {
    if (file) loadAuthorities(file);
  } catch {
    // Node.js has already warned that it ignores the file.
  }
}

/** Returns the earliest expiry date of each source. */
export function listExpiries(): readonly Expiry[] {
  const latestFirst = [...readers.values()]
    .flatMap((read) => read())
    .filter(({ expiresAt }) => Number.isFinite(expiresAt))
    .sort((a, b) => b.expiresAt - a.expiresAt);
  return [...new Map(latestFirst.map((expiry) => [`${expiry.kind} ${expiry.source}`, expiry])).values()];
}

/**
 * Returns the earliest expiry in PEM text or a list of DER certificates, in Unix milliseconds, or infinity if there is
 * no certificate. A certificate does not count if a later one has the same subject and key.
 */
export function findExpiry(certificates: string | readonly Uint8Array[]): number {
  const latest = new Map<string, number>();
  const blocks = typeof certificates === "string" ? certificates.split(/(?=-----BEGIN )/) : certificates;
  for (const block of blocks) {
    try {
      const { subject, publicKey, validToDate } = new X509Certificate(block);
      const identity = `${subject} ${publicKey.export({ type: "spki", format: "pem" })}`;
      latest.set(identity, Math.max(validToDate.getTime(), latest.get(identity) ?? 0));
    } catch {
      // PEM files may also contain comments and keys, which have no expiry date.
    }
  }
  return Math.min(...latest.values());
}
