import { DEFAULT_BLOCK_VERSION, TOPOLOGIES } from "@mobilecoin-ts/devnet/internal/constants";
import { type BlockVersion, blockVersion, MAX_BLOCK_VERSION } from "@mobilecoin-ts/transaction";
import { type Command, InvalidArgumentError } from "commander";
import type { CommandContext } from "../../../context/command-context.ts";
import { addDataDirOption, examples, parseWholeNumber } from "../../../options/shared-options.ts";
import { addSimulationOptions } from "../../../server/simulation-options.ts";
import { addDevnetControlCommands } from "./control.ts";
import type { RunLine } from "./prompt.ts";
import type { DevnetCommandOptions } from "./run-devnet.ts";

/** Adds `mobilecoin devnet` and the subcommands that control a running network. */
export function addDevnetCommand(program: Command, context: CommandContext, runLine: RunLine): void {
  const devnetCommand = addSimulationOptions(
    addDataDirOption(program.command("devnet")),
    "; also applies to later runs",
  )
    .description("run a local network with simulated enclaves, funded accounts and an interactive prompt")
    .option("--nodes <n>", "number of validators, fully connected (default: 3)")
    .option("--topology <name>", `network topology: ${TOPOLOGIES.join(", ")}, denseN`)
    .option(
      "--block-version <n>",
      `block version, 0 to ${MAX_BLOCK_VERSION}; a higher version upgrades an existing network (default: the network's current version, or ${DEFAULT_BLOCK_VERSION})`,
      parseBlockVersion,
    )
    .option(
      "--processes",
      "run each node in its own process, logging to its directory (default: one process for all nodes)",
    )
    .option(
      "--base-port <port>",
      "move all ports to a range of up to 100 that starts here, and fail if one is in use; also applies to later runs (default: 3100 and the reference's ports, or free ones if they are in use)",
      parseWholeNumber(1024, 65_535),
    )
    .option("--no-fog", "do not run Fog, the services that let mobile wallets find their payments")
    .option(
      "--fog-token-secret <hex>",
      "32-byte test secret; if set, Fog requires client tokens derived from it, which the web wallet and the wallet commands fetch automatically",
      parseTokenSecret,
    )
    .option("--no-wallet-service", "do not run the wallet service, which otherwise starts with Fog")
    .option(
      "--database <url>",
      "PostgreSQL URL for the Fog database, postgres://… (default: store it in the data directory)",
    )
    .option(
      "--phone [address]",
      "serve phones and emulators on one port; pass 0.0.0.0 to let anyone on your local network use the test funds (default address: 127.0.0.1)",
    )
    .option(
      "--phone-port <port>",
      "port for --phone, 0 for a free one (default: 3101, or the base port plus 1)",
      parseWholeNumber(0, 65_535),
    )
    .option(
      "--fresh",
      "delete the network in the data directory, with its snapshots, and start over (keeps accounts and your own files)",
    )
    .option(
      "--no-prompt",
      "show the node status until Ctrl-C instead of a prompt; pass it in scripts, because the network stops when the prompt's input ends",
    )
    .addHelpText(
      "after",
      `${examples(
        "mobilecoin devnet",
        "mobilecoin devnet --nodes 5 --processes --no-prompt",
        "mobilecoin devnet --data-dir second --base-port 13100",
        "mobilecoin devnet --phone 0.0.0.0",
        "echo 'account balance devnet-0' | mobilecoin devnet",
        "mobilecoin devnet kill-node node1",
      )}
At the prompt, type any command, with or without "mobilecoin": send --from devnet-0 --to alice --amount 12.5
Other terminals can run the full commands, which find the running network through the data directory.

To run several networks, give each a data directory and a base port at least 100 apart. Fog addresses
contain a port, so a network that has run Fog can change its base port only with --fresh.

A network with Fog serves these paths at http://localhost:3100, or at the base port:
  /                     the live tour and a faucet form
  /wallet/, /explorer/  the web wallet and the block explorer
  /network.json         the network description, for localNetwork() and --network
  /faucet               POST {"address": "CODE", "amount": "12.5", "tokenId": "0"} for test funds;
                        the amount defaults to 100, and can be up to 10000
  /api/v1/              the explorer's API
  /archives/NODE/       each node's block archive
  /fog-credentials      a username and password, if --fog-token-secret is set
  /metrics/SERVICE      the metrics of fog-ingest, fog-view, fog-ledger, fog-report or explorer
The --phone port serves only /network.json, /faucet and a wallet's calls, over plain HTTP.

MC_LOG sets the log filter, such as debug. MC_SCP_DEBUG_DUMP names a directory in which each node
records its consensus messages, for: mobilecoin consensus-tool scp-log
`,
    )
    .action(async (options: DevnetCommandOptions) => {
      const { runDevnet } = await import("./run-devnet.ts");
      await runDevnet(options, context, runLine);
    });
  addDevnetControlCommands(devnetCommand, context);
}

function parseTokenSecret(text: string): string {
  if (/^[0-9a-f]{64}$/i.test(text)) return text;
  throw new InvalidArgumentError("Expected 64 hex digits. Generate them with: openssl rand -hex 32");
}

function parseBlockVersion(text: string): BlockVersion {
  if (!/^\d$/.test(text) || Number(text) > MAX_BLOCK_VERSION) {
    throw new InvalidArgumentError(`Expected a block version from 0 to ${MAX_BLOCK_VERSION}.`);
  }
  return blockVersion(Number(text));
}
