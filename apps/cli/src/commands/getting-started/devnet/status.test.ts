import type { DevnetNodeStatus } from "@mobilecoin-ts/devnet";
import { expect, test } from "vitest";
import { statusLines } from "./status.ts";

const node = (name: string, changed: Partial<DevnetNodeStatus> = {}): DevnetNodeStatus => ({
  name,
  running: true,
  blockCount: 13n,
  lastBlockId: "5fd6ac61d8db00",
  peers: { connected: 1, dialled: 1 },
  cachedTxs: 0,
  pendingValues: 2,
  lastSlot: 12n,
  phase: "prepare",
  behind: false,
  cpuMs: undefined,
  reachablePeers: 1,
  dialledPeers: 1,
  cutOff: false,
  hasQuorum: true,
  ...changed,
});
const stopped = { running: false, blockCount: undefined };

test("shows the nodes of a network in a table", () => {
  const silent = node("node3", { blockCount: undefined });
  const behind = node("node1", { blockCount: 4n, behind: true, lastSlot: undefined });
  expect(statusLines([node("node0"), behind, node("node2", stopped), silent])).toEqual([
    "node   state        block  block id      peers  mempool  last slot  now",
    "node0  in sync      12     5fd6ac61d8db  1/1    2        12         prepare",
    "node1  catching up  3      5fd6ac61d8db  1/1    2        none       prepare",
    "node2  stopped",
    "node3  no response",
    "1 of 3 running nodes have block 12.",
  ]);
});

test.each<[string, DevnetNodeStatus[], string[]]>([
  ["no node is running", [node("a", stopped)], ["No node is running."]],
  ["no node responds", [node("a", { blockCount: undefined })], ["No running node is responding."]],
  ["all agree", [node("a"), node("b")], ["All 2 running nodes have block 12."]],
  ["one node is running", [node("a"), node("b", stopped)], ["The only running node has block 12."]],
  ["blocks differ", [node("a"), node("b", { lastBlockId: "00" })], ["FORK: the nodes disagree on block 12."]],
  [
    "one node is partitioned and there is no quorum",
    [node("a", { hasQuorum: false }), node("b", { hasQuorum: false, cutOff: true })],
    [
      "All 2 running nodes have block 12.",
      "No node has a quorum. Payments will wait until more nodes are running and connected.",
      "Partitioned from the other nodes: b (to reconnect, run: mobilecoin devnet heal)",
    ],
  ],
])("prints a summary below the table when %s", (_, nodes, summary) => {
  expect(statusLines(nodes).slice(nodes.length + 1)).toEqual(summary);
});
