import type { QuorumSet } from "@mobilecoin-ts/scp";
import { createLogger, MetricsRegistry } from "@mobilecoin-ts/service";
import { expect, test } from "vitest";
import { NodeMetrics } from "../node-metrics.ts";
import { nomination, testNode } from "../testing/test-nodes.ts";
import { QuorumCheck } from "./quorum-check.ts";

/** Returns a quorum set of the nodes with the specified letters. */
function setOf(threshold: number, names: string): QuorumSet {
  return { threshold, members: [...names].map((name) => ({ kind: "node", node: testNode(name) })) };
}

function checkOf(quorumSet: QuorumSet, dialled: string) {
  const lines: string[] = [];
  const registry = new MetricsRegistry();
  const check = new QuorumCheck({
    localNode: testNode("a"),
    quorumSet,
    dialled: [...dialled].map(testNode),
    log: createLogger({ name: "test", destination: { write: (line) => lines.push(line) } }),
    metrics: new NodeMetrics(registry),
  });
  return {
    check,
    lines,
    registry,
    down: (name: string) => check.record(testNode(name).responderId, { isReachable: false }),
    /** Records a response, with a message if the peer's quorum set is specified. */
    up: (name: string, required?: QuorumSet, signer = name) =>
      check.record(testNode(name).responderId, {
        isReachable: true,
        latest: required && { ...nomination(testNode(signer), 1n).message, quorumSet: required },
      }),
  };
}

test("a node with an empty quorum set always has a quorum", () => {
  expect(checkOf(setOf(0, ""), "").check.hasQuorum).toBe(true);
});

test("has a quorum while enough peers respond, and reports each loss once", async () => {
  const { check, lines, registry, up, down } = checkOf(setOf(2, "bcd"), "bcd");
  up("b");
  down("c");
  expect([check.hasQuorum, lines.length]).toEqual([false, 0]);
  up("d");
  expect([check.hasQuorum, lines.length]).toEqual([true, 0]);
  down("d");
  down("d");
  expect(check.hasQuorum).toBe(false);
  expect(lines).toEqual([expect.stringMatching(/"c.test:8443","d.test:8443".*no quorum is reachable/)]);
  const metrics = await registry.text();
  expect(metrics).toContain('consensus_scp_gauge{op="has_quorum"} 0');
  expect(metrics).toContain('consensus_peer_reachable{peer="b.test:8443"} 1');
  expect(metrics).toContain('consensus_peer_reachable{peer="d.test:8443"} 0');
  up("c");
  expect(check.hasQuorum).toBe(true);
  expect(lines.at(-1)).toContain("a quorum is reachable again");
});

test("does not count a peer that indirectly depends on an unreachable node", () => {
  const { check, up, down } = checkOf(setOf(1, "b"), "bcd");
  up("b", setOf(1, "c"));
  up("c", setOf(1, "d"));
  up("d", setOf(1, "a"));
  expect(check.hasQuorum).toBe(true);
  down("d");
  expect(check.hasQuorum).toBe(false);
});

test("finds a quorum without some nodes only if the others suffice", () => {
  const { check, up, down } = checkOf(setOf(1, "bc"), "bc");
  up("b");
  up("c");
  expect(check.hasQuorumWithout([testNode("b")])).toBe(true);
  down("c");
  expect([check.hasQuorum, check.hasQuorumWithout([testNode("b")])]).toEqual([true, false]);
});

test("does not count a peer that signs with an unknown key", () => {
  const { check, up } = checkOf(setOf(1, "b"), "b");
  up("b", setOf(1, "a"), "x");
  expect(check.hasQuorum).toBe(false);
});

test("counts members that are known only through relays as long as a peer responds", () => {
  const { check, up, down } = checkOf(setOf(1, "c"), "b");
  up("b");
  expect(check.hasQuorum).toBe(true);
  down("b");
  expect(check.hasQuorum).toBe(false);
});
