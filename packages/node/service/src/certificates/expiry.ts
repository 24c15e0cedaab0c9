/**
 * The expiry dates of all certificates and attestation collateral that this process uses. The code that loads them
 * registers them here, so every server reports them without further setup, as part of its process metrics.
 */
import { X509Certificate } from "node:crypto";
import { subscribe } from "node:diagnostics_channel";
import { type DetailedPeerCertificate, TLSSocket } from "node:tls";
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

/** For each configured CA, by identity, whether it has verified a connection. */
const authorityUse = new Map<string, boolean>();
let isWatchingConnections = false;

/** Reports the dates that `read` returns, in Unix milliseconds by source, until the result is disposed. */
export function trackExpiry(kind: CertificateKind, read: () => Readonly<Record<string, number>>): Disposable {
  const key = Symbol();
  readers.set(key, () => Object.entries(read()).map(([source, expiresAt]) => ({ kind, source, expiresAt })));
  return { [Symbol.dispose]: () => void readers.delete(key) };
}

/** Reads a PEM file of CAs, and reports their expiry until the process exits. Throws if the file is unreadable. */
export function loadAuthorities(file: string): string {
  const pem = readTextFile(file);
  const dates = readAuthorityDates(pem);
  watchConnections();
  // Existing connections keep the earlier contents of a replaced file, so those are still reported.
  readers.set(`loaded ${file} ${pem}`, () => [
    { kind: "ca", source: file, expiresAt: findAuthorityExpiry(dates) },
  ]);
  return pem;
}

/** Reports the current contents of a PEM file that is read again for every connection. */
export function trackCertificateFile(kind: CertificateKind, file: string): void {
  const read = () => {
    try {
      const pem = readTextFile(file);
      const expiresAt = kind === "ca" ? findAuthorityExpiry(readAuthorityDates(pem)) : findExpiry(pem);
      return [{ kind, source: file, expiresAt }];
    } catch {
      // The next connection reports the error if it needs the file.
      return [];
    }
  };
  readers.set(`${kind} ${file}`, read);
  // The file's CAs must be known before the connection uses one.
  if (kind === "ca") read();
}

/** Records which configured CAs appear in a server's verified chain. */
export function recordVerifiedChain(leaf: Partial<DetailedPeerCertificate>): void {
  const chain = new Set<Uint8Array>();
  // A root is its own issuer, and a resumed session has no certificate.
  for (
    let next: typeof leaf | undefined = leaf;
    next?.raw && !chain.has(next.raw);
    next = next.issuerCertificate
  ) {
    chain.add(next.raw);
  }
  for (const identity of readDates([...chain]).keys()) {
    if (authorityUse.has(identity)) authorityUse.set(identity, true);
  }
}

/** Records the chain of every outgoing TLS connection, except those that upgrade a plain socket. */
function watchConnections(): void {
  if (isWatchingConnections) return;
  isWatchingConnections = true;
  subscribe("net.client.socket", (message) => {
    const socket = message instanceof Object && "socket" in message ? message.socket : undefined;
    if (!(socket instanceof TLSSocket)) return;
    socket.prependOnceListener("secureConnect", () => {
      if (socket.authorized) recordVerifiedChain(socket.getPeerCertificate(true));
    });
  });
}

function readAuthorityDates(pem: string): ReadonlyMap<string, number> {
  const dates = readDates(pem);
  for (const identity of dates.keys()) authorityUse.set(identity, authorityUse.get(identity) ?? false);
  return dates;
}

/**
 * Returns the earliest expiry of the CAs in use. Unlike the members of a chain, CAs are alternatives, so if none has
 * been used, the file is valid until its last one expires.
 */
function findAuthorityExpiry(dates: ReadonlyMap<string, number>): number {
  const used = [...dates].flatMap(([identity, date]) => (authorityUse.get(identity) ? date : []));
  return used.length > 0 ? Math.min(...used) : Math.max(...dates.values());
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
  return Math.min(...readDates(certificates).values());
}

/** Returns the latest expiry for each identity, which consists of a subject and a key. */
function readDates(certificates: string | readonly Uint8Array[]): ReadonlyMap<string, number> {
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
  return latest;
}
