import { Code, createClient, type Interceptor } from "@connectrpc/connect";
import {
  Metadata,
  Server,
  ServerCredentials,
  type ServerUnaryCall,
  type sendUnaryData,
  status,
} from "@grpc/grpc-js";
import { ServiceUri } from "@mobilecoin-ts/wire";
import { Health } from "@mobilecoin-ts/wire/gen/health_pb";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { failureOf, testServers } from "../testing/test-servers.ts";

// Calls the official gRPC server through the fast path and, for comparison, through the library path, which calls with
// interceptors use.

const same = (bytes: Buffer): Buffer => bytes;
const method = (name: string) => ({
  path: `/grpc.health.v1.Health/${name}`,
  requestStream: false,
  responseStream: false,
  requestSerialize: same,
  requestDeserialize: same,
  responseSerialize: same,
  responseDeserialize: same,
});

type Call = ServerUnaryCall<Buffer, Buffer>;

const cancelled: (() => void)[] = [];

/** Echoes the request and its metadata, unless a header requests different behavior. */
function ping(call: Call, respond: sendUnaryData<Buffer>): void {
  const [request] = call.metadata.get("wish");
  const trailer = new Metadata();
  trailer.set("left", "1");
  if (request === "refuse") respond({ code: status.NOT_FOUND, details: "nothing: ü %", metadata: trailer });
  else if (request === "wait") call.on("cancelled", () => cancelled.shift()?.());
  else {
    const header = new Metadata();
    header.set("seen", call.metadata.get("seen").join());
    call.sendMetadata(header);
    respond(null, call.request, trailer);
  }
}

const through: Interceptor = (next) => (request) => next(request);

describe.each([
  ["the fast path", []],
  ["the library path", [through]],
])("%s", (_, interceptors) => {
  const { clientOf, transportTo } = testServers();
  const server = new Server();
  let uri: ServiceUri;
  beforeAll(async () => {
    server.addService({ ping: method("Ping") }, { ping });
    const port = await new Promise<number>((resolve, reject) =>
      server.bindAsync("127.0.0.1:0", ServerCredentials.createInsecure(), (error, bound) =>
        error === null ? resolve(bound) : reject(error),
      ),
    );
    uri = new ServiceUri("consensusPeer", `insecure-mcp://127.0.0.1:${port}/`);
  });
  afterAll(() => server.forceShutdown());

  /** Returns a client with an open connection, because the first call always uses the library path. */
  async function connected(maxResponseBytes = 100) {
    const client = clientOf(uri, { interceptors, maxResponseBytes });
    await client.ping({});
    return client;
  }

  test("carries messages and metadata in both directions", async () => {
    const client = await connected();
    const received: (string | null)[] = [];
    const data = Uint8Array.of(1, 2, 3);
    const response = await client.ping(
      { data },
      {
        headers: { seen: "a" },
        onHeader: (headers) => received.push(headers.get("seen")),
        onTrailer: (trailers) => received.push(trailers.get("left")),
      },
    );
    expect(response.data).toEqual(data);
    expect(received).toEqual(["a", "1"]);
  });

  test("reports why a call was rejected", async () => {
    const error = await failureOf((await connected()).ping({}, { headers: { wish: "refuse" } }));
    expect(error).toMatchObject({ code: Code.NotFound, rawMessage: "nothing: ü %" });
    expect(error.metadata.get("left")).toBe("1");
  });

  test("ends calls that time out or are canceled", async () => {
    const client = await connected();
    const seen = Promise.withResolvers<void>();
    cancelled.push(seen.resolve);
    const late = failureOf(client.ping({}, { headers: { wish: "wait" }, timeoutMs: 50 }));
    expect(await late).toMatchObject({ code: Code.DeadlineExceeded, rawMessage: "the operation timed out" });
    await seen.promise;
    const ending = new AbortController();
    const unwanted = failureOf(client.ping({}, { headers: { wish: "wait" }, signal: ending.signal }));
    ending.abort();
    expect(await unwanted).toMatchObject({ code: Code.Canceled });
  });

  test("accepts responses up to the size limit and rejects larger ones", async () => {
    const client = await connected();
    expect((await client.ping({ data: new Uint8Array(98) })).data).toHaveLength(98);
    expect(await failureOf(client.ping({ data: new Uint8Array(99) }))).toMatchObject({
      code: Code.ResourceExhausted,
    });
  });

  test("returns UNIMPLEMENTED for an unknown method and UNAVAILABLE for a closed connection", async () => {
    const transport = transportTo(uri, { interceptors });
    const client = createClient(Health, transport);
    await client.ping({});
    expect(await failureOf(client.check({}))).toMatchObject({ code: Code.Unimplemented });
    const waiting = failureOf(client.ping({}, { headers: { wish: "wait" } }));
    transport.close();
    expect([Code.Unavailable, Code.Canceled]).toContain((await waiting).code);
  });
});
