import { X509Certificate } from "node:crypto";
import { isIP } from "node:net";
import { readTextFile } from "@mobilecoin-ts/documents/files";

/**
 * Returns a warning if a TLS certificate does not cover the public URL's host. A mismatch is not an error, because a
 * proxy may terminate TLS for wallets, and connect to a host that has an internal certificate.
 */
export function findTlsWarning(chainFile: string, host: string): string | undefined {
  const certificate = new X509Certificate(readTextFile(chainFile));
  const address = host.replace(/^\[(.*)\]$/, "$1");
  const match = isIP(address)
    ? certificate.checkIP(address)
    : certificate.checkHost(host, { partialWildcards: false });
  if (match !== undefined) return undefined;
  return `Warning: ${chainFile} does not cover ${host}, so wallets cannot connect unless a proxy serves another certificate.
The URL is permanent. If it is wrong, create a new Fog before you have users.`;
}
