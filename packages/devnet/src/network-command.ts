import type { FogFault } from "./fog/fog-fault.ts";
import type { NodeFaults } from "./node-faults.ts";

/** The rules shared by all nodes of a network. */
export interface NetworkRules {
  /** The block version, which cannot decrease. */
  readonly blockVersion?: number;
  /** The minimum fee for MOB, in picoMOB. */
  readonly minimumFee?: bigint;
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
  /** Reconnects all nodes and clears every node and Fog fault. */
  | { readonly command: "heal" };
