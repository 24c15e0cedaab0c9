import { join, relative, sep } from "node:path";
import { parseCertificate } from "@mobilecoin-ts/attestation";
import { DEVELOPMENT_CERTIFICATE_FILE, DEVELOPMENT_KEY_FILE } from "@mobilecoin-ts/attestation/files";
import { equalBytes } from "@mobilecoin-ts/crypto";
import { readTextFile } from "@mobilecoin-ts/documents/files";
import { parseReportSigner, SigningFilesError } from "@mobilecoin-ts/fog-report";
import { pathExists, writeFileAtomicallySync } from "@mobilecoin-ts/runtime/files";
import { findExpiry } from "@mobilecoin-ts/service";
import { readAuthoritySpki } from "../../trust/fog-authority.ts";
import type { SiteFiles } from "./site-files.ts";

/** The contents of files, by the names that `nameFile` returns. */
export type SharedFiles = Readonly<Record<string, string>>;

/** Returns the paths of the files that a joining host receives. */
export function listSharedFiles(files: SiteFiles): string[] {
  const { config, identity, network, wallets, clientSecret, rootCertificate, reportKey, reportChain } = files;
  const attestation = [DEVELOPMENT_KEY_FILE, DEVELOPMENT_CERTIFICATE_FILE].map((name) =>
    join(files.attestation, name),
  );
  return [
    config,
    identity,
    network,
    wallets,
    clientSecret,
    rootCertificate,
    reportKey,
    reportChain,
    ...attestation,
  ];
}

/** Returns a file's path within the directory, in the same form on every platform. */
export function nameFile({ directory }: SiteFiles, path: string): string {
  return relative(directory, path).replaceAll(sep, "/");
}

/** Adopts the valid report certificate that expires last, and returns this host's shared files. @throws DocumentError */
export function exchangeFiles(files: SiteFiles, others: readonly SharedFiles[]): Record<string, string> {
  const own = Object.fromEntries(
    listSharedFiles(files)
      .filter((path) => pathExists(path))
      .map((path) => [nameFile(files, path), readTextFile(path)]),
  );
  const chain = nameFile(files, files.reportChain);
  const key = nameFile(files, files.reportKey);
  for (const other of others) {
    if (other[chain] === own[chain] && other[key] === own[key]) continue;
    if (readExpiry(files, other[chain], other[key]) <= readExpiry(files, own[chain], own[key])) continue;
    // A crash between the writes leaves an invalid pair, which the next call replaces.
    for (const name of [key, chain]) {
      const contents = other[name] ?? "";
      writeFileAtomicallySync(join(files.directory, name), contents, { secret: name === key });
      own[name] = contents;
    }
  }
  return own;
}

/** Returns when a chain expires, or 0 if this host cannot sign reports with it. */
function readExpiry(files: SiteFiles, chainPem = "", keyPem = ""): number {
  const authoritySpki = readAuthoritySpki(files.rootCertificate);
  try {
    const { chain } = parseReportSigner(chainPem, keyPem, new Date());
    return equalBytes(parseCertificate(chain.at(-1)!).spki, authoritySpki) ? findExpiry(chain) : 0;
  } catch (error) {
    if (error instanceof SigningFilesError) return 0;
    throw error;
  }
}
