// A network with a base port uses fewer than 100 consecutive ports, so networks that are 100 apart never collide.

import { isFree } from "@mobilecoin-ts/service/ports";
import { DevnetError } from "../error.ts";
import { portOf, SERVICE_PORT_OFFSETS } from "../fog/service-urls.ts";
import { storeNetworkPlan } from "./network-file.ts";
import type { NetworkPlan } from "./plan-types.ts";

export const PHONE_PORT_OFFSET = 1;
const NODE_PORT_OFFSET = 10;
const PORTS_PER_NODE = 3;

/** The unprivileged ports that the Fetch standard blocks. */
const BLOCKED_PORTS: ReadonlySet<number> = new Set([
  1719, 1720, 1723, 2049, 3659, 4045, 4190, 5060, 5061, 6000, 6566, 6665, 6666, 6667, 6668, 6669, 6679, 6697,
  10080,
]);

/** Returns the ports that a network reserves. @throws DevnetError `InvalidBasePort` if clients cannot use one of them. */
export function listPorts(basePort: number, nodeCount: number): number[] {
  const length = NODE_PORT_OFFSET + PORTS_PER_NODE * nodeCount;
  const highest = 65_536 - length;
  if (!Number.isInteger(basePort) || basePort < 1024 || basePort > highest) {
    throw new DevnetError(
      "InvalidBasePort",
      `invalid base port: expected 1024 to ${highest}, got ${basePort}`,
    );
  }
  const ports = Array.from({ length }, (_, i) => basePort + i);
  const blocked = ports.find((port) => BLOCKED_PORTS.has(port));
  if (blocked === undefined) return ports;
  throw new DevnetError(
    "InvalidBasePort",
    `the network would use port ${blocked}, which browsers block; choose another --base-port`,
  );
}

/** Returns the base port that a network's nodes use, or undefined if their ports are not consecutive. */
export function findBasePort({ nodes: [node] }: NetworkPlan): number | undefined {
  if (node === undefined) return undefined;
  const { clientPort, peerPort, adminPort } = node;
  return peerPort === clientPort + 1 && adminPort === clientPort + 2
    ? clientPort - NODE_PORT_OFFSET
    : undefined;
}

/**
 * Moves the nodes to the ports after a base port. Stores and returns the updated plan.
 *
 * @throws DevnetError `PortTaken`, or `InvalidBasePort` if a port is unusable or existing Fog addresses would change.
 */
export async function moveToBasePort(plan: NetworkPlan, basePort: number): Promise<NetworkPlan> {
  const ports = listPorts(basePort, plan.nodes.length);
  const reportPort = plan.services && portOf(plan.services.fogReport);
  if (reportPort !== undefined && reportPort !== basePort + SERVICE_PORT_OFFSETS.fogReport) {
    throw new DevnetError(
      "InvalidBasePort",
      `the network in ${plan.dataDir} cannot move to base port ${basePort}, because its Fog addresses contain port ${reportPort}; omit --base-port, start over with --fresh, or choose another directory with --data-dir`,
    );
  }
  for (const port of ports) {
    if (await isFree(port)) continue;
    throw new DevnetError(
      "PortTaken",
      `port ${port} is in use, and the network needs ports ${basePort} to ${ports.at(-1)}; stop the process that uses it, or choose another --base-port below 32768, because outgoing connections take higher ports`,
    );
  }

  const nodes = plan.nodes.map((node, i) => {
    const clientPort = basePort + NODE_PORT_OFFSET + PORTS_PER_NODE * i;
    return { ...node, clientPort, peerPort: clientPort + 1, adminPort: clientPort + 2 };
  });
  return storeNetworkPlan(plan, nodes);
}
