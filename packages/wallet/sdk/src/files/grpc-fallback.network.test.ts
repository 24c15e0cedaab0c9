import { mkdtempSync, rmSync } from "node:fs";
import { createServer, type ServerHttp2Session } from "node:http2";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createClient } from "@connectrpc/connect";
import { connectNodeAdapter } from "@connectrpc/connect-node";
import { AccountKey } from "@mobilecoin-ts/account";
import { LedgerStore } from "@mobilecoin-ts/ledger-store";
import { grpcTransport } from "@mobilecoin-ts/service/client";
import { txCodec } from "@mobilecoin-ts/transaction";
import { ServiceUri } from "@mobilecoin-ts/wire";
import { ConsensusClientAPI } from "@mobilecoin-ts/wire/gen/consensus_client_pb";
import { BlockchainAPI } from "@mobilecoin-ts/wire/gen/consensus_common_pb";
import { afterEach, beforeAll, beforeEach, expect, test } from "vitest";
import { connectNetwork } from "../connect/connect-network.ts";
import { httpTransport } from "../connect/http-transport.ts";
import { switchingTransport } from "../connect/switching-transport.ts";
import type { Network } from "../network/network.ts";
import { MemoryFogNetwork } from "../testing/memory-fog-network.ts";
import { MemoryServer, networkOf } from "../testing/memory-server.ts";
import { connectLedger } from "./ledger-connection.ts";

/** A transaction that nodes reject because of its fee. */
const tx = txCodec.decode(new Uint8Array(0));

let memory: MemoryFogNetwork;
let node: MemoryServer;
let network: Network;
let uri: ServiceUri;
let parts: AsyncDisposableStack;
const sessions = new Set<ServerHttp2Session>();

const dropConnections = () => {
  for (const session of sessions) session.destroy();
};
const proposals = () => node.calls.filter((name) => name === "ClientTxPropose").length;

beforeAll(async () => {
  memory = await MemoryFogNetwork.create();
  memory.fund(AccountKey.random().defaultSubaddress, [1n]);
});

// Like a reference node, the server speaks only gRPC over HTTP/2, and responds to HTTP/1.1 with a SETTINGS frame.
beforeEach(async () => {
  node = await MemoryServer.start(memory);
  parts = new AsyncDisposableStack();
  const server = parts.use(
    createServer(connectNodeAdapter({ routes: node.routes, connect: false, grpcWeb: false })),
  );
  server.on("session", (session) => sessions.add(session));
  parts.defer(dropConnections);
  await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
  const address = server.address();
  const port = typeof address === "object" && address !== null ? address.port : 0;
  network = networkOf(memory, new Map([[port, node]]));
  uri = new ServiceUri("consensusClient", network.consensus[0]!);
});

afterEach(() => parts.disposeAsync());

test("names the option if the server speaks only gRPC and there is no fallback", async () => {
  await using connection = connectNetwork(network);
  await expect(connection.propose(tx)).rejects.toMatchObject({
    code: "NodeUnavailable",
    message: expect.stringMatching(/speaks only gRPC.*`fallbackTransport`/),
    data: { taken: "no" },
  });
});

test("a ledger connection switches to gRPC by default, and proposes once", async () => {
  const directory = parts.adopt(mkdtempSync(join(tmpdir(), "grpc-")), (path) =>
    rmSync(path, { recursive: true }),
  );
  await using connection = connectLedger(parts.use(LedgerStore.open(directory, { create: true })), network);
  expect(await connection.propose(tx)).toMatchObject({ accepted: false });
  expect(node.calls).toEqual(["Auth", "ClientTxPropose"]);
});

test("a proposal whose response is lost after the switch has an unknown outcome and is not resent", async () => {
  await using connection = connectNetwork(network, { fallbackTransport: grpcTransport });
  node.onCall = (method) => {
    if (method === "ClientTxPropose") dropConnections();
  };
  await expect(connection.propose(tx)).rejects.toMatchObject({ data: { taken: "unknown" } });
  expect(proposals()).toBe(1);
});

test("never resends a proposal on the other transport", async () => {
  using transport = switchingTransport(httpTransport(uri), () => grpcTransport(uri));
  await expect(createClient(ConsensusClientAPI, transport).clientTxPropose({})).rejects.toThrow();
  expect(proposals()).toBe(0);
});

test("does not switch once the server has responded over HTTP", async () => {
  const responses = [new Response(new Uint8Array(0))];
  const http = httpTransport(uri, {
    fetch: async () => responses.pop() ?? Promise.reject(new Error("reset")),
  });
  using transport = switchingTransport(http, () => grpcTransport(uri));
  const client = createClient(BlockchainAPI, transport);
  await client.getLastBlockInfo({});
  await expect(client.getLastBlockInfo({})).rejects.toThrow("reset");
});

test.each<[string, typeof fetch]>([
  ["closes the connection, as it does with TLS", () => Promise.reject(new Error("other side closed"))],
  ["rejects the content type", async () => new Response(null, { status: 415 })],
  [
    "returns a gRPC error with status 200",
    async () => new Response(null, { headers: { "content-type": "application/grpc", "grpc-status": "12" } }),
  ],
])("switches if the server %s", async (_, fetch) => {
  using transport = switchingTransport(httpTransport(uri, { fetch }), () => grpcTransport(uri));
  await createClient(BlockchainAPI, transport).getLastBlockInfo({});
  expect(node.calls).toEqual(["GetLastBlockInfo"]);
});
