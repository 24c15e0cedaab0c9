import { basename, resolve } from "node:path";
import { UserError, userPath } from "@mobilecoin-ts/operations";
import { countWorkers, programNamed } from "@mobilecoin-ts/operations/enclaves/programs";
import { type Command, Option } from "commander";
import { parseWholeNumber } from "../../../options/shared-options.ts";
import { type OutputCapacity, parseOutputCapacity } from "../../../server/output-capacity.ts";
import { programOption } from "./program-option.ts";

const GIB = 2n ** 30n;

/**
 * The capacity that an explicit size must hold if there is no `--capacity`. It is the default of `--omap-capacity`. The
 * server checks its actual capacity when it starts.
 */
const CAPACITY_FOR_EXPLICIT_SIZE = 1_048_576;

export interface ManifestOptions {
  readonly program: string;
  readonly bundleFolder?: string;
  readonly node: string;
  readonly library: readonly string[];
  readonly workers: number;
  readonly capacity?: number;
  readonly obliviousOutputs?: OutputCapacity;
  readonly sizeGib?: number;
  readonly nodeFlag: readonly string[];
  readonly debug: boolean;
  readonly edmm: boolean;
  readonly allowUnmitigatedPeers: boolean;
}

/** Adds the options that determine a Gramine manifest. */
export function addManifestOptions(command: Command): Command {
  return command
    .addOption(programOption())
    .option("--node <file>", "path of the Node binary on the server", "/usr/bin/node")
    .option(
      "--library <file>",
      "additional or replacement shared library for Node; may be repeated",
      collect,
      [],
    )
    .addOption(
      new Option(
        "--workers <number>",
        "the server's --enclave-workers or --partitions; a single partition needs no worker",
      )
        .default(0)
        .argParser(parseWholeNumber(0, 256)),
    )
    .addOption(
      new Option(
        "--capacity <number>",
        "the Fog server's --user-capacity or --omap-capacity (default: 16777216 for fog-ingest, otherwise 12582912; 1048576 with --size-gib)",
      ).argParser(parseWholeNumber(1, 2 ** 32)),
    )
    .addOption(
      new Option(
        "--oblivious-outputs <number|off>",
        "Fog ledger's --oblivious-outputs, which its manifest requires; with a number, the enclave cannot reveal ring members to its host",
      ).argParser(parseOutputCapacity),
    )
    .addOption(
      new Option(
        "--size-gib <number>",
        "enclave size in GiB, a power of two (default: the smallest that fits the capacity and workers)",
      ).argParser(parseWholeNumber(2, 1024)),
    )
    .option("--node-flag <flag>", "flag to pass to Node or V8; may be repeated", collect, [])
    .option("--debug", "build a debug enclave, which clients reject", false)
    .option(
      "--allow-unmitigated-peers",
      "share secrets with peer enclaves on CPUs that need software mitigations, which these enclaves lack",
      false,
    )
    .option("--edmm", "allocate memory on demand if the kernel and CPU support it", false);
}

/** Bundles the program and returns its manifest template, which does not depend on the build directory. */
export async function buildTemplate(options: ManifestOptions): Promise<string> {
  const { gramineManifest } = await import("@mobilecoin-ts/enclave");
  const { node, sizeGib, nodeFlag, debug, edmm, allowUnmitigatedPeers } = options;
  const { program: name, bundleFolder } = options;
  const measured = await programNamed(name);
  if (options.capacity !== undefined && measured.listMemories === undefined) {
    throw new UserError(`--capacity does not apply to --program ${name}`, {
      advice: "remove the option, or select a Fog program",
    });
  }
  if (options.obliviousOutputs !== undefined && name !== "fog-ledger") {
    throw new UserError(`--oblivious-outputs does not apply to --program ${name}`, {
      advice: "remove the option, or select fog-ledger",
    });
  }
  const outputs =
    typeof options.obliviousOutputs === "number" ? await planOutputs(options.obliviousOutputs) : undefined;
  const workers = countWorkers(name, options.workers);
  const capacity = options.capacity ?? (sizeGib === undefined ? undefined : CAPACITY_FOR_EXPLICIT_SIZE);
  const { file, sha256 } = await measured.bundle(bundleFolder);
  const { productId, securityVersion } = await measured.identity(bundleFolder);
  const template = gramineManifest({
    bundleFile: basename(file),
    bundleSha256: sha256,
    productId,
    securityVersion,
    node: resolve(node),
    libraries: options.library.map((library) => userPath(library)),
    nodeFlags: nodeFlag,
    ...(sizeGib === undefined ? {} : { size: BigInt(sizeGib) * GIB }),
    memories: [...(measured.listMemories?.({ capacity, workers }) ?? []), ...(outputs?.memories ?? [])],
    environment: outputs?.environment,
    workers,
    debug,
    dynamicMemory: edmm,
    allowUnmitigatedPeers,
  });
  return `${template.trimEnd()}\n`;
}

/** Returns the manifest's settings for an output map. */
async function planOutputs(capacity: number) {
  const { planOutputManifest } = await import("@mobilecoin-ts/fog-ledger/internal");
  return planOutputManifest(capacity);
}

function collect(value: string, before: readonly string[]): readonly string[] {
  return [...before, value];
}
