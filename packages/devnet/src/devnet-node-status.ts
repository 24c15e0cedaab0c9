import type { NodeStatus } from "./node-host.ts";
import type { Standing } from "./standing.ts";

/** A node's status and its quorum standing in the network. */
export type DevnetNodeStatus = NodeStatus & Standing;
