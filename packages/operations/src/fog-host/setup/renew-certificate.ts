import { pathExists, writeFileAtomicallySync } from "@mobilecoin-ts/runtime/files";
import { findExpiry } from "@mobilecoin-ts/service";
import { readRootCertificate } from "../../trust/fog-authority.ts";
import { UserError } from "../../user-error.ts";
import type { DirectoryOptions } from "../config/site-files.ts";
import { listSiteFiles } from "../config/site-files.ts";
import { readRootKey } from "./authority.ts";
import { createKey, formatKey, issueReportChain, readKey } from "./certificates.ts";
import { createFiles } from "./new-files.ts";

export interface RenewOptions extends DirectoryOptions {
  readonly rootKey?: string;
}

/**
 * Renews the report certificate, and returns the text to print. The report key stays the same, so one atomic write
 * completes the renewal. Only the certificates are read, so it also works on an offline copy of them.
 *
 * @throws UserError; SigningFilesError
 */
export function renewCertificate({ dir, rootKey }: RenewOptions): string {
  const files = listSiteFiles(dir);
  if (!pathExists(files.rootCertificate))
    throw new UserError(`${files.rootCertificate} not found`, {
      advice: "pass a Fog host's directory with --dir",
    });
  const key = pathExists(files.reportKey) ? readKey(files.reportKey) : createKey("report");
  const chain = issueReportChain(
    readRootCertificate(files.rootCertificate),
    readRootKey(files, rootKey),
    key,
  );
  createFiles([[files.reportKey, formatKey(key)]]);
  writeFileAtomicallySync(files.reportChain, chain);
  return `Renewed the report certificate until ${new Date(findExpiry(chain)).toISOString().slice(0, 10)}.
While this host runs, it loads the certificate and passes it to the other hosts. No restart is needed.`;
}
