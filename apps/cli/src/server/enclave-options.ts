import { existsSync } from "node:fs";
import { join } from "node:path";
import { parseSigStruct, requireRootForChain } from "@mobilecoin-ts/attestation";
import { loadOrCreateDevelopmentAuthority } from "@mobilecoin-ts/attestation/files";
import { readTextFile } from "@mobilecoin-ts/documents/files";
import { type EnclaveSite, statedEnclaveOf } from "@mobilecoin-ts/enclave";
import { type Command, Option } from "commander";
import { CliError } from "../core/cli-error.ts";
import { userPath } from "../options/user-path.ts";
import { type SimulationOptions, simulationOf } from "./simulation-options.ts";

/** The enclave flags for the examples in help texts. */
export const EXAMPLE_ENCLAVE_FLAGS = "--development-root attestation --seal-folder seal";

/**
 * The location of Intel's attestation collateral service. The revocation list for Intel's root certificate is hosted
 * separately.
 */
const INTEL_PCS = {
  url: "https://api.trustedservices.intel.com",
  rootCrlUrl: "https://certificates.trustedservices.intel.com/IntelSGXRootCA.der",
};

/** The options that apply to only one kind of enclave. */
const SIMULATION_OPTIONS = {
  developmentRoot: "--development-root",
  sealFolder: "--seal-folder",
  simulationRoot: "--simulation-root",
  enclaveCss: "--enclave-css",
} as const;
const GRAMINE_OPTIONS = {
  gramineManifest: "--gramine-manifest",
  pccsUrl: "--pccs-url",
  pccsCa: "--pccs-ca",
} as const;

/** The environment variable that sets the default parent directory for simulated enclave state. */
const SIMULATION_DIR_VARIABLE = "MC_SIMULATION_DIR";

/** The options that control how a server's enclave runs. */
export interface EnclaveOptions extends SimulationOptions {
  readonly enclaveMode: EnclaveSite["kind"];
  readonly developmentRoot?: string;
  readonly sealFolder?: string;
  readonly gramineManifest?: string;
  readonly pccsUrl?: string;
  readonly pccsCa?: string;
}

export function addEnclaveOptions(command: Command): Command {
  return command
    .addOption(
      new Option(
        "--enclave-mode <mode>",
        "simulate the enclave in a worker thread or a process, or run it on SGX hardware with gramine-sgx",
      )
        .env("MC_ENCLAVE_MODE")
        .choices(["worker", "process", "gramine"])
        .default("process"),
    )
    .addOption(
      new Option(
        "--development-root <folder>",
        "simulated enclaves: directory of the development authority that signs their evidence (created on first use)",
      ).env("MC_DEVELOPMENT_ROOT"),
    )
    .addOption(
      new Option(
        "--seal-folder <folder>",
        "simulated enclaves: directory for the key that replaces the CPU's sealing key",
      ).env("MC_SEAL_FOLDER"),
    )
    .addOption(
      new Option(
        "--gramine-manifest <name>",
        "gramine: name of the signed manifest, without .manifest.sgx (see: mobilecoin enclave manifest --help)",
      ).env("MC_GRAMINE_MANIFEST"),
    )
    .addOption(
      new Option(
        "--pccs-url <url>",
        "gramine: PCCS that provides collateral for quotes (default: Intel's service)",
      ).env("MC_PCCS_URL"),
    )
    .addOption(
      new Option(
        "--pccs-ca <file>",
        "gramine: PEM file of the private CA that signed the PCCS certificate, if any",
      ).env("MC_PCCS_CA"),
    );
}

/**
 * Validates the enclave options and returns the enclave configuration, without starting anything.
 *
 * @throws CliError if a required option is missing or an option belongs to another mode; AttestationError
 * `InvalidTrust` for a simulated enclave on a public network
 */
export async function enclaveSite(options: EnclaveOptions, chainId: string): Promise<EnclaveSite> {
  const { enclaveMode: kind, developmentRoot, sealFolder, gramineManifest, pccsUrl, pccsCa } = options;
  rejectOptionsOfOtherMode(kind === "gramine" ? SIMULATION_OPTIONS : GRAMINE_OPTIONS, options);
  if (kind === "gramine") {
    const name = required(gramineManifest, "--gramine-manifest", kind);
    const file = `${name}.manifest.sgx`;
    if (!existsSync(file)) {
      throw new CliError(`signed manifest ${file} not found`, {
        advice: "create it with: mobilecoin enclave manifest, gramine-manifest and gramine-sgx-sign",
      });
    }
    return {
      kind,
      command: ["gramine-sgx", name],
      collateral: collateralService(pccsUrl, pccsCa),
    };
  }
  // Reject simulated enclaves on public networks before creating any files.
  requireRootForChain({ der: new Uint8Array(0), kind: "development" }, chainId);
  const directory = process.env[SIMULATION_DIR_VARIABLE];
  const within = (name: string) => (directory === undefined ? undefined : join(userPath(directory), name));
  if (developmentRoot !== undefined && options.simulationRoot !== undefined) {
    throw new CliError("--development-root and --simulation-root specify two different attestation roots", {
      advice: "pass only one of them",
    });
  }
  const { simulationRoot, enclaveSigStruct } = simulationOf(options);
  const ownRoot = () =>
    loadOrCreateDevelopmentAuthority(
      required(developmentRoot ?? within("attestation"), "--development-root", kind),
    );
  return {
    kind,
    sealFolder: required(sealFolder ?? within("seal"), "--seal-folder", kind),
    authority: simulationRoot ?? (await ownRoot()),
    ...(enclaveSigStruct && { statedAs: statedEnclaveOf(parseSigStruct(enclaveSigStruct)) }),
  };
}

function collateralService(url: string | undefined, caFile: string | undefined) {
  if (url !== undefined) return { url, ...(caFile === undefined ? {} : { ca: readTextFile(caFile) }) };
  if (caFile === undefined) return INTEL_PCS;
  throw new CliError("--pccs-ca requires --pccs-url");
}

/**
 * Rejects options that belong to a different enclave mode. Passing such an option suggests that the operator expects a
 * different kind of enclave.
 */
function rejectOptionsOfOtherMode(
  others: Readonly<Partial<Record<keyof EnclaveOptions, string>>>,
  options: EnclaveOptions,
): void {
  const stray = Object.entries(others).find(([name]) => name in options);
  if (stray === undefined) return;
  throw new CliError(`${stray[1]} does not apply to --enclave-mode ${options.enclaveMode}`, {
    advice: "remove the option or change --enclave-mode; nothing was started",
  });
}

function required(value: string | undefined, option: string, mode: string): string {
  if (value !== undefined) return value;
  throw new CliError(`--enclave-mode ${mode} requires ${option}`);
}
