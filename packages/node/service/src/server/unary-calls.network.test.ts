import { connect } from "node:http2";
import { Code, ConnectError, type ConnectRouter } from "@connectrpc/connect";
import { Health } from "@mobilecoin-ts/wire/gen/health_pb";
import { expect, test } from "vitest";
import { grpcFrame } from "../grpc-frame.ts";
import { testServers } from "../testing/test-servers.ts";

// Calls with an explicit identity encoding header use the library path. All others use the fast path.
const WAYS = [{}, { "grpc-encoding": "identity" }];

const PING = Uint8Array.of(0x0a, 1, 7);
const { serve, cleanups } = testServers();

const routes = (router: ConnectRouter): void => {
  router.service(Health, {
    ping: ({ data }, { requestHeader, responseHeader, responseTrailer, timeoutMs, signal }) => {
      const request = requestHeader.get("wish");
      if (request === "refuse") throw new ConnectError("no: ü %", Code.NotFound, { left: "1" });
      if (request === "fail") throw new Error("a secret");
      if (request === "tell") {
        const milliseconds = timeoutMs() ?? Number.POSITIVE_INFINITY;
        responseHeader.set("seen", `${requestHeader.get("seen")} ${milliseconds <= 5000} ${signal.aborted}`);
        responseTrailer.append("set-cookie", "a=1");
        responseTrailer.append("set-cookie", "b=2");
      }
      return { data };
    },
  });
};

/** Returns the response headers, body and trailers. */
async function responsesTo(body: Uint8Array, headers: Record<string, string> = {}) {
  const server = await serve({ routes, maxRequestBytes: 100 });
  const session = connect(`http://127.0.0.1:${server.port}`);
  cleanups.push(() => session.destroy());
  const responses = WAYS.map((way) => {
    const stream = session.request({
      ":method": "POST",
      ":path": "/grpc.health.v1.Health/Ping",
      "content-type": "application/grpc",
      ...headers,
      ...way,
    });
    return new Promise<unknown[]>((resolve, reject) => {
      const parts: unknown[] = [];
      stream.on("response", ({ date, ...header }) => parts.push({ ...header }));
      stream.on("data", (chunk: Uint8Array) => parts.push([...chunk]));
      stream.on("trailers", (trailers) => parts.push({ ...trailers }));
      stream.on("end", () => resolve(parts)).on("error", reject);
      stream.end(body);
    });
  });
  return Promise.all(responses);
}

test.each([
  ["a message", grpcFrame(PING), {}, "0"],
  ["headers and a deadline", grpcFrame(PING), { wish: "tell", seen: "x", "grpc-timeout": "5S" }, "0"],
  ["a ConnectError", grpcFrame(PING), { wish: "refuse" }, "5"],
  ["an unexpected error, whose message is hidden", grpcFrame(PING), { wish: "fail" }, "13"],
  ["an invalid deadline", grpcFrame(PING), { "grpc-timeout": "soon" }, "3"],
  ["no message", new Uint8Array(0), {}, "12"],
  ["two messages", Uint8Array.of(...grpcFrame(PING), ...grpcFrame(PING)), {}, "12"],
  ["a truncated message", grpcFrame(PING).subarray(0, 6), {}, "13"],
  ["an undecodable message", grpcFrame(Uint8Array.of(8, 1)), {}, "13"],
  ["a compressed message without an encoding header", Uint8Array.of(1, 0, 0, 0, 0), {}, "13"],
  ["an oversized message", grpcFrame(new Uint8Array(101)), {}, "8"],
])("%s gets the same response as from the library", async (_, body, headers, status) => {
  const [short, library] = await responsesTo(body, headers);
  expect(short).toEqual(library);
  expect(short?.at(-1)).toMatchObject({ "grpc-status": status });
});

test.each([
  ["a message", PING, {}, 200],
  ["headers", PING, { wish: "tell", seen: "x" }, 200],
  ["a ConnectError", PING, { wish: "refuse" }, 404],
  ["an unexpected error", PING, { wish: "fail" }, 500],
  ["an undecodable message", Uint8Array.of(8, 1), {}, 400],
  ["an oversized message", new Uint8Array(101), {}, 429],
])("a gateway call with %s gets the same response as from the library", async (_, body, headers, status) => {
  const { port } = await serve({ routes, maxRequestBytes: 100 });
  const [short, library] = await Promise.all(
    WAYS.map(async (way) => {
      const response = await fetch(`http://127.0.0.1:${port}/gw/grpc.health.v1.Health/Ping`, {
        method: "POST",
        headers: Object.assign({ "content-type": "application/x-protobuf" }, headers, way),
        body,
      });
      const names = ["content-type", "set-cookie", "grpc-metadata-seen", "grpc-metadata-left"];
      return [response.status, await response.bytes(), ...names.map((name) => response.headers.get(name))];
    }),
  );
  expect(short).toEqual(library);
  expect(short?.[0]).toBe(status);
});
