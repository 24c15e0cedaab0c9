import { EventEmitter } from "node:events";
import { createServer, type Http2Session, type ServerHttp2Session, type ServerHttp2Stream } from "node:http2";
import type { AddressInfo } from "node:net";
import { createClient } from "@connectrpc/connect";
import { ServiceUri } from "@mobilecoin-ts/wire";
import { Health } from "@mobilecoin-ts/wire/gen/health_pb";
import { afterEach, beforeEach, describe, expect, test, vi } from "vitest";
import { grpcTransport } from "./client/grpc-transport.ts";
import { KeepAlive, PingAllowance } from "./keep-alive.ts";

describe("an idle connection", () => {
  beforeEach(() => void vi.useFakeTimers());
  afterEach(() => void vi.useRealTimers());

  /** A session whose peer never acknowledges pings. */
  function watched(mayPing?: () => boolean) {
    const socket = { bytesRead: 0 };
    const ping = vi.fn<(responded: (error: Error | null) => void) => boolean>(() => true);
    const session = Object.assign(new EventEmitter(), { socket, ping, destroyed: false });
    const onSilent = vi.fn(() => {
      session.destroyed = true;
    });
    const options = { intervalMs: 100, timeoutMs: 200, onSilent, ...(mayPing && { mayPing }) };
    const keepAlive = new KeepAlive(session as unknown as Http2Session, options);
    return { socket, ping, onSilent, keepAlive };
  }

  test("is pinged, and closed if nothing arrives", () => {
    const { ping, onSilent } = watched();
    vi.advanceTimersByTime(299);
    expect([ping.mock.calls.length, onSilent.mock.calls.length]).toEqual([1, 0]);
    vi.advanceTimersByTime(2);
    expect(onSilent).toHaveBeenCalledOnce();
  });

  test("stays open while any data arrives, even if pings are not acknowledged", () => {
    const { socket, ping, onSilent } = watched();
    for (let i = 0; i < 100; i++) {
      vi.advanceTimersByTime(150);
      socket.bytesRead += 1000;
    }
    expect(ping).toHaveBeenCalled();
    expect(onSilent).not.toHaveBeenCalled();
  });

  test("is pinged on the next check once pings are allowed", () => {
    let allowed = false;
    const { ping, keepAlive } = watched(() => allowed);
    vi.advanceTimersByTime(1050);
    expect(ping).not.toHaveBeenCalled();
    allowed = true;
    keepAlive.check();
    expect(ping).toHaveBeenCalledOnce();
  });
});

test("a client pings only during calls: twice after receiving data, then every five minutes", () => {
  let now = 0;
  const pings = new PingAllowance(() => now);
  expect(pings.take()).toBe(false);
  pings.callStarted();
  expect([pings.take(), pings.take(), pings.take()]).toEqual([true, true, false]);
  pings.dataReceived();
  expect([pings.take(), pings.take(), pings.take()]).toEqual([true, true, false]);
  now += 4 * 60_000;
  expect(pings.take()).toBe(false);
  now += 2 * 60_000;
  expect([pings.take(), pings.take()]).toEqual([true, false]);
  pings.dataReceived();
  pings.callEnded();
  expect(pings.take()).toBe(false);
});

test("stays within the ping limits that gRPC servers enforce", async () => {
  // The algorithm suggested in gRPC proposal A8. Its intervals never elapse in this test.
  let strikes = -1;
  let pings = 0;
  const sessions: ServerHttp2Session[] = [];
  const server = createServer();
  server.on("session", (session) => {
    sessions.push(session);
    session.on("ping", () => {
      pings++;
      if (++strikes > 2) session.goaway(11, 0, new TextEncoder().encode("too_many_pings"));
    });
  });
  server.on("stream", (stream: ServerHttp2Stream) => {
    setTimeout(() => {
      strikes = -1;
      stream.respond({ "content-type": "application/grpc" }, { waitForTrailers: true });
      stream.once("wantTrailers", () => stream.sendTrailers({ "grpc-status": "0" }));
      stream.end(new Uint8Array(5));
    }, 200);
  });
  await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
  const { port } = server.address() as AddressInfo;
  using transport = grpcTransport(new ServiceUri("consensusClient", `insecure-mc://127.0.0.1:${port}/`), {
    keepAlive: { intervalMs: 5, timeoutMs: 200_000 },
  });
  const client = createClient(Health, transport);
  for (let call = 0; call < 3; call++) {
    await client.ping({});
    await new Promise((resolve) => setTimeout(resolve, 50));
  }
  expect(pings).toBeGreaterThan(0);
  expect(sessions).toHaveLength(1);
  transport.close();
  server.close();
});
