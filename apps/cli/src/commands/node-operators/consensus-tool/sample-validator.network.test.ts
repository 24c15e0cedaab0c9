import { PeerSurvey } from "@mobilecoin-ts/consensus/internal";
import { ed25519PublicKey } from "@mobilecoin-ts/crypto";
import { MetricsRegistry, silentLogger, startAdminServer } from "@mobilecoin-ts/service";
import { ServiceUri } from "@mobilecoin-ts/wire";
import { expect, test, vi } from "vitest";
import { sampleValidator } from "./sample-validator.ts";

const BLOCK_ID = "00".repeat(32);

const identify = (name: string) => ({
  responderId: `${name}.test:8443`,
  publicKey: ed25519PublicKey(new Uint8Array(32).fill(name.charCodeAt(0))),
});

function startAdmin(name: string, status: object) {
  const { responderId, publicKey } = identify(name);
  return startAdminServer(new ServiceUri("admin", "insecure-mca://127.0.0.1:0/"), {
    name,
    id: responderId,
    config: () => ({
      config: { public_key: [...publicKey] },
      network: { quorum_set: { threshold: 0, members: [] }, broadcast_peers: [], tx_source_urls: [] },
      status: { block_height: 1, latest_block_hash: BLOCK_ID, ...status },
    }),
    metrics: new MetricsRegistry(),
    logger: silentLogger,
  });
}

test.for<[string | undefined, object, string]>([
  [undefined, { sync_status: "synced" }, "voting"],
  [undefined, { sync_status: "synced", waiting_reason: "lost" }, "waiting"],
  ["voting", { voting_state: "enclaveUnresponsive" }, "enclaveUnresponsive"],
  ["enclaveUnresponsive", { voting_state: "voting" }, "enclaveUnresponsive"],
])("combines the peer port's state %s with the admin port's status %j", async ([polled, status, state]) => {
  await using a = await startAdmin("a", {});
  await using b = await startAdmin("b", status);
  await using c = await startAdmin("c", status);
  const block = { index: 0n, id: BLOCK_ID };
  const response = { blockCount: 1n, block, signedSlot: 0n, quorumSet: undefined, state: polled, cutOff: [] };
  const silent = { node: identify("c"), failure: "timed out" };
  const withoutAdmin = { node: identify("d"), response };
  using _poll = vi
    .spyOn(PeerSurvey.prototype, "poll")
    .mockResolvedValue([{ node: identify("b"), response }, silent, withoutAdmin]);

  const { signal } = new AbortController();
  const { peers } = await sampleValidator({ admin: a.uri, peerAdmins: [b.uri, c.uri], signal });
  expect(peers[0]?.response).toMatchObject({ state, quorumSet: { members: [] } });
  expect(peers.slice(1)).toEqual([silent, withoutAdmin]);
});
