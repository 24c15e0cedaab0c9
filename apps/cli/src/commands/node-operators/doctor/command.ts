import { UserError, userPath } from "@mobilecoin-ts/operations";
import { DEFAULT_TIMEOUT_SECONDS, NETWORK_TIMEOUT_SECONDS } from "@mobilecoin-ts/operations/defaults";
import type { Findings, ServerOption } from "@mobilecoin-ts/operations/doctor";
import { Command, CommanderError } from "commander";
import type { CommandContext } from "../../../context/command-context.ts";
import { hidePasswords } from "../../../core/hide-passwords.ts";
import { INTERRUPTED } from "../../../core/interruptible.ts";
import { isRequired } from "../../../options/required-options.ts";
import { addJsonOption, examples, parseWholeNumber } from "../../../options/shared-options.ts";
import { resolveCommand } from "../../../reference/programs.ts";
import { PROBLEMS_FOUND } from "../../../terminal/format-finding.ts";
import { printFindings } from "./print-findings.ts";
import { showProgress } from "./show-progress.ts";

/** Matches a URI, an option or a `keyword=value` connection string, none of which can start a server command. */
const NOT_A_COMMAND = /^(?:[a-z][a-z0-9-]*:\/\/|--|\s*\w+\s*=)/;
const MAX_TIMEOUT_SECONDS = 3600;

interface RunningServerOptions {
  readonly network?: string;
  readonly chainId?: string;
  readonly timeout?: number;
  readonly saveReport?: string;
}

/** A function that builds the program and fully loads the command that the arguments select. */
export type BuildProgram = (args: readonly string[], context: CommandContext) => Promise<Command>;

/** Adds `mobilecoin doctor`, which diagnoses a server's configuration or running servers and suggests fixes. */
export function addDoctorCommand(program: Command, context: CommandContext, build: BuildProgram): void {
  addJsonOption(
    program
      .command("doctor")
      .description("check server configuration or diagnose running servers, and suggest fixes")
      .argument(
        "<words...>",
        "the server's command and flags, exactly as you would start it, or the URIs of running servers",
      )
      .allowUnknownOption(),
  )
    .addHelpText(
      "after",
      `${examples(
        "mobilecoin doctor consensus-node --network network.toml --ledger-path ledger ...",
        "mobilecoin doctor mc://node1.example/ mc://node2.example/ mc://node3.example/ --chain-id main",
        "mobilecoin doctor --network main --save-report report.json",
        "mobilecoin doctor --network wallets.json",
        "mobilecoin doctor http://localhost:9090/ postgres://fog@db.example/recovery",
        "mobilecoin doctor insecure-mca://localhost:9090/ --json",
      )}
The doctor starts nothing and spends nothing. It connects directly, and cannot use a proxy.

Given a server's command, it checks the options, files, certificates, ports, disk space and database, and
a consensus node's keys, peers and archives. Stop the server first, and use its user and environment.

Given URIs, it queries running servers as a wallet does, and compares them with each other:
  mc://, mcp://           the node is serving, and has the others' blocks, fees, block version and enclave
  fog://                  senders accept the reports, including wallets built on the reference
  fog-view://             attested queries succeed
  fog-ledger://           attested queries and the lookups that confirm payments succeed
  fog-ingest://           each published key has an active server and a backup (pass all ingest servers)
  mobilecoind://          the block height is current
  mca://, http://         the admin port's metrics meet no alert's condition, and show no other fault
  a wallet service's URL  the service is synced and can reach its database, and one given service is active
  postgres://, KEY=VALUE  the database has tables and accepts writes; Fog's is complete and replicates safely
  any other service URI   the health check passes

TLS certificates must be trusted, match the name, and not be about to expire. To check one replica behind a
load balancer, add the public address: insecure-fog-view://10.0.0.7:3225/?responder-id=fog.example:443

Options for running servers:
  --network <name>      verify enclaves against this network (main, test, a description or a gateway's URL);
                        without URIs, also check its servers, quorum and archives, and sync a throwaway
                        account (default: accept any enclave, attestation root and Fog authority)
  --chain-id <id>       expected chain id (default: $MC_CHAIN_ID, or that of --network)
  --timeout <s>         deadline for each call, in seconds (default: ${DEFAULT_TIMEOUT_SECONDS}, or ${NETWORK_TIMEOUT_SECONDS} without URIs)
  --save-report <file>  save the report as JSON, with the public evidence, host names and archive paths,
                        but no secrets; it overwrites only an earlier report

Exit status: 0 if no problems are found, ${PROBLEMS_FOUND} if any are, and ${INTERRUPTED} after Ctrl-C, which prints the results so far.
Warnings do not affect it. Checks that could not run appear under "Not checked", or "skipped" in JSON.
`,
    )
    .action(async (args: readonly string[], { json = false }: { readonly json?: boolean }) => {
      const { Findings } = await import("@mobilecoin-ts/operations/doctor");
      const findings = new Findings();
      const print = () => printFindings(context.terminal, findings, json);
      if (NOT_A_COMMAND.test(args[0] ?? "")) await checkRunningServers(findings, program, args, print);
      else {
        using resolved = resolveCommand(args);
        await checkCommandLine(findings, await build(resolved.words, context), resolved.words);
        print();
      }
      if (findings.isInterrupted) process.exitCode = INTERRUPTED;
      else if (!findings.isHealthy) process.exitCode = PROBLEMS_FOUND;
    });
}

async function checkRunningServers(
  findings: Findings,
  program: Command,
  args: readonly string[],
  print: () => void,
): Promise<void> {
  const { requireReportFile, saveReport } = await import("./saved-report.ts");
  const { checkAddresses } = await import("@mobilecoin-ts/operations/doctor");
  const command = new Command("doctor")
    .copyInheritedSettings(program)
    .argument("[uris...]")
    .option("--network <name>")
    .option("--chain-id <id>", "", process.env.MC_CHAIN_ID)
    .option("--timeout <s>", "", parseWholeNumber(1, MAX_TIMEOUT_SECONDS))
    .option("--save-report <file>", "", (path) => userPath(path));
  await command.parseAsync([...args], { from: "user" });
  const { saveReport: file, network: name, ...options } = command.opts<RunningServerOptions>();
  if (file !== undefined) requireReportFile(file);
  const network =
    name === undefined
      ? undefined
      : await (await import("../../../network/named-network.ts")).networkNamed(name);
  await checkAddresses(findings, command.args, { ...options, network }, showProgress);
  // Print first, so that the results are not lost if the file cannot be written.
  print();
  if (file !== undefined) saveReport(file, findings, network);
}

async function checkCommandLine(
  findings: Findings,
  program: Command,
  args: readonly string[],
): Promise<void> {
  const server = commandOf(program, args);
  const mandatory = server.options.filter((option) => option.mandatory);
  // Make every option optional while parsing, so that missing options are reported together with all other problems.
  for (const option of mandatory) option.mandatory = false;
  server.configureOutput({ writeErr: () => {}, outputError: () => {} }).showHelpAfterError(false);
  server.action(() => {});
  try {
    await program.parseAsync([...args], { from: "user" });
  } catch (error) {
    if (!(error instanceof CommanderError)) throw error;
    findings.problem(
      server.name(),
      hidePasswords(error.message, args).replace(/^error: /, ""),
      `see: mobilecoin ${server.name()} --help`,
    );
    return;
  }
  for (const option of mandatory) option.mandatory = true;
  const { checkConfiguration } = await import("@mobilecoin-ts/operations/doctor");
  await checkConfiguration(findings, {
    name: server.name(),
    options: listOptions(server),
    values: server.opts(),
  });
}

function listOptions(server: Command): ServerOption[] {
  return server.options.map((option) => {
    const variable = option.envVar === undefined ? "" : `, or set ${option.envVar}`;
    return {
      name: option.long ?? option.flags,
      flags: option.flags,
      value: server.getOptionValue(option.attributeName()),
      adviceIfMissing: isRequired(server, option)
        ? `add ${option.flags}${variable}: ${option.description}`
        : undefined,
    };
  });
}

/** Returns the command that the arguments start with, such as `watcher serve`. */
function commandOf(program: Command, args: readonly string[]): Command {
  let command = program;
  for (const word of args) {
    const inner = command.commands.find((candidate) => candidate.name() === word);
    if (inner === undefined) break;
    command = inner;
  }
  // Identify servers by their `--log` option, because a server command may also have subcommands.
  const isServer = command.options.some(({ long }) => long === "--log");
  if (isServer || (command !== program && command.commands.length === 0 && command.options.length > 0)) {
    return command;
  }
  throw new UserError("no server was specified", {
    advice:
      "pass a server command, such as: mobilecoin doctor consensus-node ..., or the URI of a running server",
    exitCode: 2,
  });
}
