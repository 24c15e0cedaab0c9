import { once } from "node:events";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { type IncomingMessage, request } from "node:http";
import { connect } from "node:http2";
import { connect as connectTcp } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { Readable } from "node:stream";
import { pipeline } from "node:stream/promises";
import { Code } from "@connectrpc/connect";
import { Health } from "@mobilecoin-ts/wire/gen/health_pb";
import { describe, expect, test, vi } from "vitest";
import { grpcFrame } from "../grpc-frame.ts";
import { httpApp, nodeRoute, send, startHttpServer } from "../http/index.ts";
import { MetricsRegistry } from "../metrics.ts";
import { closed, failureOf, testServers } from "../testing/test-servers.ts";
import { staticFiles } from "./static-files.ts";

const { cleanups, clientOf, serve } = testServers();

const MIB = 1024 * 1024;
/** More than the kernel buffers for a connection whose client has stopped reading. */
const LARGE_MIB = 32;
const CONTENT = new Uint8Array(LARGE_MIB * MIB);
const PING = "/grpc.health.v1.Health/Ping";

interface Download {
  readonly isRejected: boolean;
  readonly body: Readable;
}

/** Starts a server, and returns a function that requests a number of MiB without reading them. */
type Start = (metrics: MetricsRegistry) => Promise<(mib: number) => Promise<Download>>;

/** Starts a server whose Ping returns as many MiB as the request's byte, and which has room for one large response. */
function serveRpc(metrics: MetricsRegistry, maxUnsentBytes = 4 * MIB) {
  return serve({
    metrics,
    maxUnsentBytes,
    keepAliveIntervalMs: 3_600_000,
    routes: (router) =>
      router.service(Health, { ping: ({ data }) => ({ data: CONTENT.subarray(0, (data[0] ?? 0) * MIB) }) }),
  });
}

function encodePing(type: string, mib: number): Uint8Array {
  const message = Uint8Array.of(0x0a, 1, mib);
  return type.includes("grpc") ? grpcFrame(message) : message;
}

/** Sends all requests on one connection, as a proxy does. */
function overHttp2(type: string, maxUnsentBytes?: number): Start {
  return async (metrics) => {
    const session = connect(`http://127.0.0.1:${(await serveRpc(metrics, maxUnsentBytes)).port}`, {
      maxSessionMemory: 1000,
    });
    cleanups.push(() => session.destroy());
    await once(session, "connect");
    session.setLocalWindowSize(2 ** 30);
    return async (mib) => {
      const sent = encodePing(type, mib);
      const headers = { ":method": "POST", ":path": PING, "content-type": type };
      const body = session.request({ ...headers, "content-length": sent.length }).end(sent);
      body.on("error", () => {});
      const [received] = await once(body, "response");
      if (type === "application/grpc" && received["grpc-status"] === undefined) {
        // An error arrives in the trailers, after an empty body.
        await once(body, "readable");
        return { isRejected: body.readableLength === 0, body };
      }
      return { isRejected: received[":status"] === 429 || received["grpc-status"] === "8", body };
    };
  };
}

async function requestHttp1(port: number, path: string, type?: string, sent?: Uint8Array): Promise<Download> {
  const post = type === undefined ? {} : { method: "POST", headers: { "content-type": type } };
  const outgoing = request({ host: "127.0.0.1", port, path, agent: false, ...post }).end(sent);
  cleanups.push(() => outgoing.destroy());
  const body = await new Promise<IncomingMessage>((resolve, reject) =>
    outgoing.on("response", resolve).on("error", reject),
  );
  body.on("error", () => {});
  return { isRejected: body.statusCode !== 200 || body.headers["grpc-status"] === "8", body };
}

function overHttp1(type: string): Start {
  return async (metrics) => {
    const { port } = await serveRpc(metrics);
    return (mib) => requestHttp1(port, PING, type, encodePing(type, mib));
  };
}

async function serveHttp(metrics: MetricsRegistry) {
  const directory = mkdtempSync(join(tmpdir(), "unsent-"));
  cleanups.push(() => rmSync(directory, { recursive: true }));
  for (const mib of [0, 2, LARGE_MIB])
    writeFileSync(join(directory, `${mib}`), CONTENT.subarray(0, mib * MIB));
  const slices = Array.from({ length: LARGE_MIB * 16 }, () => CONTENT.subarray(0, MIB / 16));
  const app = httpApp()
    .use(nodeRoute(staticFiles(directory, "/file/")))
    .all("/sent/:mib", (c) =>
      send(c, 200, "text/plain", CONTENT.subarray(0, Number(c.req.param("mib")) * MIB)),
    )
    .get(
      "/streamed/:mib",
      nodeRoute((_, response) => pipeline(Readable.from(slices), response).catch(() => {})),
    );
  const server = await startHttpServer({ host: "127.0.0.1", port: 0, app, metrics, maxUnsentBytes: 4 * MIB });
  cleanups.push(() => server.close({ graceMs: 0 }));
  return server;
}

function fromRoute(route: string): Start {
  return async (metrics) => {
    const { port } = await serveHttp(metrics);
    return (mib) => requestHttp1(port, `/${route}/${mib}`);
  };
}

const BUFFERED: Record<string, Start> = {
  "gRPC over HTTP/2": overHttp2("application/grpc"),
  "gRPC-web over HTTP/2": overHttp2("application/grpc-web"),
  "Connect over HTTP/2": overHttp2("application/proto"),
  "a gateway call over HTTP/2": overHttp2("application/x-protobuf"),
  "gRPC-web over HTTP/1.1": overHttp1("application/grpc-web"),
  "Connect over HTTP/1.1": overHttp1("application/proto"),
  "a gateway call over HTTP/1.1": overHttp1("application/x-protobuf"),
  "an HTTP route": fromRoute("sent"),
  "a static file": fromRoute("file"),
};

async function readMetric(metrics: MetricsRegistry, name: string): Promise<number> {
  const line = (await metrics.text()).split("\n").find((text) => text.startsWith(`${name} `));
  return Number(line?.slice(name.length) ?? 0);
}

const countDropped = (metrics: MetricsRegistry, reason: string) =>
  readMetric(metrics, `unsent_responses_dropped_total{reason="${reason}"}`);

const waitUntilReleased = (metrics: MetricsRegistry) =>
  expect.poll(() => readMetric(metrics, "unsent_response_bytes")).toBe(0);

/** Reads at least `limit` bytes or the rest of a body, and returns their number. */
async function read(body: Readable, limit = Number.POSITIVE_INFINITY): Promise<number> {
  let length = 0;
  for await (const chunk of body.iterator({ destroyOnReturn: false })) {
    length += chunk.length;
    if (length >= limit) break;
  }
  return length;
}

function stopTimers(): void {
  vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout"] });
  cleanups.push(() => vi.useRealTimers());
}

describe.for(Object.entries(BUFFERED))("%s", ([, start]) => {
  test("rejects only large responses while the budget is full", async () => {
    const metrics = new MetricsRegistry();
    const download = await start(metrics);
    const stalled = await download(LARGE_MIB);
    expect(stalled.isRejected).toBe(false);
    expect(await readMetric(metrics, "unsent_response_bytes")).toBeGreaterThanOrEqual(LARGE_MIB * MIB);

    expect((await download(2)).isRejected).toBe(true);
    expect((await download(0)).isRejected).toBe(false);
    expect(await countDropped(metrics, "rejected")).toBe(1);

    stalled.body.destroy();
    await waitUntilReleased(metrics);
    expect(await read((await download(2)).body)).toBeGreaterThanOrEqual(2 * MIB);
    await waitUntilReleased(metrics);
  });
});

describe.for(Object.entries({ ...BUFFERED, "a streamed route": fromRoute("streamed") }))(
  "%s",
  ([, start]) => {
    test("cancels a response that stalls, and serves the next one", async () => {
      const metrics = new MetricsRegistry();
      const download = await start(metrics);
      stopTimers();
      const { body } = await download(LARGE_MIB);
      await expect
        .poll(() => {
          vi.advanceTimersByTime(120_000);
          return countDropped(metrics, "stalled");
        })
        .toBe(1);
      await waitUntilReleased(metrics);
      expect(await read(body).catch(() => 0)).toBeLessThan(LARGE_MIB * MIB);
      expect(await read((await download(2)).body)).toBeGreaterThanOrEqual(2 * MIB);
    });

    test("completes a download that takes longer than the stall timeout", async () => {
      const download = await start(new MetricsRegistry());
      stopTimers();
      const { body } = await download(LARGE_MIB);
      vi.advanceTimersByTime(119_000);
      const first = await read(body, 12 * MIB);
      vi.advanceTimersByTime(119_000);
      expect(first + (await read(body))).toBeGreaterThanOrEqual(LARGE_MIB * MIB);
    });
  },
);

test("a rejected gRPC call fails with RESOURCE_EXHAUSTED", async () => {
  const server = await serveRpc(new MetricsRegistry());
  await requestHttp1(server.port, PING, "application/proto", encodePing("proto", LARGE_MIB));
  const error = await failureOf(clientOf(server.uri).ping({ data: Uint8Array.of(2) }));
  expect(error.code).toBe(Code.ResourceExhausted);
});

test("an HTTP/2 connection accepts calls while 100 of its downloads are stalled", async () => {
  const download = await overHttp2("application/grpc", 1024 * MIB)(new MetricsRegistry());
  for (let i = 0; i < 100; i++) expect((await download(1)).isRejected).toBe(false);
});

test("a response to POST is never rejected, and evicts the oldest such response instead", async () => {
  const metrics = new MetricsRegistry();
  const { port } = await serveHttp(metrics);
  const get = await requestHttp1(port, `/sent/${LARGE_MIB}`);
  const oldest = await requestHttp1(port, `/sent/${LARGE_MIB}`, "text/plain");
  const newest = await requestHttp1(port, `/sent/${LARGE_MIB}`, "text/plain");
  await expect(read(oldest.body)).rejects.toThrow();
  expect([await read(get.body), await read(newest.body)]).toEqual([CONTENT.length, CONTENT.length]);
  expect(await countDropped(metrics, "evicted")).toBe(1);
});

test("pipelined responses count toward the budget, and are released with their connection", async () => {
  const metrics = new MetricsRegistry();
  const socket = connectTcp((await serveHttp(metrics)).port, "127.0.0.1").on("error", () => {});
  socket.write(`GET /sent/${LARGE_MIB} HTTP/1.1\r\nhost: a\r\n\r\n`.repeat(5));
  await expect.poll(() => countDropped(metrics, "evicted")).toBe(1);
  await closed(socket);
  await waitUntilReleased(metrics);
});
