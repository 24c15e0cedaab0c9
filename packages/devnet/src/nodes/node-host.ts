import type { BlockCount } from "@mobilecoin-ts/transaction";
import type { NodeFaults } from "./node-faults.ts";

/** The status that a local node reports. */
export interface NodeStatus {
  readonly name: string;
  /** False while the node is stopped. */
  readonly running: boolean;
  /** The number of blocks in the node's ledger, or undefined while it is stopped. */
  readonly blockCount: BlockCount | undefined;
  /** The id of the latest block, as 64 hex digits. */
  readonly lastBlockId: string | undefined;
  /**
   * The number of peers with an attested connection (`connected`), and the number that the node tries to connect to
   * (`dialled`).
   */
  readonly peers: { readonly connected: number; readonly dialled: number } | undefined;
  /** The number of cached transactions. */
  readonly cachedTxs: number | undefined;
  /** The number of values waiting to be included in a block. */
  readonly pendingValues: number | undefined;
  /** The last slot that the node has externalized since startup. Blocks that it fetched to catch up do not count. */
  readonly lastSlot: bigint | undefined;
  /** The node's latest SCP phase in the current slot. */
  readonly phase: string | undefined;
  readonly behind: boolean | undefined;
  /**
   * The CPU time used by the node's process, in milliseconds, or undefined if the node does not have its own process.
   */
  readonly cpuMs: number | undefined;
}

export function stoppedStatus(name: string): NodeStatus {
  return {
    name,
    running: false,
    blockCount: undefined,
    lastBlockId: undefined,
    peers: undefined,
    cachedTxs: undefined,
    pendingValues: undefined,
    lastSlot: undefined,
    phase: undefined,
    behind: undefined,
    cpuMs: undefined,
  };
}

/** A running node, either in this process or in a child process. */
export interface NodeHost {
  status(): Promise<NodeStatus>;
  /** Disconnects the node from the given peers (`host:port`) and reconnects it to all others. */
  cutOff(peers: readonly string[]): Promise<void>;
  /** Replaces the node's injected faults. */
  fail(faults: NodeFaults): Promise<void>;
  /** Stops the node gracefully. */
  stop(): Promise<void>;
  /** Kills the node, simulating a crash. For an in-process node, this is equivalent to `stop`. */
  kill(): Promise<void>;
}

/** A request to a node's process. The reply carries the same `id`. */
export type NodeRequest =
  | { readonly id: number; readonly kind: "status" }
  | { readonly id: number; readonly kind: "cutOff"; readonly peers: readonly string[] }
  | { readonly id: number; readonly kind: "fail"; readonly faults: NodeFaults }
  | { readonly id: number; readonly kind: "stop" };

export type NodeReply =
  | { readonly kind: "ready" }
  | { readonly kind: "failed"; readonly message: string; readonly portTaken: boolean }
  | { readonly kind: "done"; readonly id: number; readonly status?: NodeStatus };
