import { type AddressInfo, connect, createServer, type Socket } from "node:net";
import { formatNetworkConfig, parseNetworkConfig } from "@mobilecoin-ts/consensus";
import { bytesToHex, ed25519PublicKey, encodeEd25519PublicDer } from "@mobilecoin-ts/crypto";
import { createLogger, MetricsRegistry, startAdminServer } from "@mobilecoin-ts/service";
import { ServiceUri } from "@mobilecoin-ts/wire";
import { base64url } from "@scure/base";
import { expect, onTestFinished, test } from "vitest";
import { AskedNodes } from "./poll-nodes.ts";

const KEY = ed25519PublicKey(new Uint8Array(32).fill(1));
const PEER = ed25519PublicKey(new Uint8Array(32).fill(2));

const network = parseNetworkConfig(
  JSON.stringify({
    broadcast_peers: [`insecure-mcp://peer.example:8443/?consensus-msg-key=${bytesToHex(PEER)}`],
    tx_source_urls: ["https://archive.example/"],
    quorum_set: { threshold: 1, members: [{ type: "Node", args: "peer.example:8443" }] },
  }),
  "json",
);

/** Starts an admin server that responds like a reference node's. */
const startNode = (syncStatus = "catchup") =>
  startAdminServer(new ServiceUri("admin", "insecure-mca://127.0.0.1:0/"), {
    name: "Consensus Service",
    id: "node.example:8443",
    config: () => ({
      config: { message_pubkey: base64url.encode(encodeEd25519PublicDer(KEY)) },
      network: JSON.parse(formatNetworkConfig(network)),
      status: { block_height: 12, sync_status: syncStatus },
    }),
    metrics: new MetricsRegistry(),
    logger: createLogger({ name: "test", level: "error" }),
  });

test("reads a node's quorum set from its admin port, and keeps the last known state when it goes down", async () => {
  const node = await startNode();
  using nodes = new AskedNodes({ uris: [node.uri] });
  const quorumSet = {
    threshold: 1,
    members: [{ kind: "node", node: { responderId: "peer.example:8443", publicKey: PEER } }],
  };
  const identity = { responderId: "node.example:8443", nodeKey: KEY, quorumSet };
  const [status] = await nodes.ask();
  expect(status).toMatchObject({ ...identity, isReachable: true, blockCount: 12n, isBehind: true });
  await node.close({ graceMs: 0 });
  expect(await nodes.ask()).toEqual([{ ...status, isReachable: false }]);
});

test("reports a forked node as forked, and not as behind", async () => {
  const node = await startNode("forked");
  using nodes = new AskedNodes({ uris: [node.uri] });
  const statuses = await nodes.ask();
  await node.close({ graceMs: 0 });
  expect(statuses).toMatchObject([{ isForked: true, isBehind: false }]);
});

test("does not wait for an unresponsive node", async () => {
  const node = await startNode();
  const connections: (readonly [asking: Socket, answering: Socket])[] = [];
  const between = createServer((clientSocket) => {
    const nodeSocket = connect(node.uri.port, "127.0.0.1");
    clientSocket.pipe(nodeSocket).pipe(clientSocket);
    connections.push([clientSocket.on("error", () => {}), nodeSocket.on("error", () => {})]);
  });
  await new Promise<void>((resolve) => between.listen(0, "127.0.0.1", resolve));
  const { port } = between.address() as AddressInfo;
  onTestFinished(async () => {
    for (const connection of connections.flat()) connection.destroy();
    between.close();
    await node.close({ graceMs: 0 });
  });
  using nodes = new AskedNodes({ uris: [new ServiceUri("admin", `insecure-mca://127.0.0.1:${port}/`)] });
  const statuses = await nodes.ask();
  expect(statuses).toMatchObject([{ isReachable: true }]);
  for (const [clientSocket, nodeSocket] of connections) nodeSocket.unpipe(clientSocket);
  // Waiting for the timeout would have marked the node as unreachable.
  expect(await nodes.ask()).toEqual(statuses);
});
