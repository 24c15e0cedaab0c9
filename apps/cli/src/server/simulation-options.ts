import { REFERENCE_ROOT } from "@mobilecoin-ts/operations/defaults";
import { type Command, Option } from "commander";

/** @param note A remark to append to the description of both options. */
export function addSimulationOptions(command: Command, note = ""): Command {
  return command
    .addOption(
      new Option(
        "--simulation-root <root>",
        `simulated enclaves: attestation root, either "${REFERENCE_ROOT}" (trusted by reference programs built with SGX_MODE=SW) or a PEM file with a certificate and key${note} (default: a generated root)`,
      ).env("MC_SIMULATION_ROOT"),
    )
    .addOption(
      new Option(
        "--enclave-css <file>",
        `simulated enclaves: SIGSTRUCT with the identity to present, so that prebuilt reference programs trust it${note} (default: the enclave's real measurement)`,
      ).env("MC_SIMULATION_ENCLAVE_CSS"),
    );
}
