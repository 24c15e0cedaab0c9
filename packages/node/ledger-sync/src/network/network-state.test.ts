import type { QuorumSet } from "@mobilecoin-ts/scp";
import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { nodeNamed, quorumOf } from "../testing/fake-sources.ts";
import { NetworkStateTracker } from "./network-state.ts";

const tracker = (quorumSet: QuorumSet) =>
  new NetworkStateTracker({ localNode: nodeNamed("local:1"), quorumSet });

describe("network state", () => {
  test("reports no progress until enough peers agree", () => {
    const network = tracker(quorumOf(2, "a:1", "b:1", "c:1"));
    expect(network.highestBlockIndex()).toBeUndefined();
    network.observe(nodeNamed("a:1"), 9n, true);
    expect(network.isBehind(3n)).toBe(false);
    network.observe(nodeNamed("b:1"), 7n, true);
    expect(network.isBehind(3n)).toBe(true);
    expect(network.isBehind(6n)).toBe(true);
    expect(network.isBehind(7n)).toBe(false);
    expect(network.highestBlockIndex()).toBe(7n);
  });

  test("lowers a peer's height after a poll", () => {
    const network = tracker(quorumOf(1, "a:1"));
    network.observe(nodeNamed("a:1"), 40n, true);
    expect(network.isBehind(2n)).toBe(true);
    network.observeHeight(nodeNamed("a:1"), 2n);
    expect([network.isBehind(2n), network.highestBlockIndex()]).toEqual([false, 2n]);
  });

  test("attributes messages other than Externalize to the previous slot, and never moves backward", () => {
    const network = tracker(quorumOf(1, "a:1"));
    network.observe(nodeNamed("a:1"), 0n, false);
    expect(network.highestBlockIndex()).toBeUndefined();
    network.observe(nodeNamed("a:1"), 5n, false);
    expect(network.highestBlockIndex()).toBe(4n);
    network.observe(nodeNamed("a:1"), 5n, true);
    network.observe(nodeNamed("a:1"), 2n, true);
    expect(network.highestBlockIndex()).toBe(5n);
  });

  test("ignores non-members and nodes that impersonate a member", () => {
    const network = tracker(quorumOf(1, "a:1"));
    network.observe(nodeNamed("x:1"), 50n, true);
    network.observe({ ...nodeNamed("a:1"), publicKey: new Uint8Array(32).fill(1) }, 50n, true);
    expect(network.highestBlockIndexByPeer.size).toBe(0);
    network.observe({ responderId: "a:1", publicKey: new Uint8Array(0) }, 3n, true);
    expect(network.highestBlockIndex()).toBe(3n);
  });

  test("is never behind with an empty quorum set", () => {
    const network = tracker({ threshold: 0, members: [] });
    network.observe(nodeNamed("a:1"), 5n, true);
    expect(network.isBehind(0n)).toBe(false);
    expect(network.isBlockingAndQuorum(["a:1"])).toBe(false);
  });

  test("requires more than a blocking set, and counts an inner set as one member", () => {
    const nested: QuorumSet = {
      threshold: 2,
      members: [
        { kind: "node", node: nodeNamed("a:1") },
        { kind: "innerSet", set: quorumOf(2, "b:1", "c:1", "d:1") },
      ],
    };
    const network = tracker(nested);
    expect(network.isBlockingAndQuorum(["a:1"])).toBe(false);
    expect(network.isBlockingAndQuorum(["a:1", "b:1"])).toBe(false);
    expect(network.isBlockingAndQuorum(["a:1", "b:1", "d:1"])).toBe(true);
    expect(network.isBlockingAndQuorum(["b:1", "c:1", "d:1"])).toBe(false);
  });

  test("matches a simple count for flat sets", async () => {
    const names = ["a:1", "b:1", "c:1", "d:1", "e:1"];
    await fc.assert(
      fc.property(
        fc.integer({ min: 1, max: names.length }),
        fc.array(fc.integer({ min: 0, max: 20 }), { minLength: 5, maxLength: 5 }),
        fc.integer({ min: 0, max: 20 }),
        (threshold, heights, local) => {
          const network = tracker(quorumOf(threshold, ...names));
          for (const [i, name] of names.entries())
            network.observe(nodeNamed(name), BigInt(heights[i]!), true);
          const enough = (count: number) => count >= threshold && count > names.length - threshold;
          const ahead = heights.filter((height) => height > local).length;
          expect(network.isBehind(BigInt(local))).toBe(enough(ahead));
          const agreed = heights.filter((h) => enough(heights.filter((other) => other >= h).length));
          expect(network.highestBlockIndex()).toBe(
            agreed.length === 0 ? undefined : BigInt(Math.max(...agreed)),
          );
        },
      ),
    );
  });
});
