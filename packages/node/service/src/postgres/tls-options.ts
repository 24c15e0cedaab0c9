/** Translates libpq's TLS settings to those of Node.js (PostgreSQL manual, "SSL Support"). */

import { X509Certificate } from "node:crypto";
import { existsSync, statSync } from "node:fs";
import { isIP } from "node:net";
import tls, { type ConnectionOptions } from "node:tls";
import { readTextFile } from "@mobilecoin-ts/documents/files";
import { isAccessibleToOthers } from "@mobilecoin-ts/runtime/permissions";
import { recordVerifiedChain, trackCertificateFile } from "../certificates/expiry.ts";
import { checkKeyPair } from "../certificates/key-pair.ts";
import type { TlsSettings } from "./settings.ts";

const GROUP_READ = 0o040;

/** Returns the TLS options for a host. It reads the files each time, so renewed certificates need no restart. */
export function tlsOptions(settings: TlsSettings, hostName: string): ConnectionOptions {
  const ca = trustedRoots(settings);
  const hasRevocationList = ca !== undefined && existsSync(settings.revocationList);
  return {
    secureContext: tls.createSecureContext({
      ca,
      crl: hasRevocationList ? revocationLists(settings.revocationList) : undefined,
      ...clientCertificate(settings),
      minVersion: settings.minVersion,
      maxVersion: settings.maxVersion,
    }),
    // In every mode, libpq verifies the chain if it has a root certificate.
    rejectUnauthorized: ca !== undefined,
    ...(settings.sendsServerName && isIP(hostName) === 0 ? { servername: hostName } : {}),
    checkServerIdentity: (_, certificate) => {
      recordVerifiedChain(certificate);
      return settings.mode !== "verify-full" || isIssuedTo(new X509Certificate(certificate.raw), hostName)
        ? undefined
        : new Error(`the server's certificate does not match the host name ${hostName}`);
    },
  };
}

function trustedRoots({ mode, rootCertificate }: TlsSettings): string[] | undefined {
  if (rootCertificate === "system") return [...tls.getCACertificates(), ...tls.getCACertificates("system")];
  if (existsSync(rootCertificate)) {
    trackCertificateFile("ca", rootCertificate);
    // Node.js would replace a bare empty string with its default roots.
    return [readTextFile(rootCertificate)];
  }
  if (mode !== "verify-ca" && mode !== "verify-full") return undefined;
  throw new Error(
    `sslmode=${mode} needs the root certificate file ${rootCertificate}, which does not exist; ` +
      "set sslrootcert to the CA's certificate, or to system for a public CA",
  );
}

/** Splits a file into its revocation lists, because Node.js reads only the first list in each string. */
function revocationLists(path: string): string[] {
  return readTextFile(path)
    .split(/(?=-----BEGIN X509 CRL-----)/)
    .filter((part) => part.includes("X509 CRL"));
}

function clientCertificate({ certificate, key, keyPassword }: TlsSettings): tls.SecureContextOptions {
  if (!existsSync(certificate)) return {};
  const file = statSync(key);
  if (isAccessibleToOthers(file, file.uid === 0 ? GROUP_READ : 0)) {
    throw new Error(
      `the private key ${key} is accessible to other users; use mode 0600, or 0640 if root owns it`,
    );
  }
  trackCertificateFile("tls_client", certificate);
  const pair = { cert: readTextFile(certificate), key: readTextFile(key), passphrase: keyPassword };
  checkKeyPair(pair);
  return pair;
}

/** Matches a host as libpq does. Unlike Node.js, it also accepts an IP address as a DNS name or common name. */
function isIssuedTo(certificate: X509Certificate, host: string): boolean {
  if (isIP(host) === 0) return certificate.checkHost(host, { partialWildcards: false }) !== undefined;
  const subject = /(^|, )IP Address:/.test(certificate.subjectAltName ?? "") ? "never" : "always";
  return (
    (certificate.checkIP(host) ?? certificate.checkHost(host, { subject, wildcards: false })) !== undefined
  );
}
