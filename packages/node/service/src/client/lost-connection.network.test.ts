import { once } from "node:events";
import { constants, createServer, type ServerHttp2Stream } from "node:http2";
import type { Socket } from "node:net";
import { Code, createClient, type Interceptor } from "@connectrpc/connect";
import { ServiceUri } from "@mobilecoin-ts/wire";
import { Health } from "@mobilecoin-ts/wire/gen/health_pb";
import { describe, expect, test } from "vitest";
import { grpcFrame } from "../grpc-frame.ts";
import { failureOf, testServers } from "../testing/test-servers.ts";

const { cleanups, transportTo } = testServers();
const HEADERS = { "content-type": "application/grpc" };

type Fault = (stream: ServerHttp2Stream, socket: Socket) => void;

/** Returns a connected transport to a server that responds to the first call, and applies a fault to later ones. */
async function connectTo(interceptors: readonly Interceptor[], fault: Fault) {
  const server = createServer().listen(0, "127.0.0.1");
  cleanups.push(() => server.close());
  const connected = new Promise<Socket>((resolve) => server.once("connection", resolve));
  server.on("stream", async (stream: ServerHttp2Stream) => {
    await once(stream.resume(), "end");
    stream.on("error", () => {});
    if (stream.id !== 1) return fault(stream, await connected);
    stream.respond(HEADERS, { waitForTrailers: true });
    stream.once("wantTrailers", () => stream.sendTrailers({ "grpc-status": "0" }));
    stream.end(grpcFrame(new Uint8Array(0)));
  });
  await once(server, "listening");
  const address = server.address();
  const port = typeof address === "object" ? address?.port : undefined;
  const uri = new ServiceUri("consensusClient", `insecure-mc://127.0.0.1:${port}/`);
  const transport = transportTo(uri, { interceptors });
  await createClient(Health, transport).ping({});
  return transport;
}

describe.each<[string, Interceptor[]]>([
  ["the fast path", []],
  ["the library's path", [(next) => next]],
])("a call on %s", (_, interceptors) => {
  test.each<[string, Fault]>([
    ["the connection ends before the response", (_, socket) => socket.destroy()],
    [
      "the connection ends within the response",
      (stream, socket) => {
        stream.respond(HEADERS);
        stream.write(grpcFrame(new Uint8Array(100)).subarray(0, 50), () => socket.destroy());
      },
    ],
    ["the connection is reset", (_, socket) => socket.resetAndDestroy()],
  ])("fails with UNAVAILABLE if %s", async (_, fault) => {
    const client = createClient(Health, await connectTo(interceptors, fault));
    expect(await failureOf(client.ping({}, { timeoutMs: 10_000 }))).toMatchObject({ code: Code.Unavailable });
  });

  test("fails with INTERNAL if the server closes the stream without a response or an error", async () => {
    const client = createClient(Health, await connectTo(interceptors, (stream) => stream.destroy()));
    expect(await failureOf(client.ping({}))).toMatchObject({ code: Code.Internal });
  });

  test.each([
    ["INTERNAL_ERROR", Code.Internal],
    ["HTTP_1_1_REQUIRED", Code.Internal],
    ["REFUSED_STREAM", Code.Unavailable],
    ["CANCEL", Code.Canceled],
    ["ENHANCE_YOUR_CALM", Code.ResourceExhausted],
    ["INADEQUATE_SECURITY", Code.PermissionDenied],
  ] as const)("maps a reset with %s before, within and after the message", async (name, code) => {
    const frame = grpcFrame(Uint8Array.of(8, 1));
    for (const length of [0, frame.length - 1, frame.length]) {
      const transport = await connectTo(interceptors, (stream) => {
        const reset = () => stream.close(constants[`NGHTTP2_${name}`]);
        if (length === 0) return reset();
        stream.on("wantTrailers", () => {}).respond(HEADERS, { waitForTrailers: true });
        stream.write(frame.subarray(0, length), reset);
      });
      const client = createClient(Health, transport);
      expect(await failureOf(client.check({}))).toMatchObject({ code });
      expect(await failureOf(Array.fromAsync(client.watch({})))).toMatchObject({ code });
    }
  });

  test("drops its cookie if the load balancer cannot reach the replica", async () => {
    const cookie = { "set-cookie": "route=1" };
    const transport = await connectTo(interceptors, (stream) =>
      stream.respond({ ":status": 503, ...cookie }, { endStream: true }),
    );
    transport.cookies.store(new Headers(cookie));
    expect(await failureOf(createClient(Health, transport).ping({}))).toMatchObject({
      code: Code.Unavailable,
    });
    expect(transport.cookies.header).toBeUndefined();
  });

  test("fails with CANCELED if the caller closes the transport", async () => {
    const transport = await connectTo(interceptors, () => transport.close());
    expect(await failureOf(createClient(Health, transport).ping({}))).toMatchObject({ code: Code.Canceled });
  });
});
