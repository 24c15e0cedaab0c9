import { existsSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import {
  clientResponderId,
  DEFAULT_TOPOLOGY,
  DEVNET_ACCOUNT_COUNT,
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
  topologyOf,
} from "@mobilecoin-ts/devnet";
import { findBasePort, listPorts, PHONE_PORT_OFFSET } from "@mobilecoin-ts/devnet/internal";
import { UserError } from "@mobilecoin-ts/operations";
import { REFERENCE_ROOT } from "@mobilecoin-ts/operations/defaults";
import { type SimulationOptions, simulationOf } from "@mobilecoin-ts/operations/enclaves";
import { reasonOf } from "@mobilecoin-ts/runtime";
import { formatTokenAmount, memoryStore, openWallet } from "@mobilecoin-ts/sdk";
import { onStopSignal } from "@mobilecoin-ts/service";
import type { BlockVersion } from "@mobilecoin-ts/transaction";
import { type CommandContext, dataDirFor } from "../../../context/command-context.ts";
import type { SharedOptions } from "../../../options/shared-options.ts";
import { printLine, printTable, type Terminal } from "../../../terminal/terminal.ts";
import { removeWalletStores } from "../../../wallet/wallet-stores.ts";
import { phoneUrls, startPhoneGateway } from "./phone-gateway.ts";
import { type RunLine, runPrompt } from "./prompt.ts";
import { showStatus } from "./status.ts";

export interface DevnetCommandOptions extends SharedOptions, SimulationOptions {
  readonly nodes?: string;
  readonly topology?: string;
  readonly blockVersion?: BlockVersion;
  readonly processes?: boolean;
  readonly fog: boolean;
  readonly fogTokenSecret?: string;
  readonly walletService: boolean;
  readonly database?: string;
  /** The address to listen on, or true for the default. */
  readonly phone?: string | true;
  readonly phonePort?: number;
  readonly basePort?: number;
  readonly fresh?: boolean;
  readonly prompt: boolean;
}

/** The directory of the prebuilt web wallet and explorer (see scripts/apps/make-pages.ts). */
const WEB_APPS = fileURLToPath(new URL("../../../generated/pages", import.meta.url));

const DEFAULT_PHONE_PORT = 3101;

const PHONE_SDK_NOTES = [
  "Use an SDK that was built for simulation (SGX_MODE=SW), because hardware builds need real SGX.",
  `Attestation also requires --simulation-root ${REFERENCE_ROOT}, which the devnet remembers for later runs.`,
  "Use gRPC on Android, and on iOS an HttpRequester that restores the ports: see docs/sdk/phone-sdks.md#connect-to-the-devnet.",
];

/** Runs the network until the user stops it. */
export async function runDevnet(
  options: DevnetCommandOptions,
  context: CommandContext,
  runLine: RunLine,
): Promise<void> {
  if (context.running !== undefined)
    throw new UserError("the local network is already running in this terminal");
  const dataDir = dataDirFor(context, options.dataDir);
  // Validate the options before deleting anything.
  const topology = topologyOption(options);
  const simulation = simulationOf(options);
  if (options.phone !== undefined && !options.fog) {
    throw new UserError("--phone and --no-fog cannot be used together", {
      advice: "remove --no-fog, because phones find their payments through Fog",
    });
  }
  if (options.fresh === true) {
    if (options.basePort !== undefined)
      listPorts(options.basePort, topologyOf(topology ?? DEFAULT_TOPOLOGY).length);
    const remaining = await removeNetwork(dataDir);
    removeWalletStores(dataDir);
    if (remaining.length > 0) {
      printLine(context.terminal, `Kept files that the network did not create: ${remaining.join(", ")}`);
    }
  }
  const started = performance.now();
  const reopened = hasNetworkPlan(dataDir);
  /** Messages to show in the live status view. If they were printed directly, the view would overwrite them. */
  const notices: string[] = [];
  let isStopRequested = false;
  await using devnet = await Devnet.start(dataDir, {
    ...(topology === undefined ? {} : { topology }),
    ...(options.blockVersion === undefined ? {} : { blockVersion: options.blockVersion }),
    ...simulation,
    processes: options.processes === true,
    fog: options.fog,
    fogTokenSecret: options.fogTokenSecret,
    walletService: options.walletService,
    ...(existsSync(WEB_APPS) ? { webApps: WEB_APPS } : {}),
    ...(options.database === undefined ? {} : { databaseUrl: options.database }),
    basePort: options.basePort,
    onProgress: (step) => printLine(context.terminal, `${step}...`),
    onStopRequest: () => {
      if (isStopRequested) return;
      isStopRequested = true;
      // This only calls listeners, so a network that is still starting finishes that first.
      process.emit("SIGTERM");
    },
    onWarning: (warning) => context.terminal.err.write(`warning: ${warning}\n`),
    onNodeFailure: (node, error) => {
      const notice = `${node} has stopped: ${reasonOf(error)}`;
      notices.push(`${new Date().toLocaleTimeString("en-GB")}  ${notice}`);
      if (options.prompt || process.stdout.isTTY !== true) context.terminal.err.write(`${notice}\n`);
    },
  });
  await using parts = new AsyncDisposableStack();
  const host = options.phone === true ? "127.0.0.1" : options.phone;
  const devnetUrl = devnet.plan.services?.app;
  const basePort = findBasePort(devnet.plan);
  const port =
    options.phonePort ?? (basePort === undefined ? DEFAULT_PHONE_PORT : basePort + PHONE_PORT_OFFSET);
  const phone =
    host === undefined || devnetUrl === undefined
      ? undefined
      : parts.use(await startPhoneGateway({ devnetUrl, host, port }));
  await introduce(context.terminal, devnet, reopened, performance.now() - started, options.simulationRoot);
  if (phone !== undefined) {
    printLine(context.terminal, "For phones and emulators:");
    printTable(
      context.terminal,
      phoneUrls(phone.url).map(([device, url]) => [`  ${device}`, url]),
    );
    printLine(context.terminal);
  }
  const inner = { ...context, running: { dataDir, ledger: devnet.ledger } };
  const lastLines = devnet.fog === undefined ? [] : [`Open in your browser: ${devnetUrl}/`];
  let hasInputEnded = false;
  if (!isStopRequested) {
    if (options.prompt) hasInputEnded = (await runPrompt(inner, runLine, lastLines)) === "endOfInput";
    else await untilInterrupted(context.terminal, devnet, notices, lastLines);
  }
  printLine(context.terminal, "The network has stopped. Its ledgers remain in the data directory.");
  if (hasInputEnded) {
    printLine(
      context.terminal,
      "It stopped because its standard input ended. To keep it running in a script, pass --no-prompt.",
    );
  }
}

/** Returns the topology that the options select. @throws UserError; DevnetError `UnknownTopology` */
function topologyOption({ nodes, topology }: DevnetCommandOptions): string | undefined {
  if (nodes === undefined) {
    if (topology !== undefined) topologyOf(topology);
    return topology;
  }
  if (topology !== undefined) {
    throw new UserError("--nodes and --topology cannot be used together", {
      advice: "pass only one of them",
    });
  }
  if (!/^[1-9]\d?$/.test(nodes)) {
    throw new UserError(`"${nodes}" is not a valid number of nodes`, {
      advice: "expected a number from 1 to 25",
    });
  }
  const name = nodes === "1" ? "single" : `dense${nodes}`;
  topologyOf(name);
  return name;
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
    `Local MobileCoin network ${reopened ? "reopened" : "created"} in ${seconds} s: ${validators}, ${blocks}.`,
  );
  printTable(terminal, [
    ["node", "clients", "peers", "admin"],
    ...nodes.map((node) => [
      node.name,
      `insecure-mc://${clientResponderId(node)}`,
      `insecure-mcp://${peerResponderId(node)}/`,
      `insecure-mca://localhost:${node.adminPort}/`,
    ]),
  ]);
  const { services } = devnet.plan;
  if (devnet.fog !== undefined && services !== undefined) {
    const { fogReport, fogView, fogLedger, fogIngest, app, faucet, walletService } = services;
    printLine(terminal, "Fog services, which let mobile wallets find their payments:");
    printTable(
      terminal,
      Object.entries({ fogReport, fogView, fogLedger, fogIngest }).map(([name, url]) => [`  ${name}`, url]),
    );
    printLine(terminal, `Fog URL for the Android and iOS SDKs: ${devnet.fog.info.reportUrl}`);
    for (const note of PHONE_SDK_NOTES) printLine(terminal, `  ${note}`);
    printLine(
      terminal,
      `For apps: ${app}/network.json describes this network, ${faucet} provides test funds`,
    );
    if (walletService !== undefined) {
      printLine(
        terminal,
        `For exchanges and merchants: a wallet service at ${walletService}/wallet/v2, with the account devnet-2`,
      );
      printLine(terminal, `  Checkout pages of its invoices: ${services.checkout}/INVOICE_ID`);
    }
  }
  printLine(
    terminal,
    `Data directory: ${devnet.dataDir} (addresses and keys in ${join(devnet.dataDir, "network.json")})`,
  );
  if (simulationRoot === REFERENCE_ROOT) {
    const css = sigStructFile(devnet.dataDir);
    printLine(
      terminal,
      `To connect reference programs, build them with: SGX_MODE=SW CONSENSUS_ENCLAVE_CSS='${css}'`,
    );
  }
  printLine(terminal);
  printLine(terminal, "Funded accounts, from a public test recovery phrase (never use it elsewhere):");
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
    await using wallet = await openWallet({ account, network: devnet.ledger, store: memoryStore() });
    await wallet.sync();
    rows.push([`  ${name}`, formatTokenAmount(wallet.snapshot.balance().total)]);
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

async function untilInterrupted(
  terminal: Terminal,
  devnet: Devnet,
  notices: readonly string[],
  lastLines: readonly string[],
): Promise<void> {
  const stopped = new AbortController();
  using _ = onStopSignal(() => stopped.abort());
  if (process.stdout.isTTY === true) {
    await showStatus(
      terminal,
      () => devnet.status(),
      stopped.signal,
      ["Press Ctrl-C to stop the network.", ...lastLines],
      notices,
    );
  } else {
    for (const line of ["Running. Press Ctrl-C to stop.", ...lastLines]) printLine(terminal, line);
    await new Promise<void>((resolve) => stopped.signal.addEventListener("abort", () => resolve()));
  }
}
