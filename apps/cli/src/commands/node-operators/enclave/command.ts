import { parseSigStruct, simulatedMeasurement, simulatedSigStruct } from "@mobilecoin-ts/attestation";
import { bytesToHex, equalBytes } from "@mobilecoin-ts/crypto";
import { programNamed } from "@mobilecoin-ts/operations/enclaves/programs";
import type { TrustOptions } from "@mobilecoin-ts/operations/trust";
import type { Command } from "commander";
import type { CommandContext } from "../../../context/command-context.ts";
import { requireFreeOutput, writeOutput } from "../../../files/output-file.ts";
import { addJsonOption, addOverwriteOption, examples } from "../../../options/shared-options.ts";
import { requireOutputCapacity } from "../../../server/output-capacity.ts";
import { printJson, printLine, printTable } from "../../../terminal/terminal.ts";
import { addManifestOptions, buildTemplate, type ManifestOptions } from "./manifest-options.ts";
import { programOption } from "./program-option.ts";
import { addVerifyCommands } from "./verify-commands.ts";

/** The help text that explains what a manifest fixes. */
const MANIFEST_RULES = `
The enclave's size and thread count are derived from --capacity and --workers, and
appear as sgx.enclave_size and sgx.max_threads. Both are measured, so peers need the
same options. Without --edmm, the whole size is committed at startup. For a larger
heap, pass --size-gib together with --capacity.

A router runs the same signed enclave as its stores. A Fog ledger server or router
exits if its --oblivious-outputs exceeds the manifest's, or if only one of the two
is off. Key image stores have no such option.
`;

/** The help text that explains how to start a server once its manifest is generated. */
const NEXT_STEPS = `
Then, on the signing machine:
  $ gramine-manifest consensus.manifest.template consensus.manifest
  $ gramine-sgx-sign --manifest consensus.manifest --output consensus.manifest.sgx
and on the server:
  $ mobilecoin consensus-node ... --enclave-mode gramine --gramine-manifest consensus
`;

interface MeasureOptions {
  readonly program: string;
  readonly bundleFolder?: string;
  readonly css?: string;
  readonly overwrite?: boolean;
  readonly json?: boolean;
}

/** Adds `mobilecoin enclave`, which measures a server's enclave and prepares it for SGX hardware. */
export function addEnclaveCommands(program: Command, { terminal }: CommandContext): void {
  const enclave = program
    .command("enclave")
    .description("measure server enclaves and generate manifests for SGX hardware");

  const measure = enclave
    .command("measure")
    .description("print the measurement that clients of a simulated enclave must trust")
    .addOption(programOption())
    .option("--bundle-folder <folder>", "directory for the bundle (default: a temporary directory)")
    .option(
      "--css <file>",
      "also write the measurement as a SIGSTRUCT, the format that the reference programs read",
    )
    .addHelpText(
      "after",
      `
Reference programs trust the simulated enclave if they are built with SGX_MODE=SW
and with CONSENSUS_ENCLAVE_CSS set to the --css file.
On hardware, the CPU measures more than the bundle. To compute that MRENCLAVE,
run mobilecoin enclave lock.
${examples(
  "mobilecoin enclave measure",
  "mobilecoin enclave measure --program fog-view --json",
  "mobilecoin enclave measure --css consensus-enclave.css",
)}`,
    )
    .action(async ({ program: name, bundleFolder, css, overwrite, json }: MeasureOptions) => {
      const rule = { isOwn: isOwnSigStruct, overwrite };
      if (css !== undefined) requireFreeOutput(css, rule);
      const measuredProgram = await programNamed(name);
      const { file, sha256 } = await measuredProgram.bundle(bundleFolder);
      const { productId, securityVersion } = await measuredProgram.identity(bundleFolder);
      const { mrEnclave, mrSigner } = simulatedMeasurement(sha256, productId);
      const measured = {
        mrEnclave: bytesToHex(mrEnclave),
        mrSigner: bytesToHex(mrSigner),
        productId,
        securityVersion,
        bundleSha256: bytesToHex(sha256),
        bundleFile: file,
      };
      if (css !== undefined) {
        writeOutput(css, simulatedSigStruct({ mrEnclave, productId, securityVersion }), rule);
      }
      if (json === true) printJson(terminal, measured);
      else
        printTable(
          terminal,
          Object.entries(measured).map(([name, value]) => [name, `${value}`]),
        );
    });
  addJsonOption(addOverwriteOption(measure));

  enclave
    .command("trust")
    .description("generate a trusted identities file (JSON) for clients and watchers from enclave SIGSTRUCTs")
    .argument("<enclaves...>", "name and file of each enclave, such as consensus=consensus.css")
    .option("--release <name>", "name of the release that the enclaves belong to", "v1")
    .option("--signer", "trust every enclave from the same signer, at these versions or later", false)
    .addHelpText(
      "after",
      examples(
        "mobilecoin enclave trust consensus=consensus.css > trusted-identities.json",
        "mobilecoin enclave trust --signer consensus=consensus.css fog-ingest=ingest.css > trusted-identities.json",
      ),
    )
    .action(async (enclaves: readonly string[], options: TrustOptions) => {
      const { trustedFile } = await import("@mobilecoin-ts/operations/trust");
      terminal.out.write(trustedFile(enclaves, options));
    });

  enclave
    .command("new-root")
    .description("create the development root that all simulated enclaves of a network share")
    .argument(
      "<folder>",
      "directory to pass to --development-root, in which an existing root is kept; back it up, because peers reject a regenerated root",
    )
    .addHelpText("after", examples("mobilecoin enclave new-root attestation"))
    .action(async (folder: string) => {
      const { loadOrCreateDevelopmentAuthority } = await import("@mobilecoin-ts/attestation/files");
      await loadOrCreateDevelopmentAuthority(folder);
      printLine(terminal, `The development root is in ${folder}. Copy this directory to every server.`);
    });

  addManifestOptions(enclave.command("manifest"))
    .option("--bundle-folder <folder>", "directory for a copy of the bundle (default: NAME-enclave)")
    .description("print a Gramine manifest that runs an enclave on SGX (not yet tested on hardware)")
    .addHelpText(
      "after",
      examples(
        "mobilecoin enclave manifest > consensus.manifest.template",
        "mobilecoin enclave manifest --program fog-view --capacity 4000000 --workers 4",
      ) +
        NEXT_STEPS +
        MANIFEST_RULES,
    )
    .action(async (options: ManifestOptions) => {
      if (options.program === "fog-ledger") requireOutputCapacity(options.obliviousOutputs);
      terminal.out.write(await buildTemplate({ bundleFolder: `${options.program}-enclave`, ...options }));
    });

  addVerifyCommands(enclave, { terminal });
}

/** Returns whether a file is the SIGSTRUCT of some version of the simulated enclave. */
function isOwnSigStruct(content: Uint8Array): boolean {
  return equalBytes(parseSigStruct(content).mrSigner, simulatedMeasurement(new Uint8Array(32), 0).mrSigner);
}
