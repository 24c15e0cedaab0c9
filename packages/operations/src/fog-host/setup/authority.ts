import { readTextFile } from "@mobilecoin-ts/documents/files";
import { pathExists } from "@mobilecoin-ts/runtime/files";
import { readRootCertificate } from "../../trust/fog-authority.ts";
import { UserError } from "../../user-error.ts";
import type { SiteFiles } from "../config/site-files.ts";
import { checkChain, createKey, formatKey, issueReportChain, issueRoot, readKey } from "./certificates.ts";
import type { NewFile } from "./new-files.ts";

export interface AuthorityOptions {
  readonly rootCertificate?: string;
  readonly rootKey?: string;
  readonly reportChain?: string;
  readonly reportKey?: string;
}

/**
 * Returns the missing certificates and keys. Each key precedes its certificate, so that an interrupted `init` can
 * continue. A root key from the options is never copied.
 *
 * @param mayCreate Whether a new authority is allowed.
 * @throws UserError; SigningFilesError
 */
export function planAuthority(files: SiteFiles, options: AuthorityOptions, mayCreate: boolean): NewFile[] {
  const root = findRoot(files, options);
  const keyFile = findExisting(files.reportKey) ?? options.reportKey;
  const key = keyFile === undefined ? createKey("report") : readKey(keyFile);
  if (options.reportKey !== undefined && !readKey(options.reportKey).equals(key)) {
    throw new UserError(`--report-key differs from ${files.reportKey}`, {
      advice: "omit the option, because init never replaces a key",
    });
  }
  if (pathExists(files.reportChain)) {
    if (pathExists(files.reportKey)) return [[files.rootCertificate, `${root}`]];
    throw new UserError(`${files.reportKey} is missing`, {
      advice: "restore it from a backup, or run mobilecoin fog renew",
    });
  }

  const listFiles = (rootPem: string, chain: string): NewFile[] => [
    [files.rootCertificate, rootPem],
    [files.reportKey, formatKey(key)],
    [files.reportChain, chain],
  ];
  if (options.reportChain !== undefined)
    return listFiles(`${root}`, checkChain(readTextFile(options.reportChain), key));
  if (root !== undefined)
    return listFiles(`${root}`, issueReportChain(root, readRootKey(files, options.rootKey), key));
  if (!mayCreate) {
    throw new UserError(
      `${files.rootCertificate} is missing, and a new authority would invalidate your users' addresses`,
      {
        advice: "restore the certificates directory from a backup, or pass --root-certificate and --root-key",
      },
    );
  }
  const rootKey = pathExists(files.rootKey) ? readKey(files.rootKey) : createKey("root");
  const created = issueRoot(rootKey);
  return [
    [files.rootKey, formatKey(rootKey)],
    ...listFiles(`${created}`, issueReportChain(created, rootKey, key)),
  ];
}

/** Reads the root key from `--root-key` or the directory. @throws UserError if it is offline */
export function readRootKey(files: SiteFiles, option: string | undefined) {
  const file = option ?? findExisting(files.rootKey);
  if (file !== undefined) return readKey(file);
  throw new UserError(`a new report certificate needs the root key, which is not at ${files.rootKey}`, {
    advice: "attach the storage that holds it, and run: mobilecoin fog renew --root-key FILE",
  });
}

/** Returns the root certificate of the directory or the options. @throws UserError if they disagree */
function findRoot(files: SiteFiles, { rootCertificate, rootKey, reportChain, reportKey }: AuthorityOptions) {
  if ((rootCertificate === undefined) !== (rootKey === undefined))
    throw new UserError("--root-certificate and --root-key must be used together", { exitCode: 2 });
  if ((reportChain === undefined) !== (reportKey === undefined))
    throw new UserError("--report-chain and --report-key must be used together", { exitCode: 2 });
  const [first, ...others] = [
    findExisting(files.rootCertificate),
    findExisting(files.reportChain),
    rootCertificate,
    reportChain,
  ].filter((file) => file !== undefined);
  if (first === undefined) return undefined;
  const root = readRootCertificate(first);
  const different = others.find((file) => !readRootCertificate(file).publicKey.equals(root.publicKey));
  if (different === undefined) return root;
  throw new UserError(`${different} has a different authority than ${first}`, {
    advice: "use the authority that is in your users' addresses, or create another Fog with --dir",
  });
}

function findExisting(file: string): string | undefined {
  return pathExists(file) ? file : undefined;
}
