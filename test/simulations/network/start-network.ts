import { spawn } from "node:child_process";
import { generateKeyPairSync, type KeyObject } from "node:crypto";
import { once } from "node:events";
import { closeSync, cpSync, mkdirSync, openSync, readFileSync, writeFileSync } from "node:fs";
import { connect } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { freePorts } from "../../../packages/node/service/src/run/free-ports.ts";
import { startRelay } from "../../testkit/network/relay.ts";
import { killProcessTree } from "../../testkit/runs/process-tree.ts";
import { waitUntil } from "../../testkit/time/wait-until.ts";
import { cleanUpOnExit, temporaryDirectory } from "./cleanup.ts";
import { BLOCK_VERSION } from "./fixture.ts";
import { CHAIN_ID, ENCLAVE_CSS } from "./node-client.ts";
import type { NodeProgram } from "./node-programs.ts";

const HOST = "127.0.0.1";
const START_LIMIT_MS = 180_000;

export interface NetworkOptions {
  /** The program of each node. */
  readonly programs: readonly NodeProgram[];
  /** The directory of the ledger that every node starts from. */
  readonly ledger: string;
  /** The round-trip time between any two nodes. If it is 0, they connect directly. */
  readonly rttMs: number;
  /** The number of peers that each node needs for a quorum. Defaults to `defaultThreshold`. */
  readonly threshold?: number;
  /** The directory of an archive. By default, it stays empty, so every node must form each block itself. */
  readonly archive?: string;
}

export interface RunningNode {
  readonly pid: number;
  /** The `host:port` of the client API. */
  readonly address: string;
  /** The path of the ledger's data file. */
  readonly ledgerFile: string;
  /** @throws Error with the end of the node's log if the node has exited. */
  assertRunning(): void;
}

export interface RunningNetwork extends Disposable {
  readonly nodes: readonly RunningNode[];
  /** Starts a node again after it was killed, and replaces it in `nodes`. */
  restart(index: number): Promise<void>;
}

interface NodePlan {
  readonly program: NodeProgram;
  readonly directory: string;
  readonly keys: { readonly publicKey: KeyObject; readonly privateKey: KeyObject };
  readonly clientPort: number;
  readonly peerPort: number;
  /** The port that peers connect to, which belongs to the delayed link if there is one. */
  readonly publicPort: number;
}

/** Returns the number of peers that a node needs for a quorum: one of two, or else two thirds of them. */
function defaultThreshold(size: number): number {
  return size === 3 ? 1 : Math.ceil((2 * (size - 1)) / 3);
}

/** Starts a full mesh of node processes in a temporary directory, and returns it once every node is listening. */
export async function startNetwork(options: NetworkOptions): Promise<RunningNetwork> {
  const { programs, ledger, rttMs, threshold = defaultThreshold(programs.length) } = options;
  using resources = new DisposableStack();
  const home = resources.use(temporaryDirectory(join(tmpdir(), "network-bench-"))).path;
  const enclaveCss = join(home, "enclave.css");
  writeFileSync(enclaveCss, ENCLAVE_CSS);
  const ports = await freePorts(3 * programs.length);
  const plans = programs.map((program, i) => ({
    program,
    directory: join(home, `node-${i + 1}`),
    keys: generateKeyPairSync("ed25519"),
    clientPort: ports[3 * i]!,
    peerPort: ports[3 * i + 1]!,
    publicPort: ports[3 * i + (rttMs === 0 ? 1 : 2)]!,
  }));
  const nodes: RunningNode[] = [];
  for (const plan of plans) {
    if (rttMs > 0)
      resources.use(await startRelay(plan.peerPort, { port: plan.publicPort, roundTripMs: rttMs }));
    cpSync(ledger, join(plan.directory, "ledger"), { recursive: true });
    writeNetworkFile(
      plan,
      plans.filter((peer) => peer !== plan),
      threshold,
      options.archive,
    );
    nodes.push(await startNode(plan, enclaveCss, resources));
  }
  for (const [i, node] of nodes.entries()) await waitUntilListening(node, plans[i]!.clientPort);
  const running = resources.move();
  const restart = async (index: number): Promise<void> => {
    nodes[index] = await startNode(plans[index]!, enclaveCss, running);
    await waitUntilListening(nodes[index], plans[index]!.clientPort);
  };
  return { nodes, restart, [Symbol.dispose]: () => running.dispose() };
}

function writeNetworkFile(
  { directory }: NodePlan,
  peers: readonly NodePlan[],
  threshold: number,
  archive = join(directory, "archive"),
): void {
  mkdirSync(archive, { recursive: true });
  const encodeKey = ({ keys }: NodePlan): string =>
    keys.publicKey
      .export({ type: "spki", format: "der" })
      .toString("base64")
      .replaceAll("+", "-")
      .replaceAll("/", "_");
  const network = {
    quorum_set: {
      threshold,
      members: peers.map(({ publicPort }) => ({ type: "Node", args: `${HOST}:${publicPort}` })),
    },
    broadcast_peers: peers.map(
      (peer) => `insecure-mcp://${HOST}:${peer.publicPort}/?consensus-msg-key=${encodeKey(peer)}`,
    ),
    tx_source_urls: [`${pathToFileURL(archive)}/`],
  };
  writeFileSync(join(directory, "network.json"), JSON.stringify(network));
}

/** Returns the flags that every node program accepts. */
function referenceFlags({ directory, keys, clientPort, peerPort, publicPort }: NodePlan): string[] {
  return [
    ["--chain-id", CHAIN_ID],
    ["--block-version", `${BLOCK_VERSION}`],
    ["--peer-responder-id", `${HOST}:${publicPort}`],
    ["--client-responder-id", `${HOST}:${clientPort}`],
    ["--msg-signer-key", keys.privateKey.export({ type: "pkcs8", format: "der" }).toString("base64")],
    ["--network", join(directory, "network.json")],
    ["--peer-listen-uri", `insecure-mcp://${HOST}:${peerPort}/`],
    ["--client-listen-uri", `insecure-mc://${HOST}:${clientPort}/`],
    ["--ledger-path", join(directory, "ledger")],
    ["--sealed-block-signing-key", join(directory, "sealed-key")],
  ].flat();
}

async function startNode(
  plan: NodePlan,
  enclaveCss: string,
  resources: DisposableStack,
): Promise<RunningNode> {
  const { program, directory } = plan;
  const [executable, ...leading] = program.command({ enclaveCss, sealDirectory: join(directory, "seal") });
  const logFile = join(directory, "log");
  const log = openSync(logFile, "a");
  const child = spawn(executable, [...leading, ...referenceFlags(plan)], {
    env: { MC_LOG: "warn", ...process.env, MC_ENCLAVE_CSS: enclaveCss, ...program.env },
    stdio: ["ignore", log, log],
  });
  closeSync(log);
  await once(child, "spawn");
  const pid = child.pid!;
  const hasExited = (): boolean => child.exitCode !== null || child.signalCode !== null;
  resources.use(cleanUpOnExit(() => hasExited() || killProcessTree(pid)));
  return {
    pid,
    address: `${HOST}:${plan.clientPort}`,
    ledgerFile: join(directory, "ledger/data.mdb"),
    assertRunning() {
      if (!hasExited()) return;
      const tail = readFileSync(logFile, "utf8").slice(-2000);
      throw new Error(
        `a node (${program.name}) exited with ${child.exitCode ?? child.signalCode}. Its log ends with:\n${tail}`,
      );
    },
  };
}

async function waitUntilListening(node: RunningNode, port: number): Promise<void> {
  const isListening = async (): Promise<boolean> => {
    node.assertRunning();
    const socket = connect(port, HOST);
    const isConnected = await once(socket, "connect").then(
      () => true,
      () => false,
    );
    socket.destroy();
    return isConnected;
  };
  await waitUntil(`a node to listen on ${node.address}`, isListening, {
    intervalMs: 200,
    timeoutMs: START_LIMIT_MS,
  });
}
