import type { NodeStatus } from "./node-host.ts";
import type { Standing } from "./standing.ts";

/** A node's status, combined with its connectivity and quorum state. */
export type DevnetNodeStatus = NodeStatus & Standing;
