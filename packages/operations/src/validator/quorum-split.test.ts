import { peerOf, type QuorumSetConfig, resolveNetworkConfig } from "@mobilecoin-ts/consensus";
import { ed25519PublicKey } from "@mobilecoin-ts/crypto";
import { expect, test } from "vitest";
import { findQuorumSplit } from "./quorum-split.ts";

const keyFor = (name: string) => ed25519PublicKey(new Uint8Array(32).fill(name.charCodeAt(0)));

function flat(threshold: number, ...names: string[]): QuorumSetConfig {
  return { threshold, members: names.map((name) => ({ kind: "node", responderId: `${name}:1` })) };
}

/** Checks the quorum set of node `a`. The peer `alias` has the same key. */
function check(quorumSet: QuorumSetConfig, peers = ["alias", "b", "c", "d"]) {
  const broadcastPeers = peers.map((name) => peerOf(`mcp://${name}:1/`, keyFor(name)));
  const network = resolveNetworkConfig(
    { broadcastPeers, knownPeers: [], txSourceUrls: [], quorumSet },
    "a:1",
  );
  return findQuorumSplit(network, { responderId: "a:1", publicKey: keyFor("a") })?.what;
}

test("accepts a single node, a ring, a majority and inner sets", () => {
  expect(check(flat(0), [])).toBeUndefined();
  expect(check(flat(1, "b"))).toBeUndefined();
  expect(check(flat(1, "b", "c"))).toBeUndefined();
  expect(check(flat(3, "alias", "b", "c", "d"))).toBeUndefined();
  expect(
    check({ threshold: 1, members: [{ kind: "innerSet", set: flat(2, "b", "c", "d") }] }),
  ).toBeUndefined();
});

test("names two disjoint quorums, whether or not the set lists the node", () => {
  expect(check(flat(1, "b", "c", "d"))).toContain("{a:1, b:1} and {c:1, d:1}");
  expect(check(flat(2, "alias", "b", "c", "d"))).toContain("{a:1, b:1} and {c:1, d:1}");
  expect(check(flat(0), ["b"])).toContain("{a:1} and {b:1}");
});
