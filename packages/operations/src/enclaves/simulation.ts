import { readFileSync } from "node:fs";
import {
  type DevelopmentAuthority,
  parseSigStruct,
  referenceSimulationAuthority,
} from "@mobilecoin-ts/attestation";
import { readDevelopmentAuthority } from "@mobilecoin-ts/attestation/files";
import { hexToBytes } from "@mobilecoin-ts/crypto";
import { REFERENCE_ROOT } from "../defaults.ts";
import { UserError } from "../user-error.ts";
import { userPath } from "../user-path.ts";

/** The identity that simulated enclaves present, so that clients and peers with built-in trust settings can connect. */
export interface SimulationOptions {
  readonly simulationRoot?: string;
  readonly enclaveCss?: string;
}

/**
 * Reads the simulation settings. @throws UserError; AttestationError if the file is not a root certificate with its key
 */
export function simulationOf({ simulationRoot, enclaveCss }: SimulationOptions): {
  readonly simulationRoot?: DevelopmentAuthority;
  readonly enclaveSigStruct?: Uint8Array;
} {
  return {
    ...(simulationRoot === undefined ? {} : { simulationRoot: rootOf(simulationRoot) }),
    ...(enclaveCss === undefined ? {} : { enclaveSigStruct: readSigStruct(enclaveCss) }),
  };
}

function rootOf(text: string): DevelopmentAuthority {
  if (text !== REFERENCE_ROOT) return readDevelopmentAuthority(userPath(text));
  // The reference build reads the same variable.
  const { MC_SEED: seed } = process.env;
  if (seed === undefined) return referenceSimulationAuthority({ now: new Date() });
  if (!/^[0-9a-fA-F]{64}$/.test(seed)) {
    throw new UserError("MC_SEED must be 64 hex digits", {
      advice: "set it to the value that the reference programs were built with, or unset it",
    });
  }
  return referenceSimulationAuthority({ now: new Date(), seed: hexToBytes(seed) });
}

function readSigStruct(file: string): Uint8Array {
  try {
    const bytes = new Uint8Array(readFileSync(file));
    parseSigStruct(bytes);
    return bytes;
  } catch (cause) {
    throw new UserError(`${file} is not an enclave SIGSTRUCT`, {
      cause,
      advice: "pass the .css file that the programs were built with (CONSENSUS_ENCLAVE_CSS)",
    });
  }
}
