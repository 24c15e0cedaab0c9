import { Agent, request } from "node:http";
import { buffer } from "node:stream/consumers";
import { Code, createClient } from "@connectrpc/connect";
import { createGrpcWebTransport } from "@connectrpc/connect-node";
import { Health } from "@mobilecoin-ts/wire/gen/health_pb";
import { describe, expect, test } from "vitest";
import { MetricsRegistry } from "../metrics.ts";
import { DATA, echo, failureOf, testServers } from "../testing/test-servers.ts";
import { type RunningServer, startServer } from "./start-server.ts";

const { clientOf, dial, serve } = testServers();

describe("a single plaintext port", () => {
  test("serves gRPC over HTTP/2", async () => {
    const server = await serve();
    expect((await clientOf(server.uri).ping({ data: DATA })).data).toEqual(DATA);
  });

  test.each(["1.1", "2"] as const)("serves gRPC-web over HTTP/%s", async (httpVersion) => {
    const server = await serve();
    const transport = createGrpcWebTransport({ baseUrl: `http://127.0.0.1:${server.port}`, httpVersion });
    expect((await createClient(Health, transport).ping({ data: DATA })).data).toEqual(DATA);
  });

  test("serves a browser's fetch and its preflight request", async () => {
    const server = await serve({ cors: { origins: "*" } });
    const url = `http://127.0.0.1:${server.port}/grpc.health.v1.Health/Ping`;
    const headers = {
      "content-type": "application/grpc-web+proto",
      "x-grpc-web": "1",
      origin: "https://wallet.example",
    };
    const question = await fetch(url, {
      method: "OPTIONS",
      headers: { origin: "https://wallet.example", "access-control-request-method": "POST" },
    });
    expect([question.status, question.headers.get("access-control-allow-origin")]).toEqual([204, "*"]);
    expect(question.headers.get("access-control-allow-headers")).toContain("chain-id");
    const body = Uint8Array.of(0, 0, 0, 0, 5, 0x0a, 3, 1, 2, 3);
    const response = await fetch(url, { method: "POST", headers, body });
    const bytes = new Uint8Array(await response.arrayBuffer());
    expect(response.headers.get("access-control-allow-origin")).toBe("*");
    expect(bytes.subarray(0, body.length)).toEqual(body);
    expect(new TextDecoder().decode(bytes.subarray(body.length))).toContain("grpc-status: 0");
  });

  test("lets only the listed origins read responses, and none by default", async () => {
    const named = await serve({ cors: { origins: ["https://a.example"] } });
    const closedServer = await serve();
    const allowed = async (server: RunningServer, origin: string) => {
      const url = `http://127.0.0.1:${server.port}/grpc.health.v1.Health/Ping`;
      const response = await fetch(url, {
        method: "POST",
        headers: { origin, "content-type": "application/proto" },
      });
      await response.arrayBuffer();
      return response.headers.get("access-control-allow-origin");
    };
    expect(await allowed(named, "https://a.example")).toBe("https://a.example");
    expect(await allowed(named, "https://b.example")).toBeNull();
    expect(await allowed(closedServer, "https://a.example")).toBeNull();
  });

  test("detects HTTP/1.1 when the bytes arrive one at a time", async () => {
    const server = await serve();
    const socket = dial(server);
    let response = "";
    socket.on("data", (chunk: Uint8Array) => {
      response += new TextDecoder().decode(chunk);
    });
    for (const character of "POST / HTTP/1.1\r\nhost: a\r\n\r\n") {
      socket.write(character);
      await new Promise((resolve) => setImmediate(resolve));
    }
    await expect.poll(() => response.includes("HTTP/1.1 4")).toBe(true);
  });

  test.each([
    ["h2c", "content-length"],
    ["h2c", "transfer-encoding"],
    ["websocket", "content-length"],
  ])("ignores an offer to upgrade to %s and reads the body by its %s", async (upgrade, framing) => {
    const server = await serve();
    const agent = new Agent({ keepAlive: true, maxSockets: 1 });
    const message = Buffer.of(0x0a, 3, 1, 2, 3);
    const headers = {
      "content-type": "application/x-protobuf",
      connection: "Upgrade, HTTP2-Settings",
      upgrade,
      "http2-settings": "AAMAAABk",
      [framing]: framing === "content-length" ? message.length : "chunked",
    };
    const url = `http://127.0.0.1:${server.port}/grpc.health.v1.Health/Ping`;
    const ping = () =>
      new Promise((resolve, reject) => {
        const sent = request(url, { method: "POST", headers, agent }, async (response) =>
          resolve({ body: await buffer(response), reusedSocket: sent.reusedSocket }),
        );
        sent.on("error", reject).flushHeaders();
        // Java's HttpClient sends the body in a later packet than the headers.
        setTimeout(() => sent.end(message), 10);
      });
    expect(await ping()).toEqual({ body: message, reusedSocket: false });
    expect(await ping()).toEqual({ body: message, reusedSocket: true });
    agent.destroy();
  });

  test("rejects unknown paths and methods", async () => {
    const server = await serve();
    expect((await fetch(`http://127.0.0.1:${server.port}/`)).status).toBe(404);
    expect((await failureOf(clientOf(server.uri).check({}))).code).toBe(Code.Unimplemented);
  });

  test("cannot be opened twice", async () => {
    const server = await serve();
    const again = startServer({ listen: { host: "127.0.0.1", port: server.port }, routes: echo });
    await expect(again).rejects.toThrow(expect.objectContaining({ code: "Listen" }));
  });
});

test("calls are counted and timed", async () => {
  const metrics = new MetricsRegistry();
  const server = await serve({ metrics });
  const client = clientOf(server.uri);
  await client.ping({ data: DATA });
  await failureOf(client.check({}));
  const text = await metrics.text();
  expect(text).toContain('rpc_calls_total{method="grpc.health.v1.Health/Ping",code="ok"} 1');
  expect(text).toContain('rpc_connections{listener="consensusClient"} 1');
});
