import { type Command, Option } from "commander";
import type { CommandContext } from "../../../context/command-context.ts";
import { addJsonOption, examples, type SharedOptions } from "../../../options/shared-options.ts";
import type { VerifyOptions } from "./attest-tool.ts";

/** Adds `mobilecoin attest`, which inspects and verifies attestation evidence. */
export function addAttestCommands(program: Command, { terminal }: CommandContext): void {
  const load = () => import("./attest-tool.ts");
  const attest = program.command("attest").description("inspect and verify enclave attestation evidence");

  addJsonOption(attest.command("inspect <evidence>"))
    .description("show the evidence from a file or a running node without verifying it")
    .addHelpText(
      "after",
      examples(
        "mobilecoin attest inspect evidence.bin",
        "mobilecoin attest inspect insecure-mc://localhost:3200/",
      ),
    )
    .action(async (source: string, options: SharedOptions) =>
      (await load()).inspectEvidence(terminal, source, options),
    );

  addJsonOption(attest.command("verify <evidence>"))
    .description(
      "verify the evidence from a file, or open a session with a running node and verify its evidence",
    )
    .option("--identities <file>", "JSON file of trusted identities")
    .option("--enclave <name>", "enclave to look up in the identities file", "consensus")
    .addOption(
      new Option("--mr-enclave <hex>", "measurement to trust, instead of an identities file").conflicts([
        "identities",
        "enclave",
      ]),
    )
    .addOption(
      new Option(
        "--hardening-advisories <ids...>",
        "advisories that the enclave mitigates in software",
      ).conflicts("identities"),
    )
    .addOption(
      new Option(
        "--config-advisories <ids...>",
        "advisories that the enclave's configuration mitigates",
      ).conflicts("identities"),
    )
    .option("--root <file>", "root certificate to trust instead of Intel's, in PEM or DER (development only)")
    .option("--allow-debug", "accept debug enclaves, whose memory the host can inspect (development only)")
    .option("--at <time>", "verification time, such as 2026-11-21T08:00:00Z (default: now)")
    .addHelpText(
      "after",
      examples(
        "mobilecoin attest verify evidence.bin --identities trusted-identities.json",
        "mobilecoin attest verify mc://node1.test.mobilecoin.com/ --mr-enclave 840d61b0... --hardening-advisories INTEL-SA-00334 INTEL-SA-00615",
        "mobilecoin attest verify insecure-mc://localhost:3223/ --mr-enclave 840d61b0... --root development-root.pem",
      ),
    )
    .action(async (source: string, options: VerifyOptions) =>
      (await load()).verifyEvidence(terminal, source, options),
    );
}
