import { existsSync } from "node:fs";
import { join } from "node:path";
import {
  DEVELOPMENT_CERTIFICATE_FILE,
  DEVELOPMENT_KEY_FILE,
  readDevelopmentAuthority,
} from "@mobilecoin-ts/attestation/files";
import { encodePem, equalBytes } from "@mobilecoin-ts/crypto";
import { readTextFile } from "@mobilecoin-ts/documents/files";
import type { Network } from "@mobilecoin-ts/sdk";
import { UserError } from "../../user-error.ts";
import type { SiteFiles } from "../config/site-files.ts";
import type { NewFile } from "./new-files.ts";

/** Returns a copy of the authority that signs a simulated network's evidence. @throws UserError if it is not found */
export function planAttestation(
  { developmentRoot }: Network,
  authorityDirectory: string,
  files: SiteFiles,
): NewFile[] {
  if (developmentRoot === undefined) return [];
  const copy = join(files.attestation, DEVELOPMENT_KEY_FILE);
  const source = existsSync(copy) ? copy : join(authorityDirectory, DEVELOPMENT_KEY_FILE);
  if (!existsSync(source) || !equalBytes(readDevelopmentAuthority(source).root.der, developmentRoot)) {
    throw new UserError(
      `this network uses simulated enclaves, but its development authority is not in ${source}`,
      {
        advice: "pass --development-root with the directory that the network's nodes use",
      },
    );
  }
  return [
    [copy, readTextFile(source)],
    [join(files.attestation, DEVELOPMENT_CERTIFICATE_FILE), encodePem("CERTIFICATE", developmentRoot)],
  ];
}
