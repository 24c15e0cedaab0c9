import { simulatedMeasurement } from "@mobilecoin-ts/attestation";
import { loadOrCreateDevelopmentAuthority, saveDevelopmentAuthority } from "@mobilecoin-ts/attestation/files";
import { consensusEnclave, consensusEnclaveBundle } from "@mobilecoin-ts/consensus/enclave";
import type { LedgerStore } from "@mobilecoin-ts/ledger-store";
import { TaskQueue } from "@mobilecoin-ts/runtime";
import type { FogAccess } from "@mobilecoin-ts/sdk";
import { isPortTaken } from "@mobilecoin-ts/service/ports";
import { blockVersion } from "@mobilecoin-ts/transaction";
import { NetworkAccess } from "./client/network-access.ts";
import { ControlServer } from "./control/control-server.ts";
import {
  DEFAULT_SNAPSHOT_NAME,
  MAX_MINED_BLOCKS,
  type MineOptions,
  type NetworkCommand,
  type NetworkRules,
} from "./control/network-command.ts";
import { noFog, runCommand } from "./control/run-command.ts";
import { authorityFolder, claimDirectory, usingFolder } from "./data-directory.ts";
import type { DevnetOptions } from "./devnet-options.ts";
import { DevnetError } from "./error.ts";
import type { DevnetFog } from "./fog/devnet-fog.ts";
import { fogAccessOf, fogUrisOf, openFog, readFogTrust } from "./fog/fog-access.ts";
import { portOf, settledUrls } from "./fog/service-urls.ts";
import { openDatabase } from "./fog/start-fog.ts";
import type { Faucet } from "./gateway/faucet.ts";
import { syncLedgers, writeOriginBlocks } from "./ledger/devnet-ledger.ts";
import { prepareMining } from "./ledger/mine-blocks.ts";
import { runMiner } from "./ledger/run-miner.ts";
import type { DevnetNodeStatus } from "./nodes/devnet-node-status.ts";
import type { NodeFaults } from "./nodes/node-faults.ts";
import { type NodeStatus, stoppedStatus } from "./nodes/node-host.ts";
import { RunningNodes } from "./nodes/running-nodes.ts";
import { type Standing, standingsOf } from "./nodes/standing.ts";
import { startNodes } from "./nodes/start-nodes.ts";
import { findBasePort, moveToBasePort } from "./plan/base-port.ts";
import { choosePlan } from "./plan/choose-plan.ts";
import { DEVNET_CHAIN_ID, hasNetworkPlan, readNetworkPlan } from "./plan/network-file.ts";
import { peerResponderId, settleNetworkPlan, withServices } from "./plan/network-plan.ts";
import type { NetworkPlan, NodePlan } from "./plan/plan-types.ts";
import { readTokens, writeMinimumFee } from "./plan/tokens-file.ts";
import { writeTrustedEnclave } from "./plan/trusted-enclave.ts";
import { type Services, startServices } from "./start-services.ts";
import { createStartRaceError, removeNodeFile, requireFree, takeNodeFile } from "./state/node-file.ts";
import {
  beginRevert,
  findSnapshot,
  finishRevert,
  parseSnapshotName,
  restoreSnapshot,
  saveSnapshot,
} from "./state/snapshots.ts";

const START_ATTEMPTS = 3;

/**
 * A local network. It consists of validators, each with a simulated enclave and its own ledger, and a control server
 * that other local processes can call.
 */
export class Devnet implements AsyncDisposable {
  readonly ledger: NetworkAccess;
  /** The running services. They are replaced by every snapshot and revert. */
  #services: Services | undefined;
  readonly #options: DevnetOptions;
  readonly #hasFog: boolean;
  /** Runs the operations that stop nodes, one at a time. */
  readonly #maintenance = new TaskQueue();
  readonly #closing = new AbortController();
  readonly #nodes: RunningNodes;
  /**
   * The resources to dispose of: the nodes, the directory lock and the control server. The server closes last, because
   * other processes treat the directory as locked for as long as the server responds.
   */
  readonly #parts: AsyncDisposableStack;
  #plan: NetworkPlan;
  #nodeFaults: NodeFaults = {};
  /** The names of the nodes that are partitioned from the others. */
  #cutOff: ReadonlySet<string> = new Set();

  private constructor(
    { plan, ledger }: Pick<Devnet, "plan" | "ledger">,
    services: Services | undefined,
    options: DevnetOptions,
    nodes: RunningNodes,
    parts: AsyncDisposableStack,
  ) {
    this.#plan = plan;
    this.ledger = ledger;
    this.#services = services;
    this.#hasFog = services !== undefined;
    this.#options = options;
    this.#nodes = nodes;
    this.#parts = parts;
    parts.defer(() => {
      this.#closing.abort(new DevnetError("NotRunning", "the network is stopping"));
      return this.#maintenance.run(() => this.#stopServices());
    });
  }

  /**
   * Starts the network in a data directory, creating it with funded accounts on first use. If startup fails, nothing is
   * left running and the directory is unlocked.
   *
   * @throws DevnetError `ForeignFolder` if the directory contains unrelated files, `FolderUnusable` if it is
   * inaccessible, `LedgerInUse` if another process is running the network, `NodeFailed` if a node does not start, or
   * `UnknownTopology`, `TopologyDiffers`, `BlockVersionLowered`, `InvalidBasePort` or `PortTaken`.
   */
  static start(dataDir: string, options: DevnetOptions = {}): Promise<Devnet> {
    return usingFolder(dataDir, async () => {
      for (let attempt = 1; ; attempt++) {
        try {
          return await Devnet.#start(dataDir, options);
        } catch (error) {
          // Networks that start at the same time can choose the same port. In that case, the next attempt uses a free
          // port.
          const isRace = isPortTaken(error) && !(error instanceof DevnetError && error.code === "PortTaken");
          if (!isRace || attempt === START_ATTEMPTS) throw error;
        }
      }
    });
  }

  static async #start(dataDir: string, options: DevnetOptions): Promise<Devnet> {
    claimDirectory(dataDir);
    await requireFree(dataDir);
    const opening: { devnet?: Devnet } = {};
    await using parts = new AsyncDisposableStack();
    const control = await ControlServer.listen({
      stop: options.onStopRequest,
      status: async () => opening.devnet?.status() ?? [],
      run: async (command, runOptions) => {
        if (opening.devnet !== undefined) return opening.devnet.run(command, runOptions);
        throw new DevnetError("NotRunning", "the network is still starting; retry in a few seconds");
      },
    });
    parts.defer(() => control.close());
    if (!takeNodeFile(dataDir, { pid: process.pid, port: control.port, token: control.token })) {
      await requireFree(dataDir);
      throw createStartRaceError(dataDir);
    }
    parts.defer(() => removeNodeFile(dataDir));
    const nodes = new RunningNodes({
      processes: options.processes === true,
      onFailure: (node, error) => options.onNodeFailure?.(node, error),
    });
    parts.defer(() => nodes.stopAll());
    options.onProgress?.("Preparing the enclaves and ledgers");
    await restoreSnapshot(dataDir);
    const { anyPorts = false, basePort } = options;
    const isNew = !hasNetworkPlan(dataDir);
    const chosen = choosePlan(dataDir, options);
    const settled =
      basePort === undefined
        ? await settleNetworkPlan(chosen, anyPorts && isNew)
        : await settleNetworkPlan(await moveToBasePort(chosen, basePort));
    readTokens(dataDir, options.onWarning);
    const { simulationRoot } = options;
    if (simulationRoot !== undefined)
      await saveDevelopmentAuthority(authorityFolder(dataDir), simulationRoot);
    else await loadOrCreateDevelopmentAuthority(authorityFolder(dataDir));
    const { sha256 } = await consensusEnclaveBundle();
    const { mrEnclave } = simulatedMeasurement(sha256, consensusEnclave.productId);
    writeTrustedEnclave(dataDir, { ...consensusEnclave, mrEnclave }, options.enclaveSigStruct);
    await writeOriginBlocks(settled);
    await syncLedgers(settled);
    const withFog = options.fog ?? settled.services !== undefined;
    options.onProgress?.("Starting the validators");
    // Opening the database takes as long as starting the nodes, so do both concurrently. The database comes first,
    // because no enclave thread may run while it suspends V8's WebAssembly optimizer.
    const database = withFog ? openDatabase(dataDir, options.databaseUrl) : undefined;
    let ownsDatabase = true;
    // `startServices` reports a failure to open the database.
    const opened = database?.catch(() => undefined);
    parts.defer(async () => {
      if (ownsDatabase) await (await opened)?.[Symbol.asyncDispose]();
    });
    let plan = await startNodes(nodes, settled);
    finishRevert(dataDir);
    const ledger = parts.use(await NetworkAccess.open(plan));
    const wanted = {
      basePort: basePort ?? findBasePort(chosen),
      anyPorts,
      walletService: options.walletService,
      webApps: options.webApps !== undefined,
    };
    let services: Services | undefined;
    if (database !== undefined) {
      options.onProgress?.("Starting Fog and the services for apps");
      const urls = await settledUrls(plan.services, wanted);
      if (plan.services !== undefined && plan.services.fogReport !== urls.fogReport) {
        options.onWarning?.(
          `${plan.services.fogReport} is in use, so the Fog report server has moved to ${urls.fogReport}; earlier Fog addresses can no longer be paid`,
        );
      }
      if (wanted.basePort !== undefined && plan.services !== undefined && plan.services.app !== urls.app)
        options.onWarning?.(`the URL for apps has moved from ${plan.services.app} to ${urls.app}`);
      plan = withServices(plan, urls);
      ownsDatabase = false;
      services = await startServices(
        plan,
        ledger,
        database,
        options,
        async () => opening.devnet?.status() ?? [],
      );
    } else if (wanted.webApps) {
      const { app } = await settledUrls(plan.services, wanted);
      const { serveNoFogPage } = await import("./gateway/no-fog-page.ts");
      // The page is only an explanation, so the network starts even if another process has just taken its port.
      parts.use(await serveNoFogPage(portOf(app)).catch(() => undefined));
    }
    opening.devnet = new Devnet({ plan, ledger }, services, options, nodes, parts.move());
    return opening.devnet;
  }

  /** The Fog services, or undefined if the network has no Fog. */
  get fog(): DevnetFog | undefined {
    return this.#services?.fog;
  }

  /** The faucet for test funds, or undefined if the network has no Fog. */
  get faucet(): Faucet | undefined {
    return this.#services?.gateway.faucet;
  }

  get plan(): NetworkPlan {
    return this.#plan;
  }

  get dataDir(): string {
    return this.plan.dataDir;
  }

  /** The ledger of the node that has the most blocks. Use it only for reading. */
  get store(): LedgerStore {
    return this.ledger.store;
  }

  /**
   * Returns the status of each node, in plan order. An unresponsive node is reported as running, with no other details.
   */
  async status(): Promise<DevnetNodeStatus[]> {
    const { nodes } = this.plan;
    const states = standingsOf(
      nodes.map(({ planned }) => planned),
      (name) => this.#nodes.get(name) !== undefined,
      (name) => this.#cutOff.has(name),
    );
    return Promise.all(
      nodes.map(async ({ name }, i) => ({ ...(await this.#statusOf(name)), ...(states[i] as Standing) })),
    );
  }

  async #statusOf(name: string): Promise<NodeStatus> {
    const node = this.#nodes.get(name);
    if (node === undefined) return stoppedStatus(name);
    try {
      return await node.status();
    } catch (error) {
      if (!(error instanceof DevnetError)) throw error;
      return { ...stoppedStatus(name), running: this.#nodes.get(name) !== undefined };
    }
  }

  /**
   * Runs a command on the network. Returns the index of the resulting block, if there is one.
   *
   * @throws DevnetError `NoNode`, `NodeFailed` or `NoFog`, or any error from `Faucet.pay`.
   */
  async run(command: NetworkCommand, options: MineOptions = {}): Promise<bigint | undefined> {
    // A command that arrives while the network is paused waits until it has resumed.
    await this.#maintenance.run(async () => {});
    return runCommand(this, command, options);
  }

  /**
   * Appends blocks that contain no payments, and returns the index of the last one once wallets can see it. The nodes
   * restart, so they forget any transactions that are not in a block yet.
   *
   * @throws DevnetError `InvalidBlockCount` or `NodeFailed`, or the signal's abort reason.
   */
  async mine(count: number, options: MineOptions = {}): Promise<bigint> {
    if (!Number.isInteger(count) || count < 1 || count > MAX_MINED_BLOCKS) {
      const message = `cannot mine ${count} blocks: expected a whole number from 1 to ${MAX_MINED_BLOCKS}`;
      throw new DevnetError("InvalidBlockCount", message);
    }
    const { onProgress } = options;
    const signal = AbortSignal.any([this.#closing.signal, ...(options.signal ? [options.signal] : [])]);
    return this.#maintenance.run(async () => {
      signal.throwIfAborted();
      const prepared = await prepareMining(this.plan, this.ledger, signal);
      const running = this.plan.nodes.filter(({ name }) => this.#nodes.get(name) !== undefined);
      await this.#nodes.stopAll();
      try {
        await runMiner(this.dataDir, count - prepared, {
          signal,
          onProgress: ({ stage, done }) => onProgress?.({ stage, done: done + prepared }),
        });
      } finally {
        if (!this.#closing.signal.aborted) await Promise.all(running.map(({ name }) => this.startNode(name)));
      }
      const total = this.store.blockCount();
      await this.#services?.gateway.seen.until(total - 1n, {
        signal,
        onSeen: (seen) =>
          onProgress?.({ stage: "fog", done: Math.max(0, count - Math.max(0, Number(total - seen))) }),
      });
      return total - 1n;
    });
  }

  /**
   * Saves the state of the ledgers, Fog, the explorer and the wallet service, replacing any snapshot with that name.
   * Returns the index of the latest block. The whole network restarts, which clears all faults.
   *
   * @throws DevnetError `InvalidSnapshotName`, `SnapshotUnsupported`, `FolderUnusable` or `NodeFailed`.
   */
  async snapshot(name = DEFAULT_SNAPSHOT_NAME): Promise<bigint> {
    const parsed = parseSnapshotName(name);
    return this.#maintenance.run(() => this.#whileStopped(() => saveSnapshot(this.plan, parsed)));
  }

  /**
   * Restores a snapshot, which remains available. Returns the index of the latest block. The whole network restarts,
   * which clears all faults.
   *
   * @throws DevnetError `NoSnapshot`, or the same errors as `snapshot`.
   */
  revert(name = DEFAULT_SNAPSHOT_NAME): Promise<bigint> {
    return this.#maintenance.run(async () => {
      const snapshot = findSnapshot(this.dataDir, name);
      return this.#whileStopped(async () => beginRevert(this.dataDir, snapshot));
    });
  }

  /** Stops the nodes and services, runs `change`, and restarts them on the same ports even if `change` fails. */
  #whileStopped(change: () => Promise<void>): Promise<bigint> {
    this.#closing.signal.throwIfAborted();
    if (this.#hasFog && this.#options.databaseUrl !== undefined) {
      throw new DevnetError(
        "SnapshotUnsupported",
        "snapshots cannot include a Fog database on a PostgreSQL server; run a network without --database",
      );
    }
    return usingFolder(this.dataDir, async () => {
      try {
        await this.#stopServices();
        await this.#nodes.stopAll();
        // Nodes cannot restart if only one of them has the latest block. See `syncLedgers`.
        const blockCount = this.store.blockCount();
        if (this.ledger.stores.some((store) => store.blockCount() < blockCount))
          await runMiner(this.dataDir, 0);
        await change();
      } finally {
        await this.#restart();
      }
      return this.store.blockCount() - 1n;
    });
  }

  async #restart(): Promise<void> {
    const { dataDir } = this;
    await restoreSnapshot(dataDir);
    this.#plan = readNetworkPlan(dataDir);
    this.#nodeFaults = {};
    this.#cutOff = new Set();
    await this.#nodes.startAll(this.plan);
    finishRevert(dataDir);
    await this.ledger.followRevert();
    if (!this.#hasFog || this.#closing.signal.aborted) return;
    const database = openDatabase(dataDir, undefined);
    this.#services = await startServices(this.plan, this.ledger, database, this.#options, () =>
      this.status(),
    );
    await this.#services.gateway.seen.until(this.store.blockCount() - 1n, { signal: this.#closing.signal });
  }

  async #stopServices(): Promise<void> {
    const services = this.#services;
    this.#services = undefined;
    await services?.[Symbol.asyncDispose]();
  }

  /** Stops a node gracefully. */
  async stopNode(name: string): Promise<void> {
    await this.#terminateNode(name, "stop");
  }

  /** Kills a node without a graceful shutdown. */
  async killNode(name: string): Promise<void> {
    await this.#terminateNode(name, "kill");
  }

  async #terminateNode(name: string, mode: "stop" | "kill"): Promise<void> {
    this.#planOf(name);
    if (this.#nodes.get(name) === undefined) {
      const advice = `start it with: mobilecoin devnet start-node ${name}`;
      throw new DevnetError("NoNode", `${name} is not running; ${advice}`);
    }
    await this.#nodes.end(name, mode);
  }

  async startNode(name: string): Promise<void> {
    await this.#nodes.start(this.plan, this.#planOf(name));
    await Promise.all([this.#applyCutOff(), this.#nodes.get(name)?.fail(this.#nodeFaults)]);
  }

  /** Disconnects the named nodes from all others. They stay connected to each other. */
  async partition(names: readonly string[]): Promise<void> {
    for (const name of names) this.#planOf(name);
    this.#cutOff = new Set(names);
    await this.#applyCutOff();
  }

  /** Injects faults into all nodes, including nodes that start later. The faults stay active until `heal` is called. */
  failNodes(faults: NodeFaults): Promise<void> {
    return this.#putNodeFaults({ ...this.#nodeFaults, ...faults });
  }

  async #putNodeFaults(faults: NodeFaults): Promise<void> {
    this.#nodeFaults = faults;
    await Promise.all(this.plan.nodes.map(({ name }) => this.#nodes.get(name)?.fail(faults)));
  }

  /**
   * Restarts the running nodes together under new rules, as operators do in a coordinated upgrade.
   *
   * @throws DevnetError `BlockVersionLowered`, or `OpenSlot` if a kill has left votes for an unfinished block.
   */
  async changeRules({ blockVersion: version, minimumFee }: NetworkRules): Promise<void> {
    const statuses = await this.status();
    // Stopping finishes a slot that has pending values. Under new rules, the nodes could not honor any other votes.
    const hasVotes = statuses.some(({ phase }) => phase === "nominatePrepare" || phase === "prepare");
    if (hasVotes && statuses.every(({ pendingValues }) => !pendingValues)) {
      throw new DevnetError(
        "OpenSlot",
        "cannot change the rules while the nodes have votes for an unfinished block; send a payment first",
      );
    }
    const running = this.plan.nodes.filter(({ name }) => this.#nodes.get(name) !== undefined);
    const { dataDir } = this;
    this.#plan = choosePlan(dataDir, version === undefined ? {} : { blockVersion: blockVersion(version) });
    await Promise.all(running.map(({ name }) => this.#nodes.end(name, "stop")));
    if (minimumFee !== undefined) writeMinimumFee(dataDir, minimumFee);
    await Promise.all(running.map(({ name }) => this.startNode(name)));
  }

  /** Reconnects all nodes and clears every node and Fog fault. */
  async heal(): Promise<void> {
    await Promise.all([this.partition([]), this.#putNodeFaults({}), this.fog?.heal()]);
  }

  /**
   * Connects to the network through Fog, as a mobile wallet does.
   *
   * @throws DevnetError `NoFog`.
   */
  async connectFog(): Promise<FogAccess & AsyncDisposable> {
    const { dataDir, services } = this.plan;
    if (services === undefined) throw noFog();
    const connection = openFog(
      fogUrisOf(services),
      await readFogTrust(dataDir),
      DEVNET_CHAIN_ID,
      this.fog?.credentials,
    );
    const access = fogAccessOf(connection, this.ledger);
    return Object.assign(access, { [Symbol.asyncDispose]: () => connection[Symbol.asyncDispose]() });
  }

  async #applyCutOff(): Promise<void> {
    await Promise.all(
      this.plan.nodes.map(async (node) => {
        const side = this.#cutOff.has(node.name);
        const beyond = this.plan.nodes.filter((other) => this.#cutOff.has(other.name) !== side);
        await this.#nodes.get(node.name)?.cutOff(beyond.map(peerResponderId));
      }),
    );
  }

  #planOf(name: string): NodePlan {
    const node = this.plan.nodes.find((planned) => planned.name === name);
    if (node !== undefined) return node;
    const names = this.plan.nodes.map((planned) => planned.name).join(", ");
    throw new DevnetError("NoNode", `unknown node ${name}; expected one of: ${names}`);
  }

  /** Stops all nodes and unlocks the data directory. */
  async close(): Promise<void> {
    await this.#parts.disposeAsync();
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.close();
  }
}
