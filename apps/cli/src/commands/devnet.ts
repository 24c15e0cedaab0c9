import { existsSync } from "node:fs";
import { join } from "node:path";
import { createInterface } from "node:readline/promises";
import { fileURLToPath } from "node:url";
import {
  clientResponderId,
  DEVNET_ACCOUNT_COUNT,
  DEVNET_BLOCK_VERSION,
  DEVNET_FOG_ACCOUNT_COUNT,
  DEVNET_TEST_PHRASE,
  Devnet,
  devnetAccount,
  devnetAccountName,
  devnetFogAccount,
  devnetFogAccountName,
  hasNetworkPlan,
  peerResponderId,
  removeNetwork,
  sigStructFile,
  TOPOLOGIES,
  topologyOf,
} from "@mobilecoin-ts/devnet";
import { reasonOf } from "@mobilecoin-ts/runtime";
import { formatTokenAmount, Wallet } from "@mobilecoin-ts/sdk";
import { onStopSignal } from "@mobilecoin-ts/service";
import { type BlockVersion, blockVersion, MAX_BLOCK_VERSION } from "@mobilecoin-ts/transaction";
import { type Command, InvalidArgumentError } from "commander";
import { CliError, describeFailure } from "../cli-error.ts";
import { type CommandContext, dataDirFor } from "../command-context.ts";
import { splitWords } from "../split-words.ts";
import { printLine, printTable, type Terminal } from "../terminal.ts";
import { removeWalletStores } from "../wallet/wallet-stores.ts";
import { addDevnetControlCommands } from "./devnet-control.ts";
import {
  addSimulationOptions,
  REFERENCE_ROOT,
  type SimulationOptions,
  simulationOf,
} from "./devnet-simulation.ts";
import { showStatus } from "./devnet-status.ts";
import { addDataDirOption, examples, type SharedOptions } from "./shared-options.ts";

interface DevnetCommandOptions extends SharedOptions, SimulationOptions {
  readonly nodes?: string;
  readonly topology?: string;
  readonly blockVersion?: BlockVersion;
  readonly processes?: boolean;
  readonly fog: boolean;
  readonly walletService: boolean;
  readonly database?: string;
  readonly fresh?: boolean;
  readonly prompt: boolean;
}

/** The web wallet and the explorer, as the set-up has built them (scripts/apps/make-pages.ts). */
const WEB_APPS = fileURLToPath(new URL("../generated/pages", import.meta.url));

/** Runs one command line of the prompt. */
export type RunLine = (words: readonly string[], context: CommandContext) => Promise<void>;

/** `mobilecoin devnet` and what can be done to a network that runs. */
export function addDevnetCommand(program: Command, context: CommandContext, runLine: RunLine): void {
  const devnetCommand = addSimulationOptions(addDataDirOption(program.command("devnet")))
    .description(
      "run a local network: validators with simulated enclaves, funded accounts, and a prompt to pay from",
    )
    .option("--nodes <n>", "number of validators, all connected to all (default: 3)")
    .option("--topology <name>", `how they are connected: ${TOPOLOGIES.join(", ")}, denseN`)
    .option(
      "--block-version <n>",
      `version of its blocks, 0 to ${MAX_BLOCK_VERSION}; a higher one upgrades a network that exists (default: its own, or ${DEVNET_BLOCK_VERSION})`,
      parseBlockVersion,
    )
    .option("--processes", "a process for each node, with its log in its folder (default: all in this one)")
    .option("--no-fog", "without Fog, the services by which phones find their payments")
    .option("--no-wallet-service", "without a wallet service, which comes with Fog")
    .option(
      "--database <url>",
      "PostgreSQL server for Fog's records, postgres://… (default: kept in the data folder)",
    )
    .option(
      "--fresh",
      "start over: deletes the network of the data folder (accounts and files of your own are kept)",
    )
    .option("--no-prompt", "no prompt: show how the nodes are until Ctrl-C")
    .addHelpText(
      "after",
      `${examples(
        "mobilecoin devnet",
        "mobilecoin devnet --nodes 5 --processes --no-prompt",
        "echo 'account balance devnet-0' | mobilecoin devnet",
        "mobilecoin devnet kill-node node1",
      )}
At the prompt, type any command without "mobilecoin": send --from devnet-0 --to alice --amount 12.5
Other terminals use the same commands in full; they find the running network by the data folder.
`,
    )
    .action(async (options: DevnetCommandOptions) => {
      if (context.running !== undefined)
        throw new CliError("the local network is running already: this is its prompt");
      const dataDir = dataDirFor(context, options.dataDir);
      // What cannot be started as it is wanted is refused before anything is deleted.
      const topology = topologyOption(options);
      const simulation = simulationOf(options);
      if (options.fresh === true) {
        const kept = await removeNetwork(dataDir);
        removeWalletStores(dataDir);
        if (kept.length > 0) {
          printLine(context.terminal, `Kept what no network made: ${kept.join(", ")}`);
        }
      }
      const started = performance.now();
      const reopened = hasNetworkPlan(dataDir);
      /** For the page that shows how the nodes are, which would write over them. */
      const notices: string[] = [];
      await using devnet = await Devnet.start(dataDir, {
        ...(topology === undefined ? {} : { topology }),
        ...(options.blockVersion === undefined ? {} : { blockVersion: options.blockVersion }),
        ...simulation,
        processes: options.processes === true,
        fog: options.fog,
        walletService: options.walletService,
        ...(existsSync(WEB_APPS) ? { webApps: WEB_APPS } : {}),
        ...(options.database === undefined ? {} : { databaseUrl: options.database }),
        onWarning: (warning) => context.terminal.err.write(`warning: ${warning}\n`),
        onNodeFailure: (node, error) => {
          const notice = `${node} has stopped: ${reasonOf(error)}`;
          notices.push(`${new Date().toLocaleTimeString("en-GB")}  ${notice}`);
          if (options.prompt || process.stdout.isTTY !== true) context.terminal.err.write(`${notice}\n`);
        },
      });
      await introduce(
        context.terminal,
        devnet,
        reopened,
        performance.now() - started,
        options.simulationRoot,
      );
      const inner = { ...context, running: { dataDir, ledger: devnet.ledger } };
      if (options.prompt) await serve(inner, runLine);
      else await untilInterrupted(context.terminal, devnet, notices);
      printLine(context.terminal, "The network has stopped; its ledgers stay in the data folder.");
    });
  addDevnetControlCommands(devnetCommand, context);
}

/** @throws CliError; DevnetError `UnknownTopology` */
function topologyOption({ nodes, topology }: DevnetCommandOptions): string | undefined {
  if (nodes === undefined) {
    if (topology !== undefined) topologyOf(topology);
    return topology;
  }
  if (topology !== undefined) {
    throw new CliError("--nodes and --topology are two ways to say the same", { advice: "give one of them" });
  }
  if (!/^[1-9]\d?$/.test(nodes)) {
    throw new CliError(`"${nodes}" is no number of nodes`, { advice: "give a number from 1 to 25" });
  }
  const name = nodes === "1" ? "single" : `dense${nodes}`;
  topologyOf(name);
  return name;
}

function parseBlockVersion(text: string): BlockVersion {
  if (!/^\d$/.test(text) || Number(text) > MAX_BLOCK_VERSION) {
    throw new InvalidArgumentError(`It is none of 0 to ${MAX_BLOCK_VERSION}.`);
  }
  return blockVersion(Number(text));
}

async function introduce(
  terminal: Terminal,
  devnet: Devnet,
  reopened: boolean,
  milliseconds: number,
  simulationRoot: string | undefined,
): Promise<void> {
  const seconds = (milliseconds / 1000).toFixed(1);
  const count = devnet.store.blockCount();
  const blocks = count === 1n ? "1 block" : `${count} blocks`;
  const { nodes, topology } = devnet.plan;
  const validators = nodes.length === 1 ? "1 validator" : `${nodes.length} validators (${topology})`;
  printLine(
    terminal,
    `Local MobileCoin network ${reopened ? "reopened" : "made"} in ${seconds} s: ${validators}, ${blocks}.`,
  );
  printTable(terminal, [
    ["node", "clients", "peers", "admin"],
    ...nodes.map((node) => [
      node.name,
      `insecure-mc://${clientResponderId(node)}/`,
      `insecure-mcp://${peerResponderId(node)}/`,
      `insecure-mca://localhost:${node.adminPort}/`,
    ]),
  ]);
  const { services } = devnet.plan;
  if (devnet.fog !== undefined && services !== undefined) {
    const { fogReport, fogView, fogLedger, fogIngest, app, faucet, walletService } = services;
    printLine(terminal, "Fog, by which phones find their payments:");
    printTable(
      terminal,
      Object.entries({ fogReport, fogView, fogLedger, fogIngest }).map(([name, url]) => [`  ${name}`, url]),
    );
    printLine(terminal, `For apps: ${app}/network.json describes this network, ${faucet} gives money`);
    if (walletService !== undefined) {
      printLine(
        terminal,
        `For exchanges and shops: a wallet service at ${walletService}/wallet/v2, which has devnet-2`,
      );
    }
  }
  printLine(
    terminal,
    `Data folder: ${devnet.dataDir} (addresses and keys in ${join(devnet.dataDir, "network.json")})`,
  );
  if (simulationRoot === REFERENCE_ROOT) {
    const css = sigStructFile(devnet.dataDir);
    printLine(
      terminal,
      `Programs of the reference connect when they are built with: SGX_MODE=SW CONSENSUS_ENCLAVE_CSS='${css}'`,
    );
  }
  printLine(terminal);
  printLine(terminal, "Funded accounts, from a test phrase that everyone knows (never use it elsewhere):");
  printLine(terminal, `  ${DEVNET_TEST_PHRASE}`);
  const accounts = Array.from(
    { length: DEVNET_ACCOUNT_COUNT },
    (_, index) => [devnetAccountName(index), devnetAccount(index)] as const,
  );
  if (devnet.fog !== undefined) {
    const { info } = devnet.fog;
    for (let index = 0; index < DEVNET_FOG_ACCOUNT_COUNT; index++) {
      accounts.push([devnetFogAccountName(index), devnetFogAccount(index, info)]);
    }
  }
  const rows: string[][] = [];
  for (const [name, account] of accounts) {
    const wallet = new Wallet({ account, ledger: devnet.ledger });
    await wallet.sync();
    rows.push([`  ${name}`, formatTokenAmount(wallet.balances().get(0n) ?? 0n)]);
  }
  printTable(terminal, rows);
  printLine(terminal);
  if (devnet.fog !== undefined && services?.wallet !== undefined) {
    const { wallet, explorer = "", faucet = "" } = services;
    printLine(terminal, "For your browser:");
    printTable(
      terminal,
      Object.entries({ wallet, explorer, faucet }).map(([name, url]) => [`  ${name}`, url]),
    );
    printLine(terminal);
  }
}

/** Reads commands until the input ends, `exit`, or Ctrl-C. */
async function serve(context: CommandContext, runLine: RunLine): Promise<void> {
  const isTerminal = process.stdin.isTTY === true;
  const lines = createInterface({ input: process.stdin, output: isTerminal ? process.stdout : undefined });
  let isBusy = false;
  // Ctrl-C at the terminal comes to the prompt first, and is for the command that runs, if one does.
  lines.on("SIGINT", () => {
    if (isBusy) process.emit("SIGINT");
    else lines.close();
  });
  using _ = onStopSignal((_again, signal) => {
    if (signal === "SIGTERM" || !isTerminal || !isBusy) lines.close();
  });
  if (isTerminal) {
    printLine(
      context.terminal,
      'Try: send --from devnet-0 --to devnet-1 --amount 12.5   ("help" shows all, "devnet status" the nodes, "exit" leaves)',
    );
    lines.setPrompt("mobilecoin> ");
    lines.prompt();
  }
  try {
    for await (const line of lines) {
      try {
        const words = splitWords(line);
        if (words[0] === "exit" || words[0] === "quit") break;
        isBusy = true;
        if (words.length > 0) await runLine(words, context);
      } catch (failure) {
        // A failed command does not end the network; without a terminal the caller must hear of it.
        context.terminal.err.write(`${describeFailure(failure)}\n`);
        if (!isTerminal) process.exitCode = 1;
      } finally {
        isBusy = false;
      }
      if (isTerminal) lines.prompt();
    }
  } finally {
    lines.close();
  }
}

async function untilInterrupted(
  terminal: Terminal,
  devnet: Devnet,
  notices: readonly string[],
): Promise<void> {
  const stopped = new AbortController();
  using _ = onStopSignal(() => stopped.abort());
  if (process.stdout.isTTY === true) {
    await showStatus(terminal, () => devnet.status(), stopped.signal, "Ctrl-C stops the network.", notices);
  } else {
    printLine(terminal, "Running; Ctrl-C stops it.");
    await new Promise<void>((resolve) => stopped.signal.addEventListener("abort", () => resolve()));
  }
}
