import { type DevelopmentAuthority, simulatedMeasurement } from "@mobilecoin-ts/attestation";
import { loadOrCreateDevelopmentAuthority, saveDevelopmentAuthority } from "@mobilecoin-ts/attestation/files";
import { consensusEnclave, consensusEnclaveBundle } from "@mobilecoin-ts/consensus/enclave";
import type { LedgerStore } from "@mobilecoin-ts/ledger-store";
import type { FogAccess } from "@mobilecoin-ts/sdk";
import { type BlockVersion, blockVersion } from "@mobilecoin-ts/transaction";
import { choosePlan } from "./choose-plan.ts";
import { ControlServer } from "./control-server.ts";
import { authorityFolder, takeFolder, usingFolder } from "./data-folder.ts";
import { levelLedgers, writeOriginBlocks } from "./devnet-ledger.ts";
import { DevnetError } from "./error.ts";
import type { DevnetFog } from "./fog/devnet-fog.ts";
import { fogAccessOf, fogUrisOf, openFog, readFogTrust } from "./fog/fog-access.ts";
import { settledUrls } from "./fog/service-urls.ts";
import { openDatabase, startFog } from "./fog/start-fog.ts";
import type { Faucet } from "./gateway/faucet.ts";
import { openDoor } from "./gateway/start-gateway.ts";
import { NetworkAccess } from "./network-access.ts";
import type { NetworkCommand, NetworkRules } from "./network-command.ts";
import { DEVNET_CHAIN_ID, hasNetworkPlan } from "./network-file.ts";
import {
  type NetworkPlan,
  type NodePlan,
  peerResponderId,
  settleNetworkPlan,
  withServices,
} from "./network-plan.ts";
import type { NodeFaults } from "./node-faults.ts";
import { removeNodeFile, requireFree, takeNodeFile } from "./node-file.ts";
import { type NodeStatus, stoppedStatus } from "./node-host.ts";
import { isPortTaken } from "./ports.ts";
import { noFog, runCommand } from "./run-command.ts";
import { RunningNodes } from "./running-nodes.ts";
import { type Standing, standingsOf } from "./standing.ts";
import { startNodes } from "./start-nodes.ts";
import { readTokens, writeMinimumFee } from "./tokens-file.ts";
import { writeTrustedEnclave } from "./trusted-enclave.ts";
import { openWalletService } from "./wallet-service.ts";

const START_ATTEMPTS = 3;

export interface DevnetOptions {
  /** Of a network that is made now; one that exists keeps its own. */
  readonly topology?: string;
  /** Version of its blocks from now on; a network that exists goes on with its own unless told a higher one. */
  readonly blockVersion?: BlockVersion;
  /** Under whose root its enclaves make their evidence from now on; one of the folder's own unless told otherwise. */
  readonly simulationRoot?: DevelopmentAuthority;
  /**
   * SIGSTRUCT (`.css`) of the enclave that its own say they are from now on, for programs of the reference that are built
   * already and trust that one; what they are measured as unless told otherwise.
   */
  readonly enclaveSigStruct?: Uint8Array;
  /** Whether each node has a process of its own; by default all run in this one, each enclave in a thread. */
  readonly processes?: boolean;
  /**
   * Whether Fog runs too: report server, ingest, view and ledger services in this process, and accounts with Fog that have
   * money. As the folder's network had it unless given.
   */
  readonly fog?: boolean;
  /**
   * Whether a network with Fog runs a wallet service too, with the money of an account. As the folder's network had it unless given.
   */
  readonly walletService?: boolean;
  /**
   * Folder of the web apps, `wallet` and `explorer`, as `npm run apps` builds them, which a network with Fog serves; none unless given.
   */
  readonly webApps?: string;
  /** PostgreSQL server for Fog's recovery database (`postgres://…`); it is kept in the data folder unless given. */
  readonly databaseUrl?: string;
  /** Whether a new network takes any free ports, and not the usual ones, so that many can start at the same time. */
  readonly anyPorts?: boolean;
  /** Told of what in the folder's files is probably not as it was meant, and of a Fog that is not ready at the start. */
  readonly onWarning?: (warning: string) => void;
  /** Told when a node or a service of Fog ends by itself. */
  readonly onNodeFailure?: (node: string, error: unknown) => void;
}

/** How a node is, and where it stands in its network. */
export type DevnetNodeStatus = NodeStatus & Standing;

/** A local network: validators with simulated enclaves, a ledger each, and a door for other processes of this machine. */
export class Devnet implements AsyncDisposable {
  readonly ledger: NetworkAccess;
  /** Undefined where it has none. */
  readonly fog: DevnetFog | undefined;
  /** Gives money away; undefined where the network has no Fog. */
  readonly faucet: Faucet | undefined;
  readonly #nodes: RunningNodes;
  /** Nodes, hold on the folder, door; the door closes last: as long as it answers, nobody else takes the folder. */
  readonly #parts: AsyncDisposableStack;
  #plan: NetworkPlan;
  #nodeFaults: NodeFaults = {};
  /** Names of the nodes that are cut off from the others. */
  #cutOff: ReadonlySet<string> = new Set();

  private constructor(
    { plan, ledger, fog, faucet }: Pick<Devnet, "plan" | "ledger" | "fog" | "faucet">,
    nodes: RunningNodes,
    parts: AsyncDisposableStack,
  ) {
    this.#plan = plan;
    this.ledger = ledger;
    this.fog = fog;
    this.faucet = faucet;
    this.#nodes = nodes;
    this.#parts = parts;
  }

  /**
   * Starts the network of a data folder, making it with funded accounts the first time.
   *
   * @throws DevnetError `ForeignFolder` for a folder with other people's files, `FolderUnusable` with the reason, `LedgerInUse`
   * while another process runs it, `UnknownTopology`, `TopologyDiffers`, `BlockVersionLowered`, `PortTaken`; `NodeFailed`
   * with the reason of a node that does not start. Nothing runs then, and the folder is free.
   */
  static start(dataDir: string, options: DevnetOptions = {}): Promise<Devnet> {
    return usingFolder(dataDir, async () => {
      for (let attempt = 1; ; attempt++) {
        try {
          return await Devnet.#start(dataDir, options);
        } catch (error) {
          // Networks that start at the same time can choose the same port. The next attempt moves to a free one.
          const isRace = isPortTaken(error) && !(error instanceof DevnetError && error.code === "PortTaken");
          if (!isRace || attempt === START_ATTEMPTS) throw error;
        }
      }
    });
  }

  static async #start(dataDir: string, options: DevnetOptions): Promise<Devnet> {
    takeFolder(dataDir);
    await requireFree(dataDir);
    const opening: { devnet?: Devnet } = {};
    await using parts = new AsyncDisposableStack();
    const control = await ControlServer.listen({
      status: async () => opening.devnet?.status() ?? [],
      run: async (command) => opening.devnet?.run(command),
    });
    parts.defer(() => control.close());
    if (!takeNodeFile(dataDir, { pid: process.pid, port: control.port, token: control.token })) {
      await requireFree(dataDir);
      throw new DevnetError("LedgerInUse", `another network has just been started on ${dataDir}`);
    }
    parts.defer(() => removeNodeFile(dataDir));
    const nodes = new RunningNodes({
      processes: options.processes === true,
      onFailure: (node, error) => options.onNodeFailure?.(node, error),
    });
    parts.defer(() => nodes.stopAll());
    const { anyPorts = false } = options;
    const isNew = !hasNetworkPlan(dataDir);
    const settled = await settleNetworkPlan(choosePlan(dataDir, options), anyPorts && isNew);
    readTokens(dataDir, options.onWarning);
    const { simulationRoot } = options;
    if (simulationRoot !== undefined)
      await saveDevelopmentAuthority(authorityFolder(dataDir), simulationRoot);
    else await loadOrCreateDevelopmentAuthority(authorityFolder(dataDir));
    const { sha256 } = await consensusEnclaveBundle();
    const { mrEnclave } = simulatedMeasurement(sha256, consensusEnclave.productId);
    writeTrustedEnclave(dataDir, { ...consensusEnclave, mrEnclave }, options.enclaveSigStruct);
    await writeOriginBlocks(settled);
    await levelLedgers(settled);
    const withFog = options.fog ?? settled.services !== undefined;
    // It takes as long to open as the nodes to start.
    const database = withFog ? openDatabase(dataDir, options.databaseUrl) : undefined;
    parts.defer(async () => (await database?.catch(() => undefined))?.[Symbol.asyncDispose]());
    let plan = await startNodes(nodes, settled);
    const ledger = parts.use(await NetworkAccess.open(plan));
    let fog: DevnetFog | undefined;
    let faucet: Faucet | undefined;
    if (database !== undefined) {
      const { walletService: wanted, webApps } = options;
      const services = { anyPorts, walletService: wanted, webApps: webApps !== undefined };
      plan = withServices(plan, await settledUrls(plan.services, services));
      const walletService = openWalletService(plan, ledger);
      const opened = walletService.catch(() => undefined);
      parts.defer(async () => (await opened)?.close());
      fog = parts.use(await startFog(plan, ledger, await database, options));
      await walletService;
      faucet = parts.use(
        await openDoor(plan, fog, {
          webApps,
          status: async () => opening.devnet?.status() ?? [],
          onWarning: options.onWarning,
        }),
      ).faucet;
    }
    opening.devnet = new Devnet({ plan, ledger, fog, faucet }, nodes, parts.move());
    return opening.devnet;
  }

  get plan(): NetworkPlan {
    return this.#plan;
  }

  get dataDir(): string {
    return this.plan.dataDir;
  }

  /** The ledger of the node that has the most blocks, for reading. */
  get store(): LedgerStore {
    return this.ledger.store;
  }

  /** How each node is, in the order of the plan. One that runs and does not answer tells nothing else. */
  async status(): Promise<DevnetNodeStatus[]> {
    const { nodes } = this.plan;
    const standings = standingsOf(
      nodes.map(({ planned }) => planned),
      (name) => this.#nodes.get(name) !== undefined,
      (name) => this.#cutOff.has(name),
    );
    return Promise.all(
      nodes.map(async ({ name }, i) => ({ ...(await this.#statusOf(name)), ...(standings[i] as Standing) })),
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
   * Does something to the network; gives the index of the block that came of it, where one did.
   *
   * @throws DevnetError `NoNode`, `NodeFailed`, `NoFog`; as `Faucet.pay`
   */
  run(command: NetworkCommand): Promise<bigint | undefined> {
    return runCommand(this, command);
  }

  /** Stops a node in good order. */
  async stopNode(name: string): Promise<void> {
    await this.#end(name, "stop");
  }

  /** Ends a node without warning. */
  async killNode(name: string): Promise<void> {
    await this.#end(name, "kill");
  }

  async #end(name: string, how: "stop" | "kill"): Promise<void> {
    this.#planOf(name);
    if (this.#nodes.get(name) === undefined) {
      const advice = `start it with: mobilecoin devnet start-node ${name}`;
      throw new DevnetError("NoNode", `${name} is not running; ${advice}`);
    }
    await this.#nodes.end(name, how);
  }

  async startNode(name: string): Promise<void> {
    await this.#nodes.start(this.plan, this.#planOf(name));
    await Promise.all([this.#applyCutOff(), this.#nodes.get(name)?.fail(this.#nodeFaults)]);
  }

  /** Cuts nodes off from all others; among themselves they stay connected. */
  async partition(names: readonly string[]): Promise<void> {
    for (const name of names) this.#planOf(name);
    this.#cutOff = new Set(names);
    await this.#applyCutOff();
  }

  /** Has all nodes answer with these faults as well until `heal`, those that start later too. */
  failNodes(faults: NodeFaults): Promise<void> {
    return this.#putNodeFaults({ ...this.#nodeFaults, ...faults });
  }

  async #putNodeFaults(faults: NodeFaults): Promise<void> {
    this.#nodeFaults = faults;
    await Promise.all(this.plan.nodes.map(({ name }) => this.#nodes.get(name)?.fail(faults)));
  }

  /** Restarts the nodes that run under other rules, as operators do all together. @throws DevnetError `BlockVersionLowered` */
  async changeRules({ blockVersion: version, minimumFee }: NetworkRules): Promise<void> {
    const running = this.plan.nodes.filter(({ name }) => this.#nodes.get(name) !== undefined);
    const { dataDir } = this;
    this.#plan = choosePlan(dataDir, version === undefined ? {} : { blockVersion: blockVersion(version) });
    await Promise.all(running.map(({ name }) => this.#nodes.end(name, "stop")));
    if (minimumFee !== undefined) writeMinimumFee(dataDir, minimumFee);
    await Promise.all(running.map(({ name }) => this.startNode(name)));
  }

  /** Connects all nodes again, and mends what was broken about them and Fog. */
  async heal(): Promise<void> {
    await Promise.all([this.partition([]), this.#putNodeFaults({}), this.fog?.heal()]);
  }

  /** The network as phones see it, for wallets of accounts with Fog. @throws DevnetError `NoFog` */
  async connectFog(): Promise<FogAccess & AsyncDisposable> {
    const { dataDir, services } = this.plan;
    if (services === undefined) throw noFog();
    const connection = openFog(fogUrisOf(services), await readFogTrust(dataDir), DEVNET_CHAIN_ID);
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
    throw new DevnetError("NoNode", `there is no node ${name}; the nodes of this network are ${names}`);
  }

  /** Stops all nodes and leaves the data folder to the next. */
  async close(): Promise<void> {
    await this.#parts.disposeAsync();
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.close();
  }
}
