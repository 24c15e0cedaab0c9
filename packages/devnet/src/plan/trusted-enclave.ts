import { readFileSync } from "node:fs";
import { join } from "node:path";
import {
  AttestationError,
  formatTrustedIdentities,
  MITIGATED_HARDENING_ADVISORIES,
  parseSigStruct,
  parseTrustedIdentities,
  type SigStruct,
  type SimulatedEnclaveIdentity,
  simulatedMeasurement,
  simulatedSigStruct,
  type TrustedIdentity,
} from "@mobilecoin-ts/attestation";
import { equalBytes } from "@mobilecoin-ts/crypto";
import { DocumentError } from "@mobilecoin-ts/documents";
import { readTextFile } from "@mobilecoin-ts/documents/files";
import { type StatedEnclave, statedEnclaveOf } from "@mobilecoin-ts/enclave";
import { pathExists, writeFileAtomicallySync } from "@mobilecoin-ts/runtime/files";
import { DevnetError } from "../error.ts";

/**
 * Returns the path of the trusted identities file that wallets use to verify the network's enclaves (05 section 2.13).
 */
function trustedIdentitiesFile(dataDir: string): string {
  return join(dataDir, "trusted-identities.json");
}

/**
 * Returns the path of the consensus enclave's SIGSTRUCT file. Reference binaries use this file, and it also determines
 * the identity that the network's enclaves report.
 */
export function sigStructFile(dataDir: string): string {
  return join(dataDir, "consensus-enclave.css");
}

/**
 * Records which consensus enclave the network runs.
 *
 * @param measured The enclave identity of this program version.
 * @param stated A SIGSTRUCT with the identity to report instead of `measured`. Defaults to the SIGSTRUCT that is
 *   already in the directory.
 * @throws AttestationError if `stated` is not a SIGSTRUCT.
 */
export function writeTrustedEnclave(
  dataDir: string,
  measured: SimulatedEnclaveIdentity,
  stated: Uint8Array | undefined,
): void {
  if (stated !== undefined) {
    parseSigStruct(stated);
    writeFileAtomicallySync(sigStructFile(dataDir), stated);
  } else if (readStatedEnclave(dataDir) === undefined) {
    writeFileAtomicallySync(sigStructFile(dataDir), simulatedSigStruct(measured));
  }
  const { mrEnclave } = readStatedEnclave(dataDir) ?? measured;
  writeTrustedIdentities(dataDir, { consensus: mrEnclave });
}

/** The Fog enclaves, keyed by their names in trusted identities files. */
export type FogEnclaves = Readonly<
  Record<"fog-ingest" | "fog-view" | "fog-ledger", SimulatedEnclaveIdentity>
>;

/** Records the network's Fog enclaves alongside its consensus enclave, both as trusted identities and as SIGSTRUCTs. */
export function writeTrustedFog(dataDir: string, enclaves: FogEnclaves): void {
  const consensus = readTrustedEnclave(dataDir);
  if (consensus.kind !== "mrEnclave")
    throw new Error("a local network's consensus enclave must be identified by MRENCLAVE");
  const measured = Object.entries(enclaves).map(([name, identity]) => {
    writeFileAtomicallySync(join(dataDir, `${name}-enclave.css`), simulatedSigStruct(identity));
    return [name, identity.mrEnclave] as const;
  });
  writeTrustedIdentities(dataDir, { consensus: consensus.mrEnclave, ...Object.fromEntries(measured) });
}

/** Writes the trusted identities file. `measurements` maps each enclave name to its MRENCLAVE. */
function writeTrustedIdentities(dataDir: string, measurements: Readonly<Record<string, Uint8Array>>): void {
  const identities = Object.entries(measurements).map(([name, mrEnclave]): [string, TrustedIdentity] => [
    name,
    {
      kind: "mrEnclave",
      mrEnclave,
      configAdvisories: [],
      hardeningAdvisories: MITIGATED_HARDENING_ADVISORIES,
    },
  ]);
  const releases = new Map([["devnet", new Map(identities)]]);
  writeFileAtomicallySync(trustedIdentitiesFile(dataDir), formatTrustedIdentities({ releases }));
}

/** Returns the identity that the network's enclaves report, or undefined if they report their own measurement. */
export function readStatedEnclave(dataDir: string): StatedEnclave | undefined {
  const file = sigStructFile(dataDir);
  if (!pathExists(file)) return undefined;
  const stated = statedEnclaveOf(sigStructOf(file));
  return equalBytes(stated.mrSigner, simulatedMeasurement(new Uint8Array(32), 0).mrSigner)
    ? undefined
    : stated;
}

function sigStructOf(file: string): SigStruct {
  try {
    return parseSigStruct(new Uint8Array(readFileSync(file)));
  } catch (cause) {
    if (!(cause instanceof AttestationError)) throw cause;
    throw new DevnetError(
      "NotADevnet",
      `${file} is not a valid SIGSTRUCT; remove it to use the network's own enclave identity: ${cause.message}`,
      cause,
    );
  }
}

/**
 * Reads the identity of an enclave that the network's wallets trust.
 *
 * @throws DevnetError `NotADevnet` or `FolderUnusable`.
 */
export function readTrustedEnclave(
  dataDir: string,
  name: "consensus" | keyof FogEnclaves = "consensus",
): TrustedIdentity {
  const file = trustedIdentitiesFile(dataDir);
  try {
    return parseTrustedIdentities(readTextFile(file), { name: file }).forEnclave(name)[0] as TrustedIdentity;
  } catch (cause) {
    if (cause instanceof DocumentError && cause.code === "Unreadable") {
      throw new DevnetError("FolderUnusable", cause.message, cause);
    }
    throw new DevnetError(
      "NotADevnet",
      `${file} does not list a ${name} enclave; regenerate it by starting the network: mobilecoin devnet`,
      cause,
    );
  }
}
