import { resolve } from "node:path";
import {
  parseSigStruct,
  type SimulatedEnclaveIdentity,
  simulatedMeasurement,
  simulatedSigStruct,
} from "@mobilecoin-ts/attestation";
import { bytesToHex, equalBytes } from "@mobilecoin-ts/crypto";
import { type EnclaveBundle, gramineManifest } from "@mobilecoin-ts/enclave";
import { type Command, Option } from "commander";
import type { CommandContext } from "../../core/command-context.ts";
import { addOverwriteOption, requireFreeOutput, writeOutput } from "../../files/output-file.ts";
import type { TrustOptions } from "../../files/trust-files.ts";
import { addJsonOption, examples, parseWholeNumber } from "../../options/shared-options.ts";
import { printJson, printLine, printTable } from "../../terminal/terminal.ts";

const GIB = 2n ** 30n;

/** The help text that explains how to start a server once its manifest is generated. */
const NEXT_STEPS = `
Then, on the signing machine:
  $ gramine-manifest consensus.manifest.template consensus.manifest
  $ gramine-sgx-sign --manifest consensus.manifest --output consensus.manifest.sgx
and on the server:
  $ mobilecoin consensus-node ... --enclave-mode gramine --gramine-manifest consensus
`;

/** The parts of an enclave program that are needed to measure it. */
interface MeasuredProgram {
  bundle(directory?: string): Promise<EnclaveBundle>;
  identity(directory?: string): Promise<SimulatedEnclaveIdentity>;
}

/**
 * The loaders of the enclave programs, keyed by server name. Programs load on demand because each imports its entire
 * server.
 */
const PROGRAMS: Readonly<Record<string, () => Promise<MeasuredProgram>>> = {
  consensus: async () => (await import("@mobilecoin-ts/consensus/enclave")).consensusProgram,
  "fog-ingest": async () => (await import("@mobilecoin-ts/fog-ingest")).ingestEnclaveProgram,
  "fog-ledger": async () => (await import("@mobilecoin-ts/fog-ledger")).ledgerProgram,
  "fog-view": async () => (await import("@mobilecoin-ts/fog-view")).viewProgram,
};

/**
 * The default enclave sizes of the programs whose maps must hold 10 million entries. Each of a map's WebAssembly
 * memories takes up 4 GiB of the enclave's address space, however little of it is used.
 */
const FOG_SIZES_GIB: Readonly<Record<string, number>> = {
  "fog-ingest": 16,
  "fog-view": 16,
  "fog-ledger": 16,
};

function programOption(): Option {
  return new Option("--program <name>", "server that the enclave belongs to")
    .choices(Object.keys(PROGRAMS))
    .default("consensus");
}

function programNamed(name: string): Promise<MeasuredProgram> {
  const load = PROGRAMS[name];
  if (load === undefined) throw new Error(`unknown enclave ${name}`);
  return load();
}

interface MeasureOptions {
  readonly program: string;
  readonly bundleFolder?: string;
  readonly css?: string;
  readonly overwrite?: boolean;
  readonly json?: boolean;
}

interface ManifestOptions {
  readonly program: string;
  readonly bundleFolder?: string;
  readonly node: string;
  readonly workers: number;
  readonly sizeGib?: number;
  readonly nodeFlag: readonly string[];
  readonly debug: boolean;
  readonly edmm: boolean;
  readonly allowUnmitigatedPeers: boolean;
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
On hardware, the CPU measures more than the bundle. Sign the manifest and
read its MRENCLAVE with gramine-sgx-sigstruct-view.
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
      const { trustedFile } = await import("../../files/trust-files.ts");
      terminal.out.write(trustedFile(enclaves, options));
    });

  enclave
    .command("new-root")
    .description("create the development root that all simulated enclaves of a network share")
    .argument("<folder>", "directory to pass to --development-root; an existing root is kept")
    .addHelpText("after", examples("mobilecoin enclave new-root attestation"))
    .action(async (folder: string) => {
      const { loadOrCreateDevelopmentAuthority } = await import("@mobilecoin-ts/attestation/files");
      await loadOrCreateDevelopmentAuthority(folder);
      printLine(terminal, `The development root is in ${folder}. Copy this directory to every server.`);
    });

  enclave
    .command("manifest")
    .description("print a Gramine manifest that runs an enclave on SGX (not yet tested on hardware)")
    .addOption(programOption())
    .option(
      "--bundle-folder <folder>",
      "directory for the bundle that the manifest refers to (default: NAME-enclave)",
    )
    .option("--node <file>", "path of the Node binary on the server", "/usr/bin/node")
    .addOption(
      new Option("--workers <number>", "number of validation threads or Fog map partitions")
        .default(0)
        .argParser(parseWholeNumber(0, 256)),
    )
    .addOption(
      new Option(
        "--size-gib <number>",
        "enclave size in GiB, a power of two (default: 16 for the Fog programs, otherwise 4)",
      ).argParser(parseWholeNumber(2, 1024)),
    )
    .option("--node-flag <flag>", "flag to pass to Node or V8; may be repeated", collect, [])
    .option("--debug", "build a debug enclave, which clients reject", false)
    .option(
      "--allow-unmitigated-peers",
      "share secrets with peer enclaves on CPUs that need software mitigations, which these enclaves lack",
      false,
    )
    .option("--edmm", "allocate memory on demand if the kernel and CPU support it", false)
    .addHelpText(
      "after",
      examples(
        "mobilecoin enclave manifest > consensus.manifest.template",
        "mobilecoin enclave manifest --workers 4 --size-gib 8 --node-flag=--max-old-space-size=2048",
      ) + NEXT_STEPS,
    )
    .action(async (options: ManifestOptions) => {
      const { node, workers, sizeGib, nodeFlag, debug, edmm, allowUnmitigatedPeers } = options;
      const { program: name, bundleFolder = `${name}-enclave` } = options;
      const measured = await programNamed(name);
      const { file, sha256 } = await measured.bundle(resolve(bundleFolder));
      const { productId, securityVersion } = await measured.identity(resolve(bundleFolder));
      terminal.out.write(
        `${gramineManifest({
          bundleFile: file,
          bundleSha256: sha256,
          productId,
          securityVersion,
          node,
          nodeFlags: nodeFlag,
          size: BigInt(sizeGib ?? FOG_SIZES_GIB[name] ?? 4) * GIB,
          workers,
          debug,
          dynamicMemory: edmm,
          allowUnmitigatedPeers,
        }).trimEnd()}\n`,
      );
    });
}

/** Returns whether a file is the SIGSTRUCT of some version of the simulated enclave. */
function isOwnSigStruct(content: Uint8Array): boolean {
  return equalBytes(parseSigStruct(content).mrSigner, simulatedMeasurement(new Uint8Array(32), 0).mrSigner);
}

function collect(value: string, before: readonly string[]): readonly string[] {
  return [...before, value];
}
