import { makeOriginBlock } from "@mobilecoin-ts/ledger";
import { VERSION } from "@mobilecoin-ts/service";
import { expect, test } from "vitest";
import { testNode } from "../testing/test-nodes.ts";
import { type NodeStatusParts, nodeStatus } from "./node-status.ts";

const { block } = makeOriginBlock([]);
const [b, stranger] = [testNode("b"), testNode("x")];

function statusOf(parts: Partial<NodeStatusParts> = {}) {
  return nodeStatus({
    store: { blockCount: () => 1n, latestBlock: () => block, blockSignature: () => undefined },
    worker: { status: { behind: false, highestPeerBlock: undefined } },
    signerCheck: { isIsolated: false, unknownKeyPeers: [] },
    forkCheck: { isForked: false, conflicts: [] },
    quorum: { hasQuorum: true, unreachablePeers: [] },
    network: { broadcastPeers: [], knownPeers: [] },
    ...parts,
  });
}

test("has the reference's fields and reports this program's version", () => {
  expect(statusOf()).toEqual({
    block_height: 1,
    version: VERSION,
    broadcast_peer_count: 0,
    known_peer_count: 0,
    sync_status: "synced",
    blocks_behind: 0,
    latest_block_hash: Buffer.from(block.id).toString("hex"),
    latest_block_timestamp: "",
    peers_with_unknown_keys: [],
    block_conflicts: [],
    unreachable_peers: [],
  });
});

test("names the unreachable peers of a node that has no quorum", () => {
  expect(statusOf({ quorum: { hasQuorum: false, unreachablePeers: [b.responderId] } })).toMatchObject({
    sync_status: "no_quorum",
    unreachable_peers: [b.responderId],
  });
});

test("reports how far the network is ahead, counting peers with unknown keys if it hears no others", () => {
  const worker = { status: { behind: true, highestPeerBlock: 5n } };
  expect(statusOf({ worker })).toMatchObject({ sync_status: "catchup", blocks_behind: 4 });
  const unknownKeyPeers = [
    { configured: b, signer: { ...stranger, responderId: b.responderId }, blockIndex: 9n },
  ];
  expect(statusOf({ signerCheck: { isIsolated: true, unknownKeyPeers } })).toMatchObject({
    sync_status: "unknown_keys",
    blocks_behind: 8,
    peers_with_unknown_keys: [{ responder_id: b.responderId }],
  });
});
