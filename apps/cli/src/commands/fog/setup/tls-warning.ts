import { X509Certificate } from "node:crypto";
import { readFileSync } from "node:fs";
import { isIP } from "node:net";

/**
 * Returns a warning if a TLS certificate does not cover the public URL's host. A mismatch is not an error, because a
 * proxy may terminate TLS for wallets, and connect to a host that has an internal certificate.
 */
export function findTlsWarning(chainFile: string, host: string): string | undefined {
  let certificate: X509Certificate;
  try {
    certificate = new X509Certificate(readFileSync(chainFile));
  } catch {
    return `Warning: ${chainFile} is not a readable certificate. Replace it before you start the host.`;
  }

  const address = host.replace(/^\[(.*)\]$/, "$1");
  const match = isIP(address)
    ? certificate.checkIP(address)
    : certificate.checkHost(host, { partialWildcards: false });
  if (match !== undefined) return undefined;
  return `Warning: ${chainFile} does not cover ${host}, so wallets cannot connect unless a proxy serves another certificate.
The URL is permanent. If it is wrong, create a new Fog before you have users.`;
}
