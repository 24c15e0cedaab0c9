import { NetworkStateTracker } from "@mobilecoin-ts/ledger-sync";
import { createLogger, MetricsRegistry } from "@mobilecoin-ts/service";
import { beforeEach, expect, test } from "vitest";
import { NodeMetrics } from "../node-metrics.ts";
import { nomination, reliesOn, type TestNode, testNode } from "../testing/test-nodes.ts";
import { SignerCheck } from "./signer-check.ts";

const [b, c] = [testNode("b"), testNode("c")];
/** Returns the same node with a key that is not in any configuration. */
const withOtherKey = (node: TestNode): TestNode => {
  const { seed, publicKey } = testNode(node.responderId[0]!.toUpperCase());
  return { responderId: node.responderId, publicKey, seed };
};

let network: NetworkStateTracker;
let check: SignerCheck;
let lines: string[];
let registry: MetricsRegistry;

/** Node `a` requires both `b` and `c` for a quorum, and connects only to `b`. */
beforeEach(() => {
  const quorumSet = reliesOn(b, c);
  lines = [];
  registry = new MetricsRegistry();
  network = new NetworkStateTracker({ localNode: testNode("a"), quorumSet });
  check = new SignerCheck({
    dialled: new Set([b.responderId]),
    quorumSet,
    network,
    graceMs: 1000,
    log: createLogger({ name: "node", destination: { write: (line) => lines.push(line) } }),
    metrics: new NodeMetrics(registry),
  });
});

const says = (node: TestNode, slot: bigint, as = node) => {
  const { message } = nomination(as, slot);
  network.observe(message.sender, slot, false);
  check.hear(node.responderId, message);
};
const isDeafAfter = (blockIndex: bigint, ...times: readonly number[]) => {
  for (const now of times) check.look(blockIndex, now);
  return check.isIsolated;
};

test("detects a quorum that is ahead under unknown keys after the grace period, and logs it once", async () => {
  says(b, 9n, withOtherKey(b));
  says(c, 9n, withOtherKey(c));
  says(c, 10n, withOtherKey(c));
  expect(isDeafAfter(5n, 0, 1000)).toBe(false);
  expect(isDeafAfter(5n, 1001, 1002)).toBe(true);
  expect(lines.map((line) => JSON.parse(line).level)).toEqual([40, 40, 50]);
  expect(lines.join()).toContain("consensus-msg-key");
  expect(await registry.text()).toContain('consensus_scp_gauge{op="peers_with_unknown_keys"} 2');
  expect(isDeafAfter(9n, 2000)).toBe(false);
});

test("a single node with an unknown key is enough if the quorum requires it", () => {
  says(b, 9n);
  says(c, 9n, withOtherKey(c));
  expect(network.isBehind(5n)).toBe(false);
  expect(isDeafAfter(5n, 0, 1001)).toBe(true);
  expect(check.unknownKeyPeers).toMatchObject([
    { configured: { responderId: c.responderId }, blockIndex: 8n },
  ]);
  says(c, 9n);
  expect([check.unknownKeyPeers, isDeafAfter(5n, 1002)]).toEqual([[], false]);
});

test("trusts relayed messages about nodes that it cannot query, until they use the configured key", () => {
  check.overhear(nomination(withOtherKey(b), 9n).message);
  check.overhear(nomination(withOtherKey(c), 9n).message);
  expect(check.unknownKeyPeers).toMatchObject([{ configured: { responderId: c.responderId } }]);
  says(b, 9n);
  expect(isDeafAfter(5n, 0, 1001)).toBe(true);
  check.overhear(nomination(c, 5n).message);
  expect([check.unknownKeyPeers, isDeafAfter(5n, 1002)]).toEqual([[], false]);
  says(b, 9n, withOtherKey(b));
  check.overhear(nomination(b, 5n).message);
  expect(check.unknownKeyPeers).toEqual([]);
});

test("treats a node with a different responder id as unknown too", () => {
  says(b, 9n);
  says(c, 9n, testNode("x"));
  expect(isDeafAfter(5n, 0, 1001)).toBe(true);
});

test("ignores nodes that are merely ahead or are outside the quorum set", () => {
  says(b, 9n);
  says(c, 9n);
  says(testNode("x"), 9n);
  expect([check.unknownKeyPeers, isDeafAfter(5n, 0, 1001)]).toEqual([[], false]);
  expect([b, withOtherKey(b), testNode("x")].map((node) => check.hasUnknownKey(node))).toEqual([
    false,
    true,
    false,
  ]);
});
