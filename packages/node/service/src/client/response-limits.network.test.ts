import { once } from "node:events";
import { createServer, type ServerHttp2Stream } from "node:http2";
import type { AddressInfo } from "node:net";
import { EmptySchema } from "@bufbuild/protobuf/wkt";
import { Code, createClient } from "@connectrpc/connect";
import { ServiceUri } from "@mobilecoin-ts/wire";
import { BlockchainAPI } from "@mobilecoin-ts/wire/gen/consensus_common_pb";
import { ConsensusPeerAPI } from "@mobilecoin-ts/wire/gen/consensus_peer_pb";
import { Health } from "@mobilecoin-ts/wire/gen/health_pb";
import { describe, expect, test } from "vitest";
import { grpcFrame } from "../grpc-frame.ts";
import { failureOf, testServers } from "../testing/test-servers.ts";

const { cleanups, serve, transportTo } = testServers();

/** Returns a message whose field 1 contains `contents`. */
function inFirstField(contents: Uint8Array): Uint8Array {
  const length = [0, 7, 14, 21].map((shift) => ((contents.length >> shift) & 127) | (shift < 21 ? 128 : 0));
  return Buffer.concat([Buffer.of(0x0a, ...length), contents]);
}

const unknownFields = (count: number) => Buffer.alloc(2 * count, Uint8Array.of(0x7a, 0));

/** Starts a server that responds to pings with an empty message, and to all other calls with `body`. */
async function serveBytes(body: Uint8Array): Promise<ServiceUri> {
  const server = createServer({ maxSessionMemory: 100 }).on(
    "stream",
    (stream: ServerHttp2Stream, headers) => {
      // The client resets the stream of a response that it rejects.
      stream.on("error", () => {}).resume();
      stream.respond({ ":status": 200, "content-type": "application/grpc" }, { waitForTrailers: true });
      stream.on("wantTrailers", () => stream.sendTrailers({ "grpc-status": "0" }));
      stream.end(headers[":path"]?.endsWith("/Ping") ? grpcFrame(new Uint8Array(0)) : body);
    },
  );
  await once(server.listen(0, "127.0.0.1"), "listening");
  cleanups.push(() => server.close());
  const { port } = server.address() as AddressInfo;
  return new ServiceUri("consensusPeer", `insecure-mcp://127.0.0.1:${port}/`);
}

describe.each([
  ["a connection's first call", false],
  ["a later call", true],
])("%s", (_name, isConnected) => {
  async function connectTo(message: Uint8Array, maxResponseBytes?: number) {
    const uri = await serveBytes(grpcFrame(message));
    const transport = transportTo(uri, maxResponseBytes === undefined ? {} : { maxResponseBytes });
    if (isConnected) await createClient(Health, transport).ping({});
    return transport;
  }

  test("rejects too many nested fields, even if the caller leaves them encoded, and the connection survives", async () => {
    for (const output of [BlockchainAPI.method.getBlocks.output, EmptySchema]) {
      const transport = await connectTo(inFirstField(unknownFields(200_000)));
      const method = { ...BlockchainAPI.method.getBlocks, output };
      const error = await failureOf(transport.unary(method, undefined, undefined, undefined, {}));
      expect(error.message).toMatch(/^\[resource_exhausted\] BlocksResponse: has more than \d+ fields/);
      await createClient(Health, transport).ping({});
    }
  });

  test("has its method's size limit, unless the transport sets one", async () => {
    const long = inFirstField(inFirstField(new Uint8Array(4 * 2 ** 20)));
    const open = async (maxBytes?: number) => createClient(ConsensusPeerAPI, await connectTo(long, maxBytes));
    expect((await failureOf((await open()).getLatestMsg({}))).code).toBe(Code.ResourceExhausted);
    expect((await (await open()).getTxs({})).payload.case).toBe("success");
    expect((await (await open(long.length)).getLatestMsg({})).payload).toHaveLength(long.length - 5);
  });

  test("disturbs neither pending nor later calls if its response is oversized", async () => {
    const release = Promise.withResolvers<void>();
    const { uri } = await serve({
      routes: (router) =>
        router.service(Health, {
          ping: ({ data: [mib = 0] }) => ({ data: new Uint8Array(mib * 2 ** 20) }),
          check: () => release.promise.then(() => ({})),
        }),
    });
    const client = createClient(Health, transportTo(uri));
    if (isConnected) await client.ping({});
    const pending = client.check({});
    expect((await failureOf(client.ping({ data: Uint8Array.of(33) }))).rawMessage).toContain(
      "is larger than",
    );
    expect((await client.ping({ data: Uint8Array.of(1) })).data).toHaveLength(2 ** 20);
    release.resolve();
    await pending;
  });
});

test("each message of a stream is checked", async () => {
  const frames = [unknownFields(1), unknownFields(200_000)].map(grpcFrame);
  const client = createClient(Health, transportTo(await serveBytes(Buffer.concat(frames))));
  const messages = client.watch({})[Symbol.asyncIterator]();
  expect((await messages.next()).done).toBe(false);
  expect((await failureOf(messages.next())).code).toBe(Code.ResourceExhausted);
});

test("a stream that ends within a message fails", async () => {
  const client = createClient(
    Health,
    transportTo(await serveBytes(grpcFrame(unknownFields(2)).subarray(0, -1))),
  );
  expect((await failureOf(Array.fromAsync(client.watch({})))).rawMessage).toContain("incomplete envelope");
});

test("closing a transport ends the calls on a connection that an oversized response has retired", async () => {
  const { uri } = await serve({
    routes: (router) =>
      router.service(Health, {
        ping: () => ({ data: new Uint8Array(100) }),
        check: () => new Promise(() => {}),
      }),
  });
  const transport = transportTo(uri, { maxResponseBytes: 10 });
  const client = createClient(Health, transport);
  const pending = failureOf(client.check({}));
  await failureOf(client.ping({}));
  await failureOf(client.ping({}));
  transport.close();
  expect((await pending).code).toBe(Code.Canceled);
});
