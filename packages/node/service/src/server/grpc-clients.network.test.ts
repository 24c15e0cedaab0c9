import { type ClientHttp2Session, connect } from "node:http2";
import { deflateSync, gzipSync } from "node:zlib";
import { Code, ConnectError, type ConnectRouter, createClient } from "@connectrpc/connect";
import { createConnectTransport, createGrpcWebTransport } from "@connectrpc/connect-node";
import { Client, compressionAlgorithms, credentials, type ServiceError } from "@grpc/grpc-js";
import { Health } from "@mobilecoin-ts/wire/gen/health_pb";
import { afterEach, describe, expect, test } from "vitest";
import { type RunningServer, type ServerOptions, startServer } from "./start-server.ts";

// Tests interoperability with third-party clients: the official gRPC client, and raw frames that follow the
// specification.

const PING = "/grpc.health.v1.Health/Ping";

const cleanups: (() => unknown)[] = [];
afterEach(async () => {
  for (const cleanup of cleanups.splice(0).reverse()) await cleanup();
});

const echo = (router: ConnectRouter): void => {
  router.service(Health, { ping: ({ data }) => ({ data }) });
};

async function serve(options: Partial<ServerOptions> = {}): Promise<RunningServer> {
  const server = await startServer({ listen: { host: "127.0.0.1", port: 0 }, routes: echo, ...options });
  cleanups.push(() => server.close({ graceMs: 0 }));
  return server;
}

/** Calls a method with the official gRPC client, using raw bytes as messages. */
function caller(server: RunningServer, encoding = compressionAlgorithms.identity) {
  const client = new Client(`127.0.0.1:${server.port}`, credentials.createInsecure(), {
    "grpc.default_compression_algorithm": encoding,
  });
  cleanups.push(() => client.close());
  const same = (bytes: Buffer): Buffer => bytes;
  return (path: string, message: Uint8Array) =>
    new Promise<Uint8Array | ServiceError>((resolve) => {
      client.makeUnaryRequest(path, same, same, Buffer.from(message), (error, response) =>
        resolve(error ?? response ?? new Uint8Array(0)),
      );
    });
}

/** Encodes a `PingRequest` or `PingResponse` with the given number of zero bytes. */
function pingOf(length: number): Uint8Array {
  const head = [0x0a];
  for (let rest = length; ; rest >>>= 7) {
    head.push((rest & 127) | (rest > 127 ? 128 : 0));
    if (rest <= 127) break;
  }
  return Uint8Array.of(...head, ...new Uint8Array(length));
}

function connection(server: RunningServer): ClientHttp2Session {
  const session = connect(`http://127.0.0.1:${server.port}`);
  session.on("error", () => {});
  cleanups.push(() => session.destroy());
  return session;
}

/**
 * Sends one message flagged as compressed. Returns the response headers and trailers, and the number of frames they
 * arrived in.
 */
function send(session: ClientHttp2Session, path: string, encoding: string | undefined, message: Uint8Array) {
  const stream = session.request({
    ":method": "POST",
    ":path": path,
    "content-type": "application/grpc",
    te: "trailers",
    ...(encoding === undefined ? {} : { "grpc-encoding": encoding }),
  });
  const body = new Uint8Array(5 + message.length);
  body[0] = 1;
  new DataView(body.buffer).setUint32(1, message.length);
  body.set(message, 5);
  return new Promise<Record<string, unknown>>((resolve, reject) => {
    let seen = { blocks: 0 };
    const see = (headers: object) => {
      seen = { ...seen, ...headers, blocks: seen.blocks + 1 };
    };
    stream.on("response", see).on("trailers", see).on("error", reject);
    stream.on("close", () => resolve(seen));
    stream.resume().end(body);
  });
}

describe("an unknown method", () => {
  test.each(["/grpc.health.v1.Health/Nothing", "/no.such.Service/Ping", "/", "/Ping?a=%20"])(
    "%s returns UNIMPLEMENTED to the official gRPC client",
    async (path) => {
      const call = caller(await serve());
      const responses = [await call(path, pingOf(3)), await call(path, new Uint8Array(300_000))];
      expect(responses).toMatchObject([{ code: Code.Unimplemented }, { code: Code.Unimplemented }]);
      expect(await call(PING, pingOf(3))).toEqual(Buffer.from(pingOf(3)));
    },
  );

  test("gets a trailers-only response", async () => {
    const response = await send(connection(await serve()), "/a.B/C", undefined, pingOf(3));
    expect(response).toMatchObject({
      ":status": 200,
      "content-type": "application/grpc",
      "grpc-status": "12",
      "grpc-message": "unknown method /a.B/C",
      blocks: 1,
    });
  });

  test("returns UNIMPLEMENTED to gRPC-web and Connect, including browsers, and HTTP 404 to other clients", async () => {
    const server = await serve({ cors: { origins: "*" }, routes: () => {} });
    const baseUrl = `http://127.0.0.1:${server.port}`;
    const transports = (["1.1", "2"] as const).flatMap((httpVersion) => [
      createGrpcWebTransport({ baseUrl, httpVersion }),
      createConnectTransport({ baseUrl, httpVersion }),
    ]);
    for (const transport of transports) {
      const failure = await createClient(Health, transport).ping({}).catch(ConnectError.from);
      expect(failure).toMatchObject({ code: Code.Unimplemented });
    }
    const post = (type: string) =>
      fetch(baseUrl + PING, {
        method: "POST",
        headers: { "content-type": type, origin: "https://wallet.example" },
      });
    const page = await post("application/grpc-web+proto");
    expect([page.status, page.headers.get("grpc-status")]).toEqual([200, "12"]);
    expect(page.headers.get("access-control-allow-origin")).toBe("*");
    expect(page.headers.get("access-control-expose-headers")?.toLowerCase()).toContain("grpc-status");
    expect((await post("application/json")).status).toBe(404);
    expect((await fetch(baseUrl + PING)).status).toBe(404);
  });
});

test("returns RESOURCE_EXHAUSTED to gRPC clients for oversized headers", async () => {
  const server = await serve({ maxHeaderBytes: 2000 });
  const response = await send(connection(server), `${PING}?${"x".repeat(2000)}`, undefined, pingOf(3));
  expect(response).toMatchObject({ ":status": 200, "grpc-status": "8" });
});

describe("compressed requests", () => {
  test.each(["identity", "deflate", "gzip"] as const)("%s is accepted", async (encoding) => {
    const call = caller(await serve(), compressionAlgorithms[encoding]);
    expect(await call(PING, pingOf(100_000))).toEqual(Buffer.from(pingOf(100_000)));
  });

  test("responses list the accepted encodings and are not compressed", async () => {
    const response = await send(connection(await serve()), PING, "gzip", gzipSync(pingOf(3)));
    expect(response).toMatchObject({
      "grpc-status": "0",
      "grpc-accept-encoding": "identity,deflate,gzip",
    });
    expect(response).not.toHaveProperty("grpc-encoding");
  });

  test("an unknown encoding returns UNIMPLEMENTED, and a mismatched one INTERNAL", async () => {
    const session = connection(await serve());
    const unknown = await send(session, PING, "snappy", pingOf(3));
    expect(unknown).toMatchObject({ "grpc-status": "12" });
    expect(String(unknown["grpc-accept-encoding"])).toContain("deflate");
    expect(String(unknown["grpc-accept-encoding"])).not.toContain("snappy");
    expect(await send(session, PING, "deflate", gzipSync(pingOf(3)))).toMatchObject({ "grpc-status": "13" });
    expect(await send(session, PING, undefined, pingOf(3))).toMatchObject({ "grpc-status": "13" });
    expect(await send(session, PING, "identity", pingOf(3))).toMatchObject({ "grpc-status": "13" });
  });

  test("a message that exceeds the limit after decompression returns RESOURCE_EXHAUSTED", async () => {
    const session = connection(await serve({ maxRequestBytes: 100_000 }));
    const responses = [
      await send(session, PING, "deflate", deflateSync(pingOf(99_996))),
      await send(session, PING, "deflate", deflateSync(pingOf(99_997))),
      await send(session, PING, "gzip", gzipSync(new Uint8Array(50_000_000))),
    ];
    expect(responses.map((response) => response["grpc-status"])).toEqual(["0", "8", "8"]);
  });

  test("count toward the listener's memory limit at their decompressed size", async () => {
    const gate = Promise.withResolvers<void>();
    const server = await serve({
      maxRequestMemory: 1_000_000,
      routes: (router) => {
        router.service(Health, {
          ping: async () => {
            await gate.promise;
            return {};
          },
        });
      },
    });
    const [greedy, modest] = [connection(server), connection(server)];
    const ended = new Promise((resolve) => greedy.once("close", resolve));
    const response = send(modest, PING, "gzip", gzipSync(pingOf(1000)));
    const small = gzipSync(pingOf(100_000));
    for (let i = 0; i < 12; i++) void send(greedy, PING, "gzip", small).catch(() => {});
    await ended;
    gate.resolve();
    expect(await response).toMatchObject({ "grpc-status": "0" });
  });
});
