import { existsSync } from "node:fs";
import { join, resolve } from "node:path";
import { parseSigStruct, requireRootForChain } from "@mobilecoin-ts/attestation";
import { loadOrCreateDevelopmentAuthority } from "@mobilecoin-ts/attestation/files";
import type { EnclaveSite } from "@mobilecoin-ts/enclave";
import { loadAuthorities } from "@mobilecoin-ts/service";
import { UserError } from "../user-error.ts";
import { userPath } from "../user-path.ts";
import { type SimulationOptions, simulationOf } from "./simulation.ts";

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
const HARDWARE_OPTIONS = {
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

/**
 * Validates the enclave options and returns the enclave configuration, without starting anything.
 *
 * @throws UserError if a required option is missing or an option belongs to another mode; AttestationError
 * `InvalidTrust` for a simulated enclave on a public network
 */
export async function enclaveSite(options: EnclaveOptions, chainId: string): Promise<EnclaveSite> {
  const { statedEnclaveOf } = await import("@mobilecoin-ts/enclave");
  const { enclaveMode: kind, developmentRoot, sealFolder, gramineManifest, pccsUrl, pccsCa } = options;
  rejectOptionsOfOtherMode(kind === "gramine" ? SIMULATION_OPTIONS : HARDWARE_OPTIONS, options);
  if (kind === "gramine") {
    return { kind, ...findManifest(kind, gramineManifest), collateral: collateralService(pccsUrl, pccsCa) };
  }
  if (kind !== "gramine-direct") rejectOptionsOfOtherMode({ gramineManifest: "--gramine-manifest" }, options);
  const mode = kind === "gramine-direct" ? { kind, ...findManifest(kind, gramineManifest) } : { kind };
  // Reject simulated enclaves on public networks before creating any files.
  requireRootForChain({ der: new Uint8Array(0), kind: "development" }, chainId);
  const directory = process.env[SIMULATION_DIR_VARIABLE];
  const within = (name: string) => (directory === undefined ? undefined : join(userPath(directory), name));
  if (developmentRoot !== undefined && options.simulationRoot !== undefined) {
    throw new UserError("--development-root and --simulation-root specify two different attestation roots", {
      advice: "pass only one of them",
    });
  }
  const { simulationRoot, enclaveSigStruct } = simulationOf(options);
  const ownRoot = () =>
    loadOrCreateDevelopmentAuthority(
      required(developmentRoot ?? within("attestation"), "--development-root", kind),
    );
  return {
    ...mode,
    sealFolder: required(sealFolder ?? within("seal"), "--seal-folder", kind),
    authority: simulationRoot ?? (await ownRoot()),
    ...(enclaveSigStruct && { statedAs: statedEnclaveOf(parseSigStruct(enclaveSigStruct)) }),
  };
}

/** The program that runs each Gramine mode, and the manifest that it loads. */
const LOADERS = {
  gramine: {
    program: "gramine-sgx",
    title: "signed manifest",
    suffix: ".manifest.sgx",
    tools: "gramine-manifest and gramine-sgx-sign",
  },
  "gramine-direct": {
    program: "gramine-direct",
    title: "manifest",
    suffix: ".manifest",
    tools: "then gramine-manifest",
  },
} as const;

/** Returns the manifest's file and the command that runs it. @throws UserError if the manifest is missing */
export function findManifest(kind: keyof typeof LOADERS, option: string | undefined) {
  const { program, title, suffix, tools } = LOADERS[kind];
  const name = required(option, "--gramine-manifest", kind);
  const manifestFile = `${name}${suffix}`;
  if (!existsSync(manifestFile)) {
    throw new UserError(`${title} ${manifestFile} not found`, {
      advice: `create it with: mobilecoin enclave manifest, ${tools}`,
    });
  }
  return { command: [program, resolve(name)] as const, manifestFile };
}

function collateralService(url: string | undefined, caFile: string | undefined) {
  if (url !== undefined) return { url, ...(caFile === undefined ? {} : { ca: loadAuthorities(caFile) }) };
  if (caFile === undefined) return INTEL_PCS;
  throw new UserError("--pccs-ca requires --pccs-url");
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
  throw new UserError(`${stray[1]} does not apply to --enclave-mode ${options.enclaveMode}`, {
    advice: "remove the option or change --enclave-mode; nothing was started",
  });
}

function required(value: string | undefined, option: string, mode: string): string {
  if (value !== undefined) return value;
  throw new UserError(`--enclave-mode ${mode} requires ${option}`);
}
