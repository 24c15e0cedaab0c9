/** The programs that start from nothing. Each task fails unless the program reaches the right result. */
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { setTimeout } from "node:timers/promises";
import { fileURLToPath } from "node:url";
import { Code, ConnectError, createClient } from "@connectrpc/connect";
import { loadOrCreateDevelopmentAuthority } from "@mobilecoin-ts/attestation/files";
import { bytesToHex } from "@mobilecoin-ts/crypto";
import { Point } from "@mobilecoin-ts/curve";
import { Devnet } from "@mobilecoin-ts/devnet";
import { LedgerStore } from "@mobilecoin-ts/ledger-store";
import { WatcherDb } from "@mobilecoin-ts/ledger-sync";
import { formatNetwork, type Network } from "@mobilecoin-ts/sdk";
import { grpcTransport } from "@mobilecoin-ts/service";
import { ServiceUri } from "@mobilecoin-ts/wire";
import { BlockchainAPI } from "@mobilecoin-ts/wire/gen/consensus_common_pb";
import { MobilecoindAPI } from "@mobilecoin-ts/wire/gen/mobilecoind_api_pb";
import { parse, stringify } from "smol-toml";
import { z } from "zod";
import { networkFile } from "../../../packages/devnet/src/plan/network-plan.ts";
import { freePorts } from "../../../packages/node/service/src/run/free-ports.ts";
import { startMobilecoin } from "../../../test/testkit/cli/mobilecoin.ts";
import { validatorCommand } from "../../../test/testkit/cli/validator-command.ts";
import type { OtherCommit } from "../../../test/testkit/commits/other-commit.ts";
import { temporaryPostgres } from "../../../test/testkit/postgres/temporary-postgres.ts";
import { ACCOUNTS, type Chain, computeBalance } from "./chain.ts";
import { measureProgram, type Usage } from "./measure.ts";
import { QUORUM_SIZE } from "./nodes.ts";
import type { ChainServers } from "./servers.ts";

const CLI_PATH = "apps/cli/src/main.ts";
const MOBILECOIN = [process.execPath, fileURLToPath(new URL(`../../../${CLI_PATH}`, import.meta.url))];
const CHAIN_ID = "local";
/** How long the archives must send nothing before a download counts as finished. */
const QUIET_MS = 5_000;

export interface Setting {
  readonly chain: Chain;
  readonly servers: ChainServers;
  /** The ledger's directory. */
  readonly ledger: string;
  /** An empty directory for everything else. */
  readonly directory: string;
}

type NetworkSetting = Pick<Setting, "servers" | "directory">;

function listNetworkFlags({ peers, quorumSet, archives }: ChainServers): string[] {
  return [
    ...peers.flatMap((peer) => ["--peer", peer]),
    "--quorum-set",
    quorumSet,
    ...archives.flatMap((archive) => ["--tx-source-url", archive]),
  ];
}

function findProgram(commit: OtherCommit | undefined): string[] {
  return commit === undefined ? MOBILECOIN : [commit.node, join(commit.directory, CLI_PATH)];
}

/** Runs `ledger-sync --once`, which also compares the headers of all nodes. */
export async function syncLedger({ chain, servers, ledger }: Setting, commit?: OtherCommit): Promise<Usage> {
  const words = ["ledger-sync", "--once", "--ledger-db", ledger, ...listNetworkFlags(servers)];
  const usage = await measureProgram([...findProgram(commit), ...words]);
  await requireCompleteLedger(ledger, chain);
  return usage;
}

/** Runs `ledger verify` on a complete ledger. */
export function verifyLedger({ ledger }: Setting): Promise<Usage> {
  return measureProgram([...MOBILECOIN, "ledger", "verify", ledger]);
}

/** Writes a copy of a complete ledger in the reference's format. */
export function convertToReference({ ledger, directory }: Setting): Promise<Usage> {
  return measureProgram([
    ...MOBILECOIN,
    "ledger",
    "convert",
    "--to-reference",
    ledger,
    join(directory, "copy"),
  ]);
}

/** Runs the wallet service on a complete ledger or on verified blocks, until a view-only account has found its deposits. */
export async function scanViewOnly(setting: Setting, verifiesBlocks = false): Promise<Usage> {
  const { chain, ledger, directory } = setting;
  // This account receives the chain's first deposit.
  const payee = 1;
  const { viewPrivateKey, spendPrivateKey } = ACCOUNTS[payee]!;
  const [port] = await freePorts(1);
  const passphrase = join(directory, "passphrase");
  writeFileSync(passphrase, crypto.randomUUID(), { mode: 0o600 });
  const command = [
    ...[...MOBILECOIN, "wallet-service", "--network", writeNetwork(setting)],
    ...(verifiesBlocks ? ["--verify-blocks"] : ["--ledger-db", ledger]),
    ...["--wallet-db", join(directory, "accounts"), "--passphrase-file", passphrase],
    ...["--listen-port", `${port}`, "--no-mobilecoind", "--no-api-key"],
  ];
  const call = async (method: string, params?: object): Promise<unknown> => {
    const response = await fetch(`http://127.0.0.1:${port}/wallet/v2`, {
      method: "POST",
      headers: { "content-type": "application/json" },
      body: JSON.stringify({ jsonrpc: "2.0", id: 1, method, params }),
    });
    const { result, error } = z.record(z.string(), z.unknown()).parse(await response.json());
    if (error !== undefined) throw new Error(`${method} failed: ${JSON.stringify(error)}`);
    return result;
  };
  const imported = z.object({ account: z.object({ id: z.string(), next_block_index: z.coerce.number() }) });
  const status = imported.extend({
    balance_per_token: z.record(z.string(), z.object({ unverified: z.coerce.bigint() })),
  });
  return measureProgram(command, async (timed, poll) => {
    // The request fails until the service listens.
    await poll(() => call("version").then(Boolean, () => false));
    const { account } = imported.parse(
      await call("import_view_only_account", {
        view_private_key: bytesToHex(viewPrivateKey.toBytes()),
        spend_public_key: bytesToHex(Point.multiplyBase(spendPrivateKey).encode()),
        first_block_index: "0",
      }),
    );
    const readStatus = async () => status.parse(await call("get_account_status", { account_id: account.id }));
    await poll(async () => (await timed(readStatus)).account.next_block_index >= chain.end);
    const { balance_per_token: balances } = await readStatus();
    requireEqual("the unverified balance", balances[0]?.unverified, computeBalance(chain, payee));
  });
}

/** Runs a program with the flags of the reference's `ledger-from-archive`. */
export function importLedger({ chain, servers, ledger }: Setting, program: string): Promise<Usage> {
  const words = ["--ledger-db", ledger, "--tx-source-url", servers.archive, "--num-blocks", `${chain.end}`];
  return measureProgram([program, ...words]);
}

/**
 * Runs the wallet service, or a program with the flags of the reference's `mobilecoind`. It adds accounts through
 * mobilecoind's API, and waits until each has scanned the whole chain.
 */
export async function syncAccounts(setting: Setting, count: number, program?: string): Promise<Usage> {
  const { chain, servers, ledger, directory } = setting;
  const uri = `insecure-mobilecoind://127.0.0.1:${(await freePorts(1))[0]}/`;
  const command = [
    ...(program === undefined
      ? [...MOBILECOIN, "mobilecoind", "--no-api-key", "--network", writeNetwork(setting)]
      : [program]),
    ...["--chain-id", CHAIN_ID, "--ledger-db", ledger, "--mobilecoind-db", join(directory, "accounts")],
    ...["--listen-uri", uri, "--poll-interval", "1", ...listNetworkFlags(servers)],
  ];
  using transport = grpcTransport(new ServiceUri("mobilecoind", uri));
  const api = createClient(MobilecoindAPI, transport);
  return await measureProgram(command, async (timed, poll) => {
    await poll(() => api.getVersion({}).then(Boolean, rethrowUnlessStarting));
    const monitors = await Array.fromAsync(
      ACCOUNTS.slice(0, count),
      ({ viewPrivateKey, spendPrivateKey }) => {
        const accountKey = {
          viewPrivateKey: { data: viewPrivateKey.toBytes() },
          spendPrivateKey: { data: spendPrivateKey.toBytes() },
        };
        return api.addMonitor({ accountKey, numSubaddresses: 2n });
      },
    );
    for (const [i, { monitorId }] of monitors.entries()) {
      await poll(async () => {
        const { status } = await timed(() => api.getMonitorStatus({ monitorId }));
        return (status?.nextBlock ?? 0n) >= chain.end;
      });
      const { balance } = await api.getBalance({ monitorId });
      requireEqual(`the balance of account ${i}`, balance, computeBalance(chain, i));
    }
  });
}

/** Runs a validator that has only the origin block, until it has caught up with a peer that has the complete ledger. */
export async function joinNetwork({ chain, servers, ledger, directory }: Setting): Promise<Usage> {
  const devnet = await Devnet.start(directory, { topology: "dense2", anyPorts: true });
  const { plan } = devnet;
  await devnet.close();
  const [established, joining] = [plan.nodes[0]!, plan.nodes[1]!];
  const network = parse(readFileSync(networkFile(joining), "utf8"));
  writeFileSync(networkFile(joining), stringify({ ...network, tx_source_urls: [servers.archive] }));
  const newLedger = join(directory, "new-ledger");
  {
    await using source = LedgerStore.open(ledger, { readOnly: true });
    await using origin = LedgerStore.open(newLedger, { create: true });
    origin.appendBlock(source.blockData(0n));
  }
  await using peer = startMobilecoin(validatorCommand(plan, established, ledger));
  await peer.says(/consensus node started/);
  using transport = grpcTransport(
    new ServiceUri("consensusClient", `insecure-mc://127.0.0.1:${joining.clientPort}/`),
  );
  const api = createClient(BlockchainAPI, transport);
  return await measureProgram(
    [...MOBILECOIN, ...validatorCommand(plan, joining, newLedger)],
    async (timed, poll) => {
      await poll(() => api.getLastBlockInfo({}).then(Boolean, rethrowUnlessStarting));
      await poll(async () => (await timed(() => api.getLastBlockInfo({}))).index === BigInt(chain.end - 1));
    },
  );
}

/** Runs `watcher sync` on the archive. */
export async function watchArchive({ chain, servers, directory }: Setting): Promise<Usage> {
  const [sources, database] = [join(directory, "sources.toml"), join(directory, "watcher")];
  writeFileSync(sources, `[[sources]]\ntx_source_url = "${servers.archive}"\n`);
  const words = ["watcher", "sync", "--sources-path", sources, "--watcher-db", database];
  const usage = await measureProgram([...MOBILECOIN, ...words]);
  await using db = new WatcherDb(database);
  requireEqual("the watcher's last block", db.lastSynced(servers.archive), BigInt(chain.end - 1));
  return usage;
}

/** Runs the explorer on a complete ledger, until it has indexed all blocks. */
export async function indexLedger({ chain, ledger, directory }: Setting): Promise<Usage> {
  const [port] = await freePorts(1);
  const words = ["explorer", "--ledger-db", ledger, "--index-db", directory, "--listen-port", `${port}`];
  const readStatus = async () => (await fetch(`http://127.0.0.1:${port}/api/v1/status`)).json();
  const status = z.object({ blockCount: z.coerce.number() });
  return measureProgram([...MOBILECOIN, ...words], async (timed, poll) => {
    // The request fails until the explorer listens.
    await poll(() => readStatus().then(Boolean, () => false));
    await poll(async () => status.parse(await timed(readStatus)).blockCount === chain.end);
  });
}

/** Runs `fog init` for a chain's servers. Returns the host's directory, and the details that a client needs to connect. */
export async function initFogHost(setting: NetworkSetting, databaseUrl: string, commit?: OtherCommit) {
  const { servers, directory } = setting;
  const site = join(directory, "fog");
  const authority = join(directory, "attestation");
  const { root } = await loadOrCreateDevelopmentAuthority(authority);
  const network = writeNetwork(setting, { archives: servers.archives, developmentRoot: root.der });
  const [port, admin, peer] = await freePorts(3);
  const responderId = `127.0.0.1:${port}`;
  await measureProgram([
    ...findProgram(commit),
    ...["fog", "init", "--dir", site, "--network", network, "--development-root", authority],
    ...["--url", `insecure-fog://${responderId}`, "--admin", `127.0.0.1:${admin}`],
    ...["--database", databaseUrl, "--peer-address", `127.0.0.1:${peer}`],
  ]);
  return { site, responderId, root, chainId: CHAIN_ID };
}

/** Returns the plan that `fog run` has printed at its start. @throws Error if the output has no plan */
export function parseFogPlan(output: string): { capacity: number; plannedBytes: number } {
  const [, capacity, gigabytes] = /room for ([\d,]+), and needs up to ([\d.]+) GB/.exec(output) ?? [];
  if (capacity === undefined)
    throw new Error(`expected fog run to print its planned memory, got:\n${output}`);
  return { capacity: Number(capacity.replaceAll(",", "")), plannedBytes: Number(gigabytes) * 1e9 };
}

/** Runs a new Fog host on PostgreSQL, until it is ready and has stopped downloading. */
export async function startFogHost(setting: Setting, commit?: OtherCommit): Promise<Usage> {
  const { chain, servers } = setting;
  using postgres = temporaryPostgres();
  const { site } = await initFogHost(setting, postgres.url, commit);

  let output = "";
  const command = [...findProgram(commit), "fog", "run", "--dir", site];
  const usage = await measureProgram(command, async (_, poll, stdout) => {
    stdout.on("data", (text: string) => {
      output += text;
    });
    await poll(async () => output.includes("Fog is ready"));
    await poll(async () => {
      const before = servers.sentBytes();
      await setTimeout(QUIET_MS);
      return servers.sentBytes() === before;
    });
  });

  await requireCompleteLedger(join(site, "data/ledger"), chain);
  const { plannedBytes } = parseFogPlan(output);
  return { ...usage, seconds: usage.seconds - QUIET_MS / 1_000, plannedBytes };
}

function writeNetwork({ servers, directory }: NetworkSetting, overrides: Partial<Network> = {}): string {
  const path = join(directory, "network.json");
  // The benchmark makes no attested calls, so any identity will do.
  const enclaves = [
    {
      kind: "mrEnclave" as const,
      mrEnclave: new Uint8Array(32),
      configAdvisories: [],
      hardeningAdvisories: [],
    },
  ];
  const network = formatNetwork({
    name: "First sync",
    chainId: CHAIN_ID,
    asOf: new Date().toISOString().slice(0, 10),
    consensus: servers.peers,
    quorum: { threshold: QUORUM_SIZE, nodes: servers.peers },
    archives: [servers.archive],
    // A scan never contacts Fog, so a node's address will do.
    fogView: [servers.peers[0]!.replace("-mc:", "-fog-view:")],
    fogLedger: [servers.peers[0]!.replace("-mc:", "-fog-ledger:")],
    tokens: [],
    trust: { consensus: enclaves, fogIngest: enclaves, fogView: enclaves, fogLedger: enclaves },
    ...overrides,
  });
  writeFileSync(path, network);
  return path;
}

function rethrowUnlessStarting(error: unknown): false {
  if (ConnectError.from(error).code !== Code.Unavailable) throw error;
  return false;
}

/** Throws unless a ledger is as long as the chain. */
export async function requireCompleteLedger(ledger: string, chain: Chain): Promise<void> {
  await using store = LedgerStore.open(ledger, { readOnly: true });
  requireEqual("the block count", store.blockCount(), BigInt(chain.end));
}

function requireEqual(name: string, actual: bigint | undefined, expected: bigint): void {
  if (actual !== expected) throw new Error(`expected ${name} to be ${expected}, got ${actual}`);
}
