import type { FogFault } from "./fog/fog-fault.ts";
import type { NodeFaults } from "./node-faults.ts";

/** What all nodes of a network go by. */
export interface NetworkRules {
  /** Not lower than it was. */
  readonly blockVersion?: number;
  /** Of MOB, in picoMOB. */
  readonly minimumFee?: bigint;
}

/** What can be done to a running network. */
export type NetworkCommand =
  | { readonly command: "stop-node" | "kill-node" | "start-node"; readonly node: string }
  /** Cuts these nodes off from all others; among themselves they stay connected. */
  | { readonly command: "partition"; readonly nodes: readonly string[] }
  /** Breaks something about the answers of all nodes. */
  | { readonly command: "fail-nodes"; readonly faults: NodeFaults }
  /** Breaks something about Fog. */
  | { readonly command: "fail-fog"; readonly fault: FogFault }
  /** Has hints encrypted to another key from now on. */
  | { readonly command: "rotate-fog-key" }
  /** Restarts the nodes under other rules. */
  | { readonly command: "change-rules"; readonly rules: NetworkRules }
  /** Pays an address, a printable code, from the faucet; in smallest units. */
  | { readonly command: "pay"; readonly to: string; readonly amount: bigint; readonly tokenId: bigint }
  /** Makes a block that concerns nobody. */
  | { readonly command: "make-block" }
  /** Connects all nodes again, and mends what was broken about them and Fog. */
  | { readonly command: "heal" };
