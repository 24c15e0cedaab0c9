import { connect as http2Connect } from "node:http2";
import type { Socket } from "node:net";
import { Code } from "@connectrpc/connect";
import { Health } from "@mobilecoin-ts/wire/gen/health_pb";
import { describe, expect, test } from "vitest";
import { DATA, failureOf, testServers } from "../testing/test-servers.ts";

const { cleanups, clientOf, dial, serve } = testServers();

describe("hostile peers", () => {
  test("random bytes before or after the preface do not affect other clients", async () => {
    const server = await serve();
    const client = clientOf(server.uri);
    const sockets: Socket[] = [];
    const preface = new TextEncoder().encode("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n");
    for (let round = 0; round < 40; round++) {
      const socket = dial(server);
      sockets.push(socket);
      if (round % 2 === 1) socket.write(preface);
      if (round % 4 === 3) socket.write(Uint8Array.of(0, 0, 0, 4, 0, 0, 0, 0, 0));
      socket.write(crypto.getRandomValues(new Uint8Array(1 + round * 50)));
      if (round % 3 === 0) socket.end();
    }
    expect((await client.ping({ data: DATA })).data).toEqual(DATA);
    for (const socket of sockets) socket.destroy();
    await expect.poll(() => server.connectionCount).toBe(1);
  });

  test("an authority that is not a valid host is rejected", async () => {
    const server = await serve();
    const session = http2Connect(`http://127.0.0.1:${server.port}`);
    cleanups.push(() => session.destroy());
    const status = await new Promise<unknown>((resolve, reject) => {
      const request = session.request({
        ":method": "POST",
        ":path": "/grpc.health.v1.Health/Ping",
        ":authority": "a:99999999",
        "content-type": "application/grpc",
      });
      request.on("response", (headers) => resolve(headers[":status"]));
      request.on("error", reject);
      request.end();
    });
    expect(status).toBe(400);
    expect((await clientOf(server.uri).ping({ data: DATA })).data).toEqual(DATA);
  });

  test.each([
    ["no frame", Uint8Array.of()],
    ["half a frame", Uint8Array.of(0, 0, 0)],
    ["a frame longer than the message", Uint8Array.of(0, 0, 0, 0, 9, 1)],
    ["a length of 4 GiB", Uint8Array.of(0, 255, 255, 255, 255)],
    ["an unknown compression format", Uint8Array.of(1, 0, 0, 0, 1, 7)],
    ["invalid protobuf", Uint8Array.of(0, 0, 0, 0, 2, 0xff, 0xff)],
  ])("a gRPC body with %s gets an error response", async (_name, body) => {
    const server = await serve();
    const session = http2Connect(`http://127.0.0.1:${server.port}`);
    cleanups.push(() => session.destroy());
    const status = await new Promise<unknown>((resolve, reject) => {
      const request = session.request({
        ":method": "POST",
        ":path": "/grpc.health.v1.Health/Ping",
        "content-type": "application/grpc",
        te: "trailers",
      });
      let found: unknown;
      const see = (headers: Record<string, unknown>) => {
        found = headers["grpc-status"] ?? found;
      };
      request.on("response", see);
      request.on("trailers", see);
      request.on("close", () => resolve(found));
      request.on("error", reject);
      request.resume();
      request.end(body);
    });
    expect(Number(status)).toBeGreaterThan(0);
  });

  test("an unexpected handler error is not revealed to the client", async () => {
    const server = await serve({
      routes: (router) => {
        router.service(Health, {
          ping: () => {
            throw new Error("a detail of the inside");
          },
        });
      },
    });
    const failure = await failureOf(clientOf(server.uri).ping({}));
    expect(failure.code).toBe(Code.Internal);
    expect(failure.message).not.toContain("detail");
  });
});
