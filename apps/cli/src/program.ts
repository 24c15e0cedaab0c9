import { VERSION } from "@mobilecoin-ts/runtime/version";
import { type Command, CommanderError } from "commander";
import { REFERENCE_COMMANDS } from "./commands/compatibility/reference-commands.ts";
import type { CommandContext } from "./context/command-context.ts";
import type { CommandEntry } from "./context/command-entry.ts";
import { SuggestingCommand } from "./context/suggesting-command.ts";
import { GENERAL_HELP } from "./core/general-help.ts";
import { hidePasswords } from "./core/hide-passwords.ts";
import { describeManualLocation } from "./core/manual-location.ts";
import { allowFalseVariables } from "./options/environment.ts";
import { reportIgnoredOptions } from "./options/ignored-option.ts";
import { rejectStrayOptions } from "./options/option-guards.ts";
import { readUserPaths } from "./options/path-options.ts";
import { applyProxyOption } from "./options/proxy-option.ts";
import { resolveCommand } from "./reference/programs.ts";
import { escapeStream } from "./terminal/escape-controls.ts";

const HELP_FOOTER = `
The reference programs also run by name, as in "mobilecoin keygen".
For the list of names, see: mobilecoin install-names --help`;

/** The commands for one audience, listed under one heading in the help text. */
interface CommandGroup {
  readonly heading: string;
  readonly commands: readonly CommandEntry[];
}

/** The commands in the order of the help text. */
const COMMAND_GROUPS: readonly CommandGroup[] = [
  {
    heading: "Getting started:",
    commands: [
      {
        name: "devnet",
        summary: "run a local network with funded accounts and an interactive prompt",
        add: async (...to) =>
          (await import("./commands/getting-started/devnet/command.ts")).addDevnetCommand(...to, runWords),
      },
      {
        name: "demo",
        summary: "run a narrated tour of private payments and failed attacks",
        add: async (...to) =>
          (await import("./commands/getting-started/demo/command.ts")).addDemoCommand(...to),
      },
    ],
  },
  {
    heading: "Wallets:",
    commands: [
      {
        name: "account",
        summary: "create, import and inspect accounts",
        add: async (...to) =>
          (await import("./commands/wallets/account/command.ts")).addAccountCommands(...to),
      },
      {
        name: "send",
        summary: "pay an account, an address code, a payment request or a mob: URI",
        add: async (...to) => (await import("./commands/wallets/send/command.ts")).addSendCommand(...to),
      },
      {
        name: "payout",
        summary: "pay each row of a CSV file at most once",
        add: async (...to) => (await import("./commands/wallets/payout/command.ts")).addPayoutCommand(...to),
      },
      {
        name: "cancel",
        summary: "cancel a payment that is not confirmed yet",
        add: async (...to) => (await import("./commands/wallets/cancel/command.ts")).addCancelCommand(...to),
      },
      {
        name: "activity",
        summary: "show the payments that an account has sent and received",
        add: async (...to) =>
          (await import("./commands/wallets/activity/command.ts")).addActivityCommand(...to),
      },
      {
        name: "signer",
        summary: "sign transactions offline, using JSON files",
        add: async (...to) => (await import("./commands/wallets/signer/command.ts")).addSignerCommands(...to),
      },
      {
        name: "wallet-service",
        summary: "run a wallet service with the full-service and mobilecoind APIs",
        add: async (...to) =>
          (await import("./commands/wallets/wallet-service/command.ts")).addWalletServiceCommand(...to),
      },
      {
        name: "gateway",
        summary: "serve the web wallet and relay its calls to a network",
        add: async (...to) =>
          (await import("./commands/wallets/gateway/command.ts")).addGatewayCommand(...to),
      },
    ],
  },
  {
    heading: "Fog operators:",
    commands: [
      {
        name: "fog",
        summary: "set up and run a complete Fog service",
        add: async (...to) => (await import("./commands/fog-operators/fog/command.ts")).addFogCommands(...to),
      },
    ],
  },
  {
    heading: "Node operators:",
    commands: [
      {
        name: "consensus-node",
        summary: "run a consensus node",
        add: async (...to) =>
          (await import("./commands/node-operators/consensus-node/command.ts")).addConsensusNodeCommand(
            ...to,
          ),
      },
      {
        name: "consensus-tool",
        summary: "query consensus nodes, wait for blocks, and inspect consensus logs",
        add: async (...to) =>
          (await import("./commands/node-operators/consensus-tool/command.ts")).addConsensusToolCommands(
            ...to,
          ),
      },
      {
        name: "network",
        summary: "set up a new network, and show or sign network descriptions",
        add: async (...to) =>
          (await import("./commands/node-operators/network/command.ts")).addNetworkCommands(...to),
      },
      {
        name: "mint-client",
        summary: "create, sign and submit mint transactions and configurations",
        add: async (...to) =>
          (await import("./commands/node-operators/mint-client/command.ts")).addMintClientCommands(...to),
      },
      {
        name: "ledger-distribution",
        summary: "publish a ledger's blocks to a directory or an S3-compatible store",
        add: async (...to) =>
          (
            await import("./commands/node-operators/ledger-distribution/command.ts")
          ).addLedgerDistributionCommand(...to),
      },
      {
        name: "watcher",
        summary: "check that node archives agree and have trusted signatures",
        add: async (...to) =>
          (await import("./commands/node-operators/watcher/command.ts")).addWatcherCommands(...to),
      },
      {
        name: "enclave",
        summary: "measure enclaves and generate manifests for SGX hardware",
        add: async (...to) =>
          (await import("./commands/node-operators/enclave/command.ts")).addEnclaveCommands(...to),
      },
      {
        name: "doctor",
        summary: "check server configuration or diagnose running servers",
        add: async (...to) =>
          (await import("./commands/node-operators/doctor/command.ts")).addDoctorCommand(...to, buildProgram),
      },
      {
        name: "admin-http-gateway",
        summary: "serve a server's admin API as a web page",
        add: async (...to) =>
          (await import("./commands/node-operators/admin-http-gateway/command.ts")).addAdminGatewayCommand(
            ...to,
          ),
      },
    ],
  },
  {
    heading: "Ledger and verification tools:",
    commands: [
      {
        name: "ledger",
        summary: "verify, show, export and import ledgers",
        add: async (...to) =>
          (await import("./commands/ledger-tools/ledger/command.ts")).addLedgerCommands(...to),
      },
      {
        name: "ledger-sync",
        summary: "keep a verified local copy of a network's ledger",
        add: async (...to) =>
          (await import("./commands/ledger-tools/ledger-sync/command.ts")).addLedgerSyncCommand(...to),
      },
      {
        name: "light-client",
        summary: "verify blocks and outputs against validator signatures, without a ledger",
        add: async (...to) =>
          (await import("./commands/ledger-tools/light-client/command.ts")).addLightClientCommands(...to),
      },
      {
        name: "explorer",
        summary: "serve a block explorer as a web page and a JSON API",
        add: async (...to) =>
          (await import("./commands/ledger-tools/explorer/command.ts")).addExplorerCommand(...to),
      },
      {
        name: "attest",
        summary: "inspect and verify enclave attestation evidence",
        add: async (...to) =>
          (await import("./commands/ledger-tools/attest/command.ts")).addAttestCommands(...to),
      },
    ],
  },
  {
    heading: "Separate Fog servers and their tools:",
    commands: [
      {
        name: "fog-ingest-server",
        summary: "run a Fog ingest server, which indexes outputs for their recipients",
        add: async (...to) =>
          (await import("./commands/fog-servers/fog-ingest-server/command.ts")).addFogIngestServerCommand(
            ...to,
          ),
      },
      {
        name: "fog-ingest-client",
        summary: "control a Fog ingest server",
        add: async (...to) =>
          (await import("./commands/fog-servers/fog-ingest-client/command.ts")).addFogIngestClientCommands(
            ...to,
          ),
      },
      {
        name: "fog-overseer",
        summary: "keep one Fog ingest server in a cluster active",
        add: async (...to) =>
          (await import("./commands/fog-servers/fog-overseer/command.ts")).addFogOverseerCommand(...to),
      },
      {
        name: "fog-rotate-key",
        summary: "replace the Fog ingress key by moving to a new ingest cluster",
        add: async (...to) =>
          (await import("./commands/fog-servers/fog-rotate-key/command.ts")).addFogRotateKeyCommand(...to),
      },
      {
        name: "fog-restore",
        summary: "resume Fog after its database was restored from a backup",
        add: async (...to) =>
          (await import("./commands/fog-servers/fog-restore/command.ts")).addFogRestoreCommand(...to),
      },
      {
        name: "fog-report-server",
        summary: "publish the ingress key that senders use to encrypt Fog hints",
        add: async (...to) =>
          (await import("./commands/fog-servers/fog-report-server/command.ts")).addFogReportServerCommand(
            ...to,
          ),
      },
      {
        name: "fog-report-cli",
        summary: "fetch and validate the ingress key from a report server",
        add: async (...to) =>
          (await import("./commands/fog-servers/fog-report-cli/command.ts")).addFogReportCliCommand(...to),
      },
      {
        name: "fog-view",
        summary: "run the Fog view server (router and store in one process)",
        add: async (...to) =>
          (await import("./commands/fog-servers/fog-view/command.ts")).addFogViewCommand(...to),
      },
      {
        name: "fog-view-router",
        summary: "run a Fog view router in front of separate stores",
        add: async (...to) =>
          (await import("./commands/fog-servers/fog-view-router/command.ts")).addFogViewRouterCommand(...to),
      },
      {
        name: "fog-view-store",
        summary: "run a record store for a Fog view router",
        add: async (...to) =>
          (await import("./commands/fog-servers/fog-view-store/command.ts")).addFogViewStoreCommand(...to),
      },
      {
        name: "fog-ledger",
        summary: "run the Fog ledger server (router and key image store in one process)",
        add: async (...to) =>
          (await import("./commands/fog-servers/fog-ledger/command.ts")).addFogLedgerCommand(...to),
      },
      {
        name: "fog-ledger-router",
        summary: "run a Fog ledger router in front of separate key image stores",
        add: async (...to) =>
          (await import("./commands/fog-servers/fog-ledger-router/command.ts")).addFogLedgerRouterCommand(
            ...to,
          ),
      },
      {
        name: "key-image-store",
        summary: "run a key image store for a Fog ledger router",
        add: async (...to) =>
          (await import("./commands/fog-servers/key-image-store/command.ts")).addKeyImageStoreCommand(...to),
      },
      {
        name: "fog-sql-recovery-db-migrations",
        summary: "create or migrate the tables of the Fog recovery database",
        add: async (...to) =>
          (
            await import("./commands/fog-servers/fog-sql-recovery-db-migrations/command.ts")
          ).addMigrationsCommand(...to),
      },
      {
        name: "fog-sql-recovery-db-cleanup",
        summary: "decommission unused Fog egress keys",
        add: async (...to) =>
          (await import("./commands/fog-servers/fog-sql-recovery-db-cleanup/command.ts")).addCleanupCommand(
            ...to,
          ),
      },
    ],
  },
  {
    heading: "Compatibility with the reference (Rust) programs:",
    commands: [
      {
        name: "install-names",
        summary: "install launchers named after the reference programs, such as mobilecoind",
        add: async (...to) =>
          (await import("./commands/compatibility/install-names/command.ts")).addInstallNamesCommand(...to),
      },
      {
        name: "remote-wallet",
        summary: "serve Fog wallets to a conformance test",
        add: async (...to) =>
          (await import("./commands/compatibility/remote-wallet/command.ts")).addRemoteWalletCommand(...to),
      },
    ],
  },
];

/**
 * Builds the `mobilecoin` program. Only the command that `args` selects is fully loaded. The other commands are only
 * added to the command list in the help text.
 */
export async function buildProgram(args: readonly string[], context: CommandContext): Promise<Command> {
  const program = new SuggestingCommand("mobilecoin")
    .description("MobileCoin in TypeScript: a local network, wallets, ledgers and offline signing")
    .version(VERSION)
    // Wrap descriptions even next to long option names. Otherwise the terminal breaks lines mid-word.
    .configureHelp({ minWidthToWrap: 30 })
    .showHelpAfterError("(add --help for usage)")
    .addHelpText("after", GENERAL_HELP)
    .addHelpText("after", HELP_FOOTER)
    .addHelpText("after", describeManualLocation)
    .exitOverride()
    .configureOutput({
      writeOut: (text) => context.terminal.out.write(text),
      writeErr: (text) => context.terminal.err.write(text),
      outputError: (text, write) => write(hidePasswords(text, args)),
    });
  const named = args.find((word) => !word.startsWith("-") && word !== "help");
  // Subcommands inherit their output and exit settings from the program that they are added to.
  for (const { heading, commands } of COMMAND_GROUPS) {
    program.commandsGroup(heading);
    for (const { name, summary, add } of commands) {
      if (name === named) await add(program, context);
      else program.command(name).description(summary);
    }
  }
  // The devnet's prompt accepts these commands without a prefix, so its help and suggestions include them.
  if (context.running !== undefined) {
    const { addDevnetControlCommands } = await import("./commands/getting-started/devnet/control.ts");
    addDevnetControlCommands(program.commandsGroup("This network:"), context);
  }
  await REFERENCE_COMMANDS.find(({ name }) => name === named)?.add(program, context);
  program.commandsGroup("Help:").helpCommand("help [command]", "show the help for a command");
  readUserPaths(program);
  allowFalseVariables(program);
  reportIgnoredOptions(program, context.terminal);
  rejectStrayOptions(program);
  applyProxyOption(program, context);
  return program;
}

/**
 * Runs one command line. Printing the help text or the version counts as success. A usage error only sets the exit
 * code, because the parser has already printed it.
 */
export async function runWords(args: readonly string[], context: CommandContext): Promise<void> {
  try {
    using resolved = resolveCommand(args);
    const { out, err } = context.terminal;
    const terminal = { ...context.terminal, out: escapeStream(out), err: escapeStream(err) };
    const { hasReferenceName } = resolved;
    const program = await buildProgram(resolved.words, { ...context, terminal, hasReferenceName });
    await program.parseAsync([...resolved.words], { from: "user" });
  } catch (error) {
    if (error instanceof CommanderError) {
      if (error.exitCode !== 0) process.exitCode = 2;
      return;
    }
    throw error;
  }
}
