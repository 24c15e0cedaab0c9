import type { OpenNode } from "@mobilecoin-ts/operations/chain";
import { Argument, type Command, Option } from "commander";
import type { CommandContext } from "../../../context/command-context.ts";
import { collectList, VariableArgument, withEnvironment } from "../../../options/environment.ts";
import { examples, parseBlockIndex, parseSeconds } from "../../../options/shared-options.ts";
import { printLine } from "../../../terminal/terminal.ts";
import type { CheckOptions } from "./check.ts";
import type { WaitOptions } from "./consensus-tool.ts";
import type { NodeSettings } from "./node-settings.ts";
import { runAsOwner } from "./run-as-owner.ts";
import type { PlayOptions } from "./scp-play.ts";
import type { WaiveOptions } from "./waive-lost-votes.ts";

const ENVIRONMENT = { "--index": "MC_INDEX", "--period": "MC_PERIOD", "--beyond-block": "MC_BEYOND_BLOCK" };

const LOCATIONS = { ledger: "ledger", "sealed-key": "sealedKey", "admin-uri": "adminUri" } as const;

const CHECK_HELP = `
The command queries the node's admin port and every peer in its network file, and trusts their reports. Run it in
the node's working directory, with any NODE_EXTRA_CA_CERTS that the node uses.

Conditions:
  voting        the node can vote and is at most about a second behind, and enough peers reach it and accept its key
  safe-to-stop  every voting or lagging peer keeps a quorum without this node; unknown if that needs a relay
  halted        the node and all of its peers have halted at the same block id

States other than voting:
  behind, catchingUp   it lacks a block that another validator has
  waiting              it has lost its votes, or cannot honor them yet
  forked, otherChain   it is on another branch
  halted               it has reached its --halt-at-block
  noQuorum             too few of its peers respond
  stalled              it expects a block, but has appended none for 30 seconds
  unknownKeys          the network is advancing under keys that its network file lacks
  rejected             peers that it needs omit it from their broadcast_peers
  enclaveUnresponsive  its enclave did not respond within a few seconds
  notVoting            it is shutting down
  unreachable          it did not respond, or has an unexpected key
  unknown              its state or quorum set is unknown

A peer that reports no state, such as a reference node, counts as voting if it has signed a statement for the latest
block or the next one. If it has not, send a payment, or pass --peer-admin. The check cannot detect that such a peer
depends on a relay. It tests that peer's enclave with an empty handshake, which the peer logs as failed.`;

const WAIVER_HELP = `
A waiver applies once, and only if the ledger still ends at --block-id. It does not cover a later loss of the votes,
or a wait for another reason. The node discards it if a peer has a longer ledger or another block.

Without --environment-file, run the command as the node's user.`;

const FILE_HELP = `
With --environment-file, the command reads NAME.env and NAME.consensus-node.env instead of the shell's MC_ variables,
and arguments override them. The ledger and sealed key paths are relative to the node's working directory, or to the
current one if the file is outside /etc/mobilecoin.`;

interface FileOption {
  readonly environmentFile?: string;
}

type WaiveFlags = FileOption & Partial<WaiveOptions> & Pick<WaiveOptions, "blockId">;

/** Adds `mobilecoin consensus-tool`, which reports the progress of consensus nodes (04 section 2.16). */
export function addConsensusToolCommands(
  program: Command,
  { terminal }: CommandContext,
  open?: OpenNode,
): void {
  const load = async () => new (await import("./consensus-tool.ts")).ConsensusTool(terminal, open);
  const tool = program
    .command("consensus-tool")
    .description(
      "check whether a consensus node can stop, query nodes for their last block, wait for a block, or inspect a node's consensus log",
    )
    .addHelpText("after", FILE_HELP)
    .addHelpText(
      "after",
      examples(
        "mobilecoin consensus-tool status insecure-mc://localhost:3200,insecure-mc://localhost:3201",
        "MC_PEER=insecure-mc://localhost:3200 mobilecoin consensus-tool wait-for-block --index 10",
        "mobilecoin consensus-tool wait-for-quiet insecure-mc://localhost:3200 --beyond-block 10",
      ),
    );

  const add = (name: string) => withNodes(withEnvironment(tool.command(name), ENVIRONMENT));

  add("status")
    .description("print each node's last block index, minimum fees and block version")
    .action(async (uris: readonly string[]) => (await load()).status(uris));

  add("wait-for-block")
    .description("wait until every node has the specified block")
    .requiredOption("--index <n>", "block index to wait for", parseBlockIndex)
    .option("--period <seconds>", "seconds between polls", parseSeconds, 1)
    .action(async (uris: readonly string[], options: WaitOptions & { readonly index: bigint }) =>
      (await load()).waitForBlock(uris, options),
    );

  add("wait-for-quiet")
    .description("wait until no node adds a block between two polls, then print the last block index")
    .option("--period <seconds>", "seconds between polls", parseSeconds, 40)
    .option("--beyond-block <n>", "also wait until there is a block after this index", parseBlockIndex)
    .action(async (uris: readonly string[], options: WaitOptions & { readonly beyondBlock?: bigint }) =>
      (await load()).waitForQuiet(uris, options),
    );

  tool
    .command("check")
    .description(
      "report whether a node is voting, and whether the others keep a quorum if it stops; exits with status 0 for yes, 3 for no and 4 for unknown",
    )
    .addArgument(new VariableArgument("[admin-uri]", "the node's admin URI", "MC_ADMIN_LISTEN_URI"))
    .addOption(createFileOption())
    .addOption(
      new Option(
        "--for <condition>",
        "condition that determines the exit status (default: both voting and safe-to-stop)",
      ).choices(["voting", "safe-to-stop", "halted"]),
    )
    .option(
      "--wait <seconds>",
      "repeat the check until the condition holds, for at most this long",
      parseSeconds,
    )
    .option(
      "--peer-admin <uris>",
      "admin URIs of peers that do not report their state on the peer port",
      collectList(),
    )
    .option("--json", "print the result as JSON")
    .addHelpText("after", CHECK_HELP)
    .addHelpText(
      "after",
      examples(
        "mobilecoin consensus-tool check --environment-file /etc/mobilecoin/node1.env",
        "mobilecoin consensus-tool check insecure-mca://127.0.0.1:8001 --for safe-to-stop --wait 600",
      ),
    )
    .action(async (argument: string | undefined, options: CheckOptions & FileOption, command: Command) => {
      const uri = await resolveAdminUri(argument, options, command);
      await (await import("./check.ts")).checkValidator(uri, options, terminal);
    });

  withEnvironment(tool.command("waive-lost-votes"), {
    "--ledger-path": "MC_LEDGER_PATH",
    "--sealed-block-signing-key": "MC_SEALED_BLOCK_SIGNING_KEY",
  })
    .description(
      "let a node that has lost its votes vote on the next block; this can fork the chain unless you have checked every validator's ledger (see docs/operators/restarts.md#waive-the-wait)",
    )
    .requiredOption("--block-id <hex>", "id of the latest block, on which all operators have agreed")
    .addOption(createFileOption())
    .option("--ledger-path <folder>", "the node's ledger")
    .option("--sealed-block-signing-key <file>", "the node's sealed key, next to which it stores its votes")
    .addHelpText("after", WAIVER_HELP)
    .addHelpText(
      "after",
      examples(
        "mobilecoin consensus-tool waive-lost-votes --block-id $BLOCK_ID --environment-file /etc/mobilecoin/node1.env",
      ),
    )
    .action(async (flags: WaiveFlags, command: Command) => {
      const options = await resolveWaiveOptions(flags, command);
      const { waiveLostVotes } = await import("./waive-lost-votes.ts");
      const waive = () => waiveLostVotes(options, terminal);
      await (flags.environmentFile === undefined
        ? waive()
        : runAsOwner(options.sealedBlockSigningKey, waive));
    });

  tool
    .command("locate")
    .description("print a node's ledger path, sealed key path or admin URI, for use in other commands")
    .addArgument(new Argument("<setting>", "the setting to print").choices(Object.keys(LOCATIONS)))
    .addOption(createFileOption().makeOptionMandatory())
    .addHelpText(
      "after",
      examples("mobilecoin consensus-tool locate ledger --environment-file /etc/mobilecoin/node1.env"),
    )
    .action(async (setting: keyof typeof LOCATIONS, { environmentFile }: Required<FileOption>) => {
      const settings = await readSettings(environmentFile);
      printLine(terminal, `${settings[LOCATIONS[setting]]}`);
    });

  tool
    .command("scp-log")
    .description("print the consensus log that a node wrote with --scp-debug-dump")
    .argument("<folder>", "the node's --scp-debug-dump directory")
    .option("--slot <n>", "print only the slot for this block index", parseBlockIndex)
    .addHelpText("after", examples("mobilecoin consensus-tool scp-log scp-dump --slot 12"))
    .action(async (directory: string, { slot }: { readonly slot?: bigint }) =>
      (await load()).printScpLog(directory, slot),
    );

  withEnvironment(tool.command("scp-play"), {
    "--node-id": "MC_NODE_ID",
    "--quorum-set": "MC_QUORUM_SET",
    "--scp-debug-dump": "MC_SCP_DEBUG_DUMP",
  })
    .description(
      "replay a node's consensus log and print the messages it would send; exits with status 1 if a slot's outcome differs from the log",
    )
    .option(
      "--node-id <uri>",
      "mcp:// URI of another node in the log to replay as (default: the node that wrote the log)",
    )
    .option("--quorum-set <json>", "quorum set in the format of ledger-sync (default: the logged quorum set)")
    .requiredOption("--scp-debug-dump <folder>", "the node's --scp-debug-dump directory")
    .addHelpText("after", examples("mobilecoin consensus-tool scp-play --scp-debug-dump scp-dump"))
    .action(async (options: PlayOptions) => {
      const { playScpLog } = await import("./scp-play.ts");
      if (!playScpLog(options, terminal)) process.exitCode = 1;
    });
}

/** Creates `--environment-file`. Node.js intercepts the shorter name `--env-file`, even after the script's name. */
function createFileOption(): Option {
  return new Option(
    "--environment-file <file>",
    "read the node's settings from its systemd environment file, instead of the environment",
  );
}

async function readSettings(file: string): Promise<NodeSettings> {
  return new (await import("./node-settings.ts")).NodeSettings(file);
}

/** Returns the admin URI from the command line, or else from the environment file or the environment. */
export async function resolveAdminUri(
  argument: string | undefined,
  options: FileOption,
  command: Command,
): Promise<string> {
  let uri = argument;
  if (options.environmentFile !== undefined) {
    const settings = await readSettings(options.environmentFile);
    uri = command.args[0] ?? settings.adminUri.href;
  }
  if (uri === undefined) command.error("error: pass the node's admin URI, or --environment-file");
  return uri;
}

/** Returns the waiver's options. Paths that are not on the command line come from the environment file, if there is one. */
export async function resolveWaiveOptions(flags: WaiveFlags, command: Command): Promise<WaiveOptions> {
  let { ledgerPath, sealedBlockSigningKey } = flags;
  if (flags.environmentFile !== undefined) {
    const settings = await readSettings(flags.environmentFile);
    if (command.getOptionValueSource("ledgerPath") !== "cli") ledgerPath = settings.ledger;
    if (command.getOptionValueSource("sealedBlockSigningKey") !== "cli")
      sealedBlockSigningKey = settings.sealedKey;
  }
  if (ledgerPath === undefined || sealedBlockSigningKey === undefined)
    command.error("error: pass --environment-file, or both --ledger-path and --sealed-block-signing-key");
  return { blockId: flags.blockId, ledgerPath, sealedBlockSigningKey };
}

function withNodes(command: Command): Command {
  return command.addArgument(
    new VariableArgument("[uris...]", "consensus nodes, separated by commas or spaces", "MC_PEER"),
  );
}
