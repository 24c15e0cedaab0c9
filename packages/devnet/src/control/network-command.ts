import type { FogFault } from "../fog/fog-fault.ts";
import type { NodeFaults } from "../nodes/node-faults.ts";

/** The rules shared by all nodes of a network. */
export interface NetworkRules {
  /** The block version, which cannot decrease. */
  readonly blockVersion?: number;
  /** The minimum fee for MOB, in picoMOB. */
  readonly minimumFee?: bigint;
}

/** The maximum number of blocks per `mine` command. */
export const MAX_MINED_BLOCKS = 10_000;

/** The name that `snapshot` and `revert` use by default. */
export const DEFAULT_SNAPSHOT_NAME = "default";

/** The progress of `mine`. `done` counts the new blocks that the ledgers contain (`mining`) or that Fog serves (`fog`). */
export interface MineProgress {
  readonly stage: "mining" | "fog";
  readonly done: number;
}

export interface MineOptions {
  /** Stops mining. The blocks mined so far remain in the ledger. */
  readonly signal?: AbortSignal | undefined;
  readonly onProgress?: ((progress: MineProgress) => void) | undefined;
}

/** A command for a running network. */
export type NetworkCommand =
  | { readonly command: "stop-node" | "kill-node" | "start-node"; readonly node: string }
  /** Disconnects these nodes from all others. They stay connected to each other. */
  | { readonly command: "partition"; readonly nodes: readonly string[] }
  /** Injects faults into all nodes. */
  | { readonly command: "fail-nodes"; readonly faults: NodeFaults }
  /** Injects a fault into Fog. */
  | { readonly command: "fail-fog"; readonly fault: FogFault }
  /** Rotates the ingress key, which senders use to encrypt Fog hints. */
  | { readonly command: "rotate-fog-key" }
  /** Restarts the nodes with new rules. */
  | { readonly command: "change-rules"; readonly rules: NetworkRules }
  /** Pays from the faucet. `to` is a printable code, and `amount` is in the token's smallest unit. */
  | { readonly command: "pay"; readonly to: string; readonly amount: bigint; readonly tokenId: bigint }
  /** Creates a block without affecting any account other than the faucet's. */
  | { readonly command: "make-block" }
  /** Appends blocks that contain no payments. */
  | { readonly command: "mine"; readonly count: number }
  /** Saves the network's state under a name, or restores that state. */
  | { readonly command: "snapshot" | "revert"; readonly name: string }
  /** Reconnects all nodes and clears every node and Fog fault. */
  | { readonly command: "heal" };
