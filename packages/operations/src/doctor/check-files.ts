import { X509Certificate } from "node:crypto";
import {
  accessSync,
  constants,
  existsSync,
  readdirSync,
  readFileSync,
  type Stats,
  statfsSync,
  statSync,
} from "node:fs";
import { basename, dirname, join } from "node:path";
import { readTextFile } from "@mobilecoin-ts/documents/files";
import { reasonOf } from "@mobilecoin-ts/runtime";
import { pathExists } from "@mobilecoin-ts/runtime/files";
import { isAccessibleToOthers } from "@mobilecoin-ts/runtime/permissions";
import { checkKeyPair } from "@mobilecoin-ts/service";
import type { Advice } from "../health/advice.ts";
import { EXPIRY_DAYS } from "../health/faults.ts";
import type { Findings } from "./findings.ts";

export const RENEW_TLS =
  "renew the certificate and replace the old file; servers reload TLS certificates automatically";

const DAY_MS = 86_400_000;
/**
 * The minimum free disk space, in bytes. With less space, databases fail within hours. Before a server starts, `doctor`
 * warns if less than ten times this amount is free.
 */
const MIN_FREE_BYTES = 1_000_000_000;
const PRIVATE_KEY = /-----BEGIN [A-Z ]*PRIVATE KEY-----/;
/** The maximum size of a PEM file. A larger file cannot be a key or a certificate. */
const MAX_PEM_BYTES = 1_000_000;

/**
 * Checks that a server can examine a path, its parents, its entries and the files that extend its name, such as a sealed
 * key's votes. Returns whether it can. A link to a volume that is not mounted stops a server.
 */
export function checkLinks(findings: Findings, about: string, path: string): boolean {
  const listEntries = (directory: string) =>
    statOf(directory)?.isDirectory() && mayAccess(directory, constants.R_OK) ? readdirSync(directory) : [];
  const examine = () => {
    for (let parent = path; dirname(parent) !== parent; parent = dirname(parent)) pathExists(parent);
    for (const entry of listEntries(path)) pathExists(join(path, entry));
    for (const entry of listEntries(dirname(path)))
      if (entry.startsWith(`${basename(path)}.`)) pathExists(join(dirname(path), entry));
    return true;
  };
  return findings.trying(about, examine, "correct the path or its permissions") === true;
}

/** Checks a file that a server reads. If `mayBeMissing` is true, the server creates the file on first start. */
export function checkFile(findings: Findings, about: string, path: string, mayBeMissing: boolean): void {
  const file = statOf(path);
  if (file === undefined) {
    if (mayBeMissing) checkDirectory(findings, about, dirname(path));
    else findings.problem(about, `the file ${path} does not exist`, "create the file, or correct the path");
    return;
  }
  if (!file.isFile()) {
    if (file.isDirectory()) findings.problem(about, `${path} is a directory`, "specify a file instead");
    return;
  }
  if (!mayAccess(path, constants.R_OK)) {
    findings.problem(
      about,
      `this user cannot read ${path}`,
      `grant access to the server's user: chown USER ${path}; chmod 600 ${path}`,
    );
    return;
  }
  const text = file.size > MAX_PEM_BYTES ? "" : readFileSync(path, "latin1");
  if (PRIVATE_KEY.test(text) || mayBeMissing) checkPrivacy(findings, about, path, file);
  if (text.includes("-----BEGIN CERTIFICATE-----")) checkCertificates(findings, about, text);
}

/** Warns if other users can read a secret. */
function checkPrivacy(findings: Findings, about: string, path: string, file: Stats): void {
  if (!isAccessibleToOthers(file)) return;
  findings.warning(
    about,
    `other users can read ${path}, which contains a secret`,
    `restrict its permissions: chmod 600 ${path}`,
  );
}

/** Checks a directory that a server writes to. The server creates the directory if it is missing. */
export function checkDirectory(findings: Findings, about: string, directory: string): void {
  let existing = directory;
  while (!existsSync(existing) && dirname(existing) !== existing) existing = dirname(existing);
  if (!statSync(existing).isDirectory()) {
    findings.problem(about, `${existing} is not a directory`, "choose another directory");
    return;
  }
  if (!mayAccess(existing, constants.W_OK | constants.X_OK)) {
    findings.problem(
      about,
      `this user cannot write to ${existing}`,
      `grant access to the server's user: chown USER ${existing}`,
    );
  }
  const { bavail, bsize } = statfsSync(existing);
  checkDiskSpace(findings, about, existing, bavail * bsize);
}

/** Checks that a server has room to start. @param free The number of free bytes on the directory's disk. */
export function checkDiskSpace(findings: Findings, about: string, directory: string, free: number): void {
  if (free < 10 * MIN_FREE_BYTES) reportLowDiskSpace(findings, about, directory, free);
}

/** Records low disk space as a warning, or as a problem if the disk is about to be full. */
export function reportLowDiskSpace(findings: Findings, about: string, directory: string, free: number): void {
  const message = `the disk that holds ${directory} has ${Math.floor(free / 1_000_000)} MB free`;
  const advice = "free up space, or stop the server and move the directory to a larger disk";
  if (free < MIN_FREE_BYTES) findings.problem(about, message, advice);
  else findings.warning(about, message, advice);
}

/** Checks a PEM certificate chain and its private key. */
export function checkTlsFiles(findings: Findings, about: string, chain: string, key: string): void {
  for (const path of [chain, key]) checkFile(findings, about, path, false);
  if (!existsSync(chain) || !existsSync(key)) return;
  try {
    checkKeyPair({ cert: readTextFile(chain), key: readTextFile(key) });
  } catch (error) {
    findings.problem(
      about,
      `${chain} and ${key} do not match: ${reasonOf(error)}`,
      "use the key that belongs to the first certificate in the chain",
    );
  }
}

function checkCertificates(findings: Findings, about: string, pem: string): void {
  for (const [text] of pem.matchAll(/-----BEGIN CERTIFICATE-----[\s\S]*?-----END CERTIFICATE-----/g)) {
    const certificate = findings.trying(
      about,
      () => new X509Certificate(text),
      "use certificates in PEM format",
    );
    if (certificate !== undefined) checkExpiry(findings, about, certificate, RENEW_TLS);
  }
}

/** Reports a certificate or attestation collateral that expires within the limits of its alerts. */
export function checkExpiry(
  findings: Findings,
  about: string,
  {
    subject,
    validTo,
    kind = "certificate",
  }: { readonly subject: string; readonly validTo: string; readonly kind?: keyof typeof EXPIRY_DAYS },
  advice: Advice,
  now = Date.now(),
): void {
  const days = Math.floor((Date.parse(validTo) - now) / DAY_MS);
  const { warning, critical } = EXPIRY_DAYS[kind];
  if (days >= warning) return;
  const name = `the ${kind} of ${subject.replaceAll("\n", ", ")}`;
  if (days < 0) findings.problem(about, `${name} expired on ${validTo}`, advice);
  else if (days < critical) findings.problem(about, `${name} expires on ${validTo}`, advice);
  else findings.warning(about, `${name} expires in ${days} days`, advice);
}

function statOf(path: string): Stats | undefined {
  return statSync(path, { throwIfNoEntry: false });
}

function mayAccess(path: string, mode: number): boolean {
  try {
    accessSync(path, mode);
    return true;
  } catch {
    return false;
  }
}
