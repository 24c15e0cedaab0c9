import { expect, test } from "vitest";
import { topologyOf } from "../plan/topology.ts";
import { standingsOf } from "./standing.ts";

/** Returns the names of the nodes that have a quorum, and the number of peers that each node can reach. */
function quorumState(topology: string, { stopped = "", cutOff = "" }): [string, number[]] {
  const nodes = topologyOf(topology);
  const states = standingsOf(
    nodes,
    (name) => !stopped.includes(name),
    (name) => cutOff.includes(name),
  );
  const withQuorum = nodes.filter((_, i) => states[i]?.hasQuorum).map(({ name }) => name);
  return [withQuorum.join(" "), states.map(({ reachablePeers }) => reachablePeers)];
}

test.each<[string, { stopped?: string; cutOff?: string }, string, number[]]>([
  ["single", {}, "node0", [0]],
  ["dense3", {}, "node0 node1 node2", [2, 2, 2]],
  ["dense3", { stopped: "node2" }, "node0 node1", [1, 1, 2]],
  ["dense3", { cutOff: "node2" }, "node0 node1", [1, 1, 0]],
  ["dense3", { stopped: "node2 node1" }, "", [0, 1, 1]],
  ["dense5", { cutOff: "node0 node1" }, "", [1, 1, 2, 2, 2]],
  ["dense5", { cutOff: "node0" }, "node1 node2 node3 node4", [0, 3, 3, 3, 3]],
  // Each node depends only on the next, so one missing node halts them all.
  ["ring5", { stopped: "node3" }, "", [2, 1, 2, 1, 2]],
  ["a-b-c", { stopped: "b" }, "", [0, 2, 0]],
])("%s with %j", (topology, changes, withQuorum, reachable) => {
  expect(quorumState(topology, changes)).toEqual([withQuorum, reachable]);
});
