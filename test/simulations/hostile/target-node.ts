import { rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { bytesToHex, ed25519PublicKey } from "@mobilecoin-ts/crypto";
import { Devnet, type NetworkPlan, readNetworkPlan } from "@mobilecoin-ts/devnet";
import { freePorts } from "../../../packages/node/service/src/run/free-ports.ts";
import { TargetProcess } from "./target-process.ts";

/** The responder id of a configured peer that is not running. Hostile requests impersonate it. */
export const ABSENT_PEER = "localhost:1";
/** The absent peer's signing key, used to simulate a malicious node. */
export const ABSENT_PEER_SEED: Uint8Array = new Uint8Array(32).fill(7);

export interface TargetPorts {
  readonly client: number;
  readonly peer: number;
  readonly admin: number;
}

/** A node in its own process, on free ports. */
export class TargetNode extends TargetProcess {
  readonly plan: NetworkPlan;
  readonly ports: TargetPorts;

  private constructor(plan: NetworkPlan, ports: TargetPorts, args: readonly string[]) {
    super(new URL("./node-process.ts", import.meta.url), args);
    this.plan = plan;
    this.ports = ports;
  }

  /** Creates a node's initial keys, accounts and origin block. */
  static async prepare(dataDir: string): Promise<void> {
    const devnet = await Devnet.start(dataDir, { topology: "single", anyPorts: true });
    await devnet.close();
  }

  /**
   * Starts a node and waits until it is listening.
   *
   * @param dataDir A directory created by `prepare`, or a copy of one.
   * @param secret The authenticator's secret, in hex. Without it, the node requires no credentials.
   */
  static async start(dataDir: string, secret?: string): Promise<TargetNode> {
    const plan = readNetworkPlan(dataDir);
    const [node] = plan.nodes;
    if (node === undefined) throw new Error("the network has no node");
    const key = bytesToHex(ed25519PublicKey(ABSENT_PEER_SEED));
    writeFileSync(
      join(node.folder, "network.toml"),
      `broadcast_peers = ["insecure-mcp://${ABSENT_PEER}/?consensus-msg-key=${key}"]\n` +
        `tx_source_urls = ["file://${node.folder}/archive/"]\n` +
        "known_peers = []\n[quorum_set]\nthreshold = 0\nmembers = []\n",
    );
    // The block signing key is sealed under a responder id that depends on the ports. Delete the key so that the node
    // generates a new one.
    rmSync(join(node.folder, "sealed-block-signing-key"), { force: true });
    const [client = 0, peer = 0, admin = 0] = await freePorts(3);
    const args = [dataDir, client, peer, admin, ...(secret === undefined ? [] : [secret])].map(String);
    const moved = { ...plan, nodes: [{ ...node, clientPort: client, peerPort: peer, adminPort: admin }] };
    const target = new TargetNode(moved, { client, peer, admin }, args);
    await target.ready();
    return target;
  }
}
