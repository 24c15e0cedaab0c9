import { ServiceUri } from "@mobilecoin-ts/wire";
import { type Command, InvalidArgumentError, Option } from "commander";
import type { CommandContext } from "../../../context/command-context.ts";
import { logOption, withEnvironment } from "../../../options/environment.ts";
import { addJsonOption, examples, parseBlockIndex, parseSeconds } from "../../../options/shared-options.ts";
import { adminOption } from "../../../server/server-options.ts";
import { SOURCE_FAILED, VIOLATIONS_FOUND } from "./exit-status.ts";
import type { ServeOptions, WatchOptions } from "./watcher-tool.ts";

const CONFIG_HELP = `
Configuration (TOML; paths are relative to its directory):
  metadata_signers = "metadata-signers.toml"        allowed metadata signers (default: any)
  [[sources]]                                       one per node
  tx_source_url = "https://archive1.example/"       archive URL or directory
  consensus_client_url = "mc://node1.example:443/"  if omitted, evidence comes only from metadata
  [attestation]                                     if omitted, evidence is stored but not verified
  trusted_identities = "trusted-identities.json"    trusted enclave measurements
  root = "development-root.pem"                     attestation root (default: Intel's)
  chain_id = "main"                                 main and test reject a development root
`;

const CONVERT_HELP = `
The command accepts the databases of all reference releases since 1.0. It copies the signatures, evidence and stored
blocks, and prints the last block that was read from each archive. The watcher does not audit the earlier blocks
again, but mobilecoin watcher verify checks their signers against the stored evidence.`;

const ENVIRONMENT = {
  "--watcher-db": "MC_WATCHER_DB",
  "--sources-path": "MC_SOURCES_PATH",
  "--max-block-height": "MC_MAX_BLOCK_HEIGHT",
  "--poll-interval": "MC_POLL_INTERVAL",
  "--ledger-db": "MC_WATCHER_LEDGER_DB",
  "--store-block-data": "MC_STORE_BLOCK_DATA",
};

/**
 * Adds `mobilecoin watcher`, which verifies the data that nodes publish against the trusted enclave identities (03
 * section 2.13).
 */
export function addWatcherCommands(program: Command, { terminal }: CommandContext): void {
  const watcher = program
    .command("watcher")
    .description(
      "monitor node archives: check that their blocks agree and that signatures, evidence and metadata come from trusted signers",
    )
    .addHelpText(
      "after",
      examples(
        "mobilecoin watcher sync --sources-path watcher.toml --watcher-db ./watcher",
        "mobilecoin watcher report --watcher-db ./watcher",
      ) + CONFIG_HELP,
    );
  const add = (name: string): Command => withEnvironment(watcher.command(name), ENVIRONMENT);

  addJsonOption(addWatchOptions(add("sync")))
    .description(
      `check all existing blocks and exit; the exit status is ${VIOLATIONS_FOUND} if a rule is violated, or ${SOURCE_FAILED} if an archive cannot be read completely`,
    )
    .addHelpText("after", CONFIG_HELP)
    .action(async (options: WatchOptions & { readonly json?: boolean }) =>
      (await import("./watcher-tool.ts")).sync(options, terminal),
    );

  addWatchOptions(add("serve"))
    .description("continuously check new blocks, and serve the gRPC health service")
    .option("--poll-interval <seconds>", "seconds between checks for new blocks", parseSeconds, 1)
    .option(
      "--ledger-db <dir>",
      "fetch each block as soon as this local ledger has it, without waiting for the next check",
    )
    .addOption(
      new Option("--client-listen-uri <uri>", "URI to listen on for health checks")
        .env("MC_CLIENT_LISTEN_URI")
        .default(
          new ServiceUri("watcher", "insecure-watcher://0.0.0.0:3226/"),
          "insecure-watcher://0.0.0.0:3226/",
        )
        .argParser(parseWatcherUri),
    )
    .addOption(adminOption("MC_WATCHER_ADMIN_LISTEN_URI"))
    .addHelpText("after", CONFIG_HELP)
    .action(async (options: ServeOptions) => (await import("./watcher-tool.ts")).serve(options, terminal));

  addJsonOption(add("report"))
    .description(
      `print the sync progress of each archive and all rule violations; the exit status is ${VIOLATIONS_FOUND} if a violation is recorded`,
    )
    .requiredOption("--watcher-db <folder>", "watcher database; a watcher may be writing to it")
    .addHelpText("after", examples("mobilecoin watcher report --watcher-db ./watcher --json"))
    .action(async (options: { readonly watcherDb: string; readonly json?: boolean }) =>
      (await import("./watcher-tool.ts")).report(options, terminal),
    );

  add("block")
    .description(
      "print each archive's copy of a block as JSON (the watcher must have run with --store-block-data)",
    )
    .argument("<index>", "block index to print", parseBlockIndex)
    .requiredOption("--watcher-db <folder>", "watcher database; a watcher may be writing to it")
    .addHelpText("after", examples("mobilecoin watcher block 12 --watcher-db ./watcher"))
    .action(async (index: bigint, options: { readonly watcherDb: string }) =>
      (await import("./watcher-tool.ts")).printBlock(index, options.watcherDb, terminal),
    );

  add("dump")
    .description("print the sync progress and block signers of each archive, in the reference tool's format")
    .requiredOption("--watcher-db <folder>", "watcher database; a watcher may be writing to it")
    .action(async (options: { readonly watcherDb: string }) =>
      (await import("./watcher-tool.ts")).dump(options.watcherDb, terminal),
    );

  addJsonOption(addConfigOptions(add("verify")))
    .description(
      `verify all stored evidence against the current configuration; the exit status is ${VIOLATIONS_FOUND} if a signing key is not attested by a trusted enclave`,
    )
    .addHelpText("after", CONFIG_HELP)
    .action(async (options: Pick<WatchOptions, "sourcesPath" | "watcherDb"> & { readonly json?: boolean }) =>
      (await import("./watcher-tool.ts")).verify(options, terminal),
    );

  add("convert <path> <folder>")
    .description(
      "convert a watcher database written by the reference programs, leaving the original unchanged; stop those programs first",
    )
    .addHelpText("after", CONVERT_HELP)
    .addHelpText("after", examples("mobilecoin watcher convert /var/lib/watcher/db ./watcher"))
    .action(async (source: string, directory: string) =>
      (await import("./watcher-tool.ts")).convert(source, directory, terminal),
    );
}

function addConfigOptions(command: Command): Command {
  return command
    .requiredOption(
      "--sources-path <file>",
      "configuration file with the archives to watch and the trusted identities",
    )
    .requiredOption("--watcher-db <folder>", "directory of the watcher database");
}

function addWatchOptions(command: Command): Command {
  return addConfigOptions(command)
    .option("--max-block-height <n>", "last block to read", parseBlockIndex)
    .option("--store-block-data", "store full blocks (print them with: mobilecoin watcher block)")
    .addOption(logOption(command.name() === "serve" ? "info" : "warn"));
}

function parseWatcherUri(text: string): ServiceUri {
  try {
    return new ServiceUri("watcher", text);
  } catch (error) {
    throw new InvalidArgumentError(error instanceof Error ? error.message : "invalid watcher URI");
  }
}
