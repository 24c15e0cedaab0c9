import { type Command, Option } from "commander";

/** The enclave flags for the examples in help texts. */
export const EXAMPLE_ENCLAVE_FLAGS = "--development-root attestation --seal-folder seal";

export function addEnclaveOptions(command: Command): Command {
  return command
    .addOption(
      new Option(
        "--enclave-mode <mode>",
        "simulate the enclave in a worker thread, in a process or under gramine-direct, or run it on SGX hardware with gramine-sgx",
      )
        .env("MC_ENCLAVE_MODE")
        .choices(["worker", "process", "gramine-direct", "gramine"])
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
        "gramine, gramine-direct: name of the manifest, without .manifest.sgx or .manifest (see: mobilecoin enclave manifest --help)",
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
