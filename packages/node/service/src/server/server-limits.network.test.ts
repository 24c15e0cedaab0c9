import { once } from "node:events";
import { type ClientHttp2Session, constants, connect as http2Connect } from "node:http2";
import { Code } from "@connectrpc/connect";
import { sleep } from "@mobilecoin-ts/runtime";
import { Health } from "@mobilecoin-ts/wire/gen/health_pb";
import { describe, expect, test, vi } from "vitest";
import { beginPing, closed, DATA, failureOf, testServers } from "../testing/test-servers.ts";

const { cleanups, clientOf, dial, serve } = testServers();

describe("limits", () => {
  test("accepts a message at the size limit, and returns RESOURCE_EXHAUSTED above it", async () => {
    const server = await serve({ maxRequestBytes: 1024 });
    const client = clientOf(server.uri);
    // The field's tag and its two-byte length take three bytes.
    expect((await client.ping({ data: new Uint8Array(1021) })).data).toHaveLength(1021);
    expect((await failureOf(client.ping({ data: new Uint8Array(1022) }))).code).toBe(Code.ResourceExhausted);
    expect((await client.ping({ data: DATA })).data).toEqual(DATA);
  });

  test("the default size limit is 4 MiB", async () => {
    const server = await serve();
    const client = clientOf(server.uri);
    expect((await client.ping({ data: new Uint8Array(4 * 1024 * 1024 - 5) })).data).toHaveLength(4194299);
    expect((await failureOf(client.ping({ data: new Uint8Array(4 * 1024 * 1024) }))).code).toBe(
      Code.ResourceExhausted,
    );
  });

  describe.each(["application/proto", "application/grpc-web+proto"])(
    "an oversized chunked body in %s over HTTP/1.1",
    (type) => {
      /** Sends chunks of 64 KiB, and waits for their rejection. */
      async function send(chunkCount: number) {
        const socket = dial(await serve({ maxRequestBytes: 1024 }));
        let responses = "";
        socket.setEncoding("latin1").on("data", (text: string) => {
          responses += text;
        });
        const head = `POST /grpc.health.v1.Health/Ping HTTP/1.1\r\nhost: a\r\ncontent-type: ${type}\r\n`;
        const chunk = `10000\r\n\0${"x".repeat(0xffff)}\r\n`;
        socket.write(`${head}transfer-encoding: chunked\r\n\r\n${chunk.repeat(chunkCount)}0\r\n\r\n`);
        await expect.poll(() => /resource_exhausted|grpc-status: 8/.test(responses)).toBe(true);
        return { socket, readResponses: () => responses };
      }

      test("is rejected, and the connection stays usable", async () => {
        const { socket, readResponses } = await send(3);
        socket.write("GET /next HTTP/1.1\r\nhost: a\r\n\r\n");
        await expect.poll(() => readResponses().includes("HTTP/1.1 404")).toBe(true);
      });

      test("is rejected, and the connection closes if the rest is too large to discard", async () => {
        const { socket, readResponses } = await send(16);
        expect(readResponses()).toMatch(/^connection: close\r$/im);
        await expect.poll(() => socket.destroyed).toBe(true);
      });
    },
  );

  test("connections beyond the limit are dropped", async () => {
    const server = await serve({ maxConnections: 2 });
    const openConnections = [dial(server), dial(server)];
    await expect.poll(() => server.connectionCount).toBe(2);
    await closed(dial(server));
    expect(openConnections.map((socket) => socket.destroyed)).toEqual([false, false]);
  });

  test("calls whose streams were reset count until their handlers finish", async () => {
    let started = 0;
    const gate = Promise.withResolvers<void>();
    const server = await serve({
      maxStreamsPerConnection: 2,
      maxCalls: 5,
      routes: (router) => {
        router.service(Health, {
          ping: async () => {
            started++;
            await gate.promise;
            return {};
          },
        });
      },
    });
    const connection = () => {
      const session = http2Connect(`http://127.0.0.1:${server.port}`);
      cleanups.push(() => session.destroy());
      return session;
    };
    const call = (session: ClientHttp2Session) => {
      const stream = session.request({
        ":method": "POST",
        ":path": "/grpc.health.v1.Health/Ping",
        "content-type": "application/grpc",
      });
      stream.end(new Uint8Array(5));
      return stream;
    };
    const statusOf = (session: ClientHttp2Session) =>
      new Promise((resolve) => {
        const note = (headers: Record<string, unknown>) => {
          if ("grpc-status" in headers) resolve(Number(headers["grpc-status"]));
        };
        call(session).on("response", note).on("trailers", note).resume();
      });
    const abandon = async (session: ClientHttp2Session) => {
      const before = started;
      const stream = call(session);
      await expect.poll(() => started > before).toBe(true);
      stream.close(constants.NGHTTP2_CANCEL);
    };
    const [first, second] = [connection(), connection()];
    for (let i = 0; i < 4; i++) await abandon(first);
    expect([await statusOf(first), await statusOf(first), started]).toEqual([
      Code.Unavailable,
      Code.Unavailable,
      4,
    ]);
    await abandon(second);
    expect([await statusOf(second), started]).toEqual([Code.Unavailable, 5]);
    gate.resolve();
    await expect.poll(() => statusOf(first)).toBe(0);
  });

  test("oversized headers fail the call without affecting the server", async () => {
    const server = await serve({ maxHeaderBytes: 4096 });
    const client = clientOf(server.uri);
    await failureOf(client.ping({ data: DATA }, { headers: { "x-long": "x".repeat(20_000) } }));
    expect((await clientOf(server.uri).ping({ data: DATA })).data).toEqual(DATA);
  });

  test("closes a connection that sends nothing, partial headers or a partial body", async () => {
    const server = await serve({ handshakeTimeoutMs: 50, requestTimeoutMs: 50 });
    const path = "/grpc.health.v1.Health/Ping";
    const starts = [
      "",
      "PRI * HTTP/2.0\r\n",
      "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n",
      "POST / HTTP/1.1\r\nhost:",
      `POST ${path} HTTP/1.1\r\nhost: a\r\ncontent-type: application/grpc-web\r\ncontent-length: 9\r\n\r\nab`,
    ];
    await Promise.all(
      starts.map((start) => {
        const socket = dial(server);
        socket.write(start);
        return closed(socket);
      }),
    );
    await expect.poll(() => server.connectionCount).toBe(0);
  });

  test("applies no header timeout to a request that arrives before the previous response has closed", async () => {
    const server = await serve({ handshakeTimeoutMs: 500 });
    const socket = dial(server);
    let received = "";
    socket.on("data", (chunk) => {
      received += chunk;
    });
    const head =
      "POST /grpc.health.v1.Health/Ping HTTP/1.1\r\nhost: a\r\ncontent-type: application/grpc-web\r\ncontent-length: 5\r\n\r\n";
    const body = "\0".repeat(5);
    socket.write(head + body + head);
    await expect.poll(() => received).not.toBe("");
    await sleep(700);
    socket.write(body);
    await expect.poll(() => received.match(/200 OK/g)).toHaveLength(2);
  });

  describe("after a response over HTTP/1.1", () => {
    const request = "GET / HTTP/1.1\r\nhost: a\r\n\r\n";

    test("a connection outlasts a load balancer's 60 seconds, but not 75", async () => {
      const socket = dial(await serve());
      vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout"] });
      cleanups.push(() => vi.useRealTimers());
      for (const idleMs of [70_000, 70_000, 75_000]) {
        socket.write(request);
        await once(socket, "data");
        vi.advanceTimersByTime(idleMs);
      }
      await closed(socket);
    });

    test.for(["with the previous request", "later"])(
      "partial headers that arrive %s have only the header timeout",
      async (when) => {
        const socket = dial(await serve({ handshakeTimeoutMs: 500 }));
        // This stops the idle timer, but not the timers inside Node.js.
        vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout"] });
        cleanups.push(() => vi.useRealTimers());
        const partial = "GET / HTTP/1.1\r\nx: ";
        socket.write(when === "later" ? request : request + partial);
        await once(socket, "data");
        if (when === "later") socket.write(partial);
        const trickle = setInterval(() => socket.write("x"), 100);
        cleanups.push(() => clearInterval(trickle));
        await closed(socket);
      },
    );
  });

  test("closes the connection of a peer that stops acknowledging pings", async () => {
    const server = await serve({ keepAliveIntervalMs: 20, keepAliveTimeoutMs: 50 });
    const socket = dial(server);
    // Preface and settings, then silence: no ping is acknowledged.
    socket.write("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n");
    socket.write(Uint8Array.of(0, 0, 0, 4, 0, 0, 0, 0, 0));
    await closed(socket);
  });

  test("allows a client to ping at any rate, even without calls", async () => {
    const server = await serve();
    const session = http2Connect(`http://127.0.0.1:${server.port}`);
    cleanups.push(() => session.destroy());
    await new Promise((resolve) => session.once("connect", resolve));
    for (let count = 0; count < 50; count++) {
      await new Promise<void>((resolve, reject) => {
        session.ping((error) => (error === null ? resolve() : reject(error)));
      });
    }
    expect(session.destroyed).toBe(false);
  });
});

test("accepts a timeout beyond the timer range", async () => {
  const warnings: Error[] = [];
  const note = (warning: Error) => warnings.push(warning);
  process.on("warning", note);
  cleanups.push(() => process.off("warning", note));
  const server = await serve();
  const session = http2Connect(`http://127.0.0.1:${server.port}`);
  cleanups.push(() => session.destroy());
  const status = await new Promise((resolve) => {
    const stream = session.request({
      ":method": "POST",
      ":path": "/grpc.health.v1.Health/Ping",
      "content-type": "application/grpc",
      "grpc-timeout": "99999999H",
    });
    stream.on("trailers", (trailers) => resolve(trailers["grpc-status"]));
    stream.resume();
    stream.end(new Uint8Array(5));
  });
  expect(status).toBe("0");
  await new Promise(setImmediate);
  // Node.js emits a warning when it clamps a timer to one millisecond.
  expect(warnings).toEqual([]);
});

test("accepts messages larger than the initial connection window without stalling", async () => {
  const server = await serve();
  const session = http2Connect(`http://127.0.0.1:${server.port}`);
  cleanups.push(() => session.destroy());
  await expect.poll(() => (session.state.remoteWindowSize ?? 0) >= 4 * 1024 * 1024).toBe(true);
});

test("a message rejected for its size does not block its stream or the connection", async () => {
  const server = await serve({ maxRequestBytes: 1000 });
  const session = http2Connect(`http://127.0.0.1:${server.port}`);
  cleanups.push(() => session.destroy());
  const status = await new Promise((resolve) => {
    const stream = session.request({
      ":method": "POST",
      ":path": "/grpc.health.v1.Health/Ping",
      "content-type": "application/grpc",
    });
    let seen: unknown;
    stream.on("error", () => {});
    stream.on("response", (headers) => {
      seen = headers["grpc-status"];
    });
    stream.on("trailers", (trailers) => {
      seen = trailers["grpc-status"];
    });
    stream.on("close", () => resolve(seen));
    stream.resume();
    // Larger than the stream and connection windows, so it cannot be sent in full.
    stream.end(new Uint8Array(5 + 8 * 1024 * 1024).fill(1, 2, 4));
  });
  expect(status).toBe("8");
  // The data already received is released too: a connection only closes gracefully once it has no streams.
  await server.close({ graceMs: 3_600_000 });
});

test("an early response keeps its status if the client's flow control window is closed", async () => {
  const server = await serve({ maxRequestBytes: 1000 });
  const session = http2Connect(`http://127.0.0.1:${server.port}`, { settings: { initialWindowSize: 0 } });
  cleanups.push(() => session.destroy());
  const stream = beginPing(session);
  const responded = new Promise((resolve) => stream.once("response", resolve));
  const status = new Promise((resolve) => {
    stream.once("trailers", (trailers) => resolve(trailers["grpc-status"]));
    stream.once("close", () => resolve("closed without a status"));
  });
  stream.write(Uint8Array.of(0, 0x7f, 0, 0, 0, 1, 2));
  await responded;
  // Longer than the server waits for the rest of a rejected request.
  await new Promise((resolve) => setTimeout(resolve, 1200));
  session.settings({ initialWindowSize: 65_535 });
  expect(await status).toBe("8");
  await expect.poll(() => stream.closed).toBe(true);
});

test("extends the request timeout for large requests", async () => {
  const server = await serve({ requestTimeoutMs: 50 });
  const session = http2Connect(`http://127.0.0.1:${server.port}`);
  cleanups.push(() => session.destroy());
  const stream = beginPing(session);
  const status = new Promise((resolve) => {
    stream.once("trailers", (trailers) => resolve(trailers["grpc-status"]));
    stream.once("close", () => resolve("closed without a status"));
  });
  // 4 MB extends the timeout by minutes. Everything except the last byte is sent immediately.
  const message = new Uint8Array(5 + 4_000_000);
  message.set([0, 0, 0x3d, 0x09, 0, 0x0a, 0xfb, 0x91, 0xf4, 0x01]);
  stream.write(message.subarray(0, -1));
  await new Promise((resolve) => setTimeout(resolve, 500));
  stream.end(message.subarray(-1));
  expect(await status).toBe("0");
});

test("closes a connection with unfinished requests instead of exhausting memory for other clients", async () => {
  const server = await serve({ maxRequestMemory: 1_000_000 });
  const [greedy, modest] = [0, 1].map(() => {
    const session = http2Connect(`http://127.0.0.1:${server.port}`);
    session.on("error", () => {});
    cleanups.push(() => session.destroy());
    return session;
  }) as [ClientHttp2Session, ClientHttp2Session];
  const half = beginPing(modest);
  // A 3-byte message whose last byte arrives later.
  half.write(Uint8Array.of(0, 0, 0, 0, 3, 0x0a, 1));
  const ended = new Promise((resolve) => greedy.once("close", resolve));
  const start = new Uint8Array(100_000);
  start.set([0, 0, 3, 0, 0]);
  for (let i = 0; i < 20; i++) beginPing(greedy).write(start);
  await ended;
  const status = new Promise((resolve) => {
    half.once("trailers", (trailers) => resolve(trailers["grpc-status"]));
  });
  half.end(Uint8Array.of(7));
  expect(await status).toBe("0");
});
