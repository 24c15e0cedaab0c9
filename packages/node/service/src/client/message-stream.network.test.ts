import { once } from "node:events";
import { createServer, type ServerHttp2Stream } from "node:http2";
import type { AddressInfo } from "node:net";
import { setTimeout as sleep } from "node:timers/promises";
import { Code, ConnectError, createClient } from "@connectrpc/connect";
import { ServiceUri } from "@mobilecoin-ts/wire";
import { Health } from "@mobilecoin-ts/wire/gen/health_pb";
import { expect, test, vi } from "vitest";
import { grpcFrame } from "../grpc-frame.ts";
import type { MessageStreamHandler } from "../server/message-streams.ts";
import { testServers } from "../testing/test-servers.ts";
import type { MessageStreamOptions } from "./message-stream.ts";

const PATH = "/test.Stream/Send";
const REFUSED = 66;
const { serve, transportTo, cleanups } = testServers();

/** Returns a stream on an open connection, and the first byte of each message that it reported as lost. */
async function streamTo(uri: ServiceUri, options: MessageStreamOptions = {}) {
  const transport = transportTo(uri);
  await createClient(Health, transport)
    .ping({})
    .catch(() => undefined);
  const stream = transport.messageStream(PATH, options);
  const lost: number[] = [];
  const send = (byte: number, length = 1) =>
    stream.send(new Uint8Array(length).fill(byte), () => lost.push(byte));
  return {
    transport,
    lost,
    send,
    sendOnceOpen: (byte: number) => expect.poll(() => send(byte)).toBe(true),
  };
}

/** Records the first byte of each message, returns a notice for odd values, and rejects one value. */
async function listening(limits: { readonly requestTimeoutMs?: number } = {}) {
  const taken: number[] = [];
  const senders: (string | null)[] = [];
  const handler: MessageStreamHandler = (header) => {
    senders.push(header.get("sender"));
    return ([byte = 0]) => {
      if (byte === REFUSED) throw new ConnectError("not that", Code.InvalidArgument);
      taken.push(byte);
      return byte % 2 === 1 ? Uint8Array.of(byte) : undefined;
    };
  };
  return { server: await serve({ ...limits, messageStreams: new Map([[PATH, handler]]) }), taken, senders };
}

/** Starts a server with custom handling of message streams and no other methods. */
async function misbehaving(onStream: (stream: ServerHttp2Stream) => void): Promise<ServiceUri> {
  const server = createServer().listen(0, "127.0.0.1");
  server.on("stream", (stream: ServerHttp2Stream, headers) => {
    stream.on("error", () => undefined);
    if (headers[":path"] === PATH) onStream(stream);
    else stream.respond({ ":status": 404 }, { endStream: true });
  });
  await once(server, "listening");
  cleanups.push(() => server.close());
  return new ServiceUri(
    "consensusPeer",
    `insecure-mcp://127.0.0.1:${(server.address() as AddressInfo).port}/`,
  );
}

test("delivers messages in order with their stream's headers, and returns notices", async () => {
  const { server, taken, senders } = await listening();
  const notices: number[] = [];
  const onNotice = (notice: Uint8Array) => notices.push(...notice);
  const { send, sendOnceOpen } = await streamTo(server.uri, { header: { sender: "ann" }, onNotice });
  expect(send(100)).toBe(false);
  await sendOnceOpen(1);
  expect([send(2), send(3), send(4, 64 * 1024 + 1), send(5, 40_000)]).toEqual([true, true, false, true]);
  await expect.poll(() => notices).toEqual([1, 3, 5]);
  expect([taken, senders]).toEqual([[1, 2, 3, 5], ["ann"]]);
});

test("does not open a connection by itself", async () => {
  const { server } = await listening();
  const stream = transportTo(server.uri).messageStream(PATH);
  expect(stream.send(Uint8Array.of(1), () => undefined)).toBe(false);
  await sleep(20);
  expect(server.connectionCount).toBe(0);
});

test("reports unacknowledged messages as lost after an error, and reopens after a delay", async () => {
  const { server, taken, senders } = await listening();
  const { send, sendOnceOpen, lost } = await streamTo(server.uri, {
    times: { receiptAfterMs: 60_000, afterFailureMs: 50 },
  });
  await sendOnceOpen(2);
  const rejectedAt = performance.now();
  send(REFUSED);
  send(4);
  await expect.poll(() => lost).toEqual([2, REFUSED, 4]);
  await sendOnceOpen(6);
  expect(performance.now() - rejectedAt).toBeGreaterThanOrEqual(50);
  await expect.poll(() => taken).toEqual([2, 6]);
  expect(senders).toHaveLength(2);
});

test("replaces expired streams without losing messages", async () => {
  const { server, taken, senders } = await listening();
  const { sendOnceOpen, lost } = await streamTo(server.uri, {
    times: { receiptAfterMs: 60_000, lifeMs: 100 },
  });
  let sent = 0;
  for (; senders.length < 3; sent++) {
    await sendOnceOpen(2);
    await sleep(5);
  }
  await expect.poll(() => taken).toHaveLength(sent);
  expect(lost).toEqual([]);
});

test("a closing server does not wait for its streams", async () => {
  // Nothing else should end the stream.
  const { server } = await listening({ requestTimeoutMs: 600_000 });
  const { sendOnceOpen, lost } = await streamTo(server.uri, {
    times: { receiptAfterMs: 600_000, lifeMs: 600_000 },
  });
  await sendOnceOpen(2);
  const closed = vi.fn();
  void server.close({ graceMs: 30_000 }).then(closed);
  await expect.poll(() => closed).toHaveBeenCalled();
  await expect.poll(() => lost).toEqual([2]);
});

test("reports messages after the last receipt as lost if the server stops responding", async () => {
  let receipts = 0;
  const uri = await misbehaving((stream) => {
    stream.respond({ ":status": 200, "content-type": "application/grpc" });
    stream.on("data", (chunk: Uint8Array) => {
      if (chunk.at(-1) === 0 && receipts++ < 2) stream.write(grpcFrame(new Uint8Array(0)));
    });
  });
  const { send, sendOnceOpen, lost } = await streamTo(uri, { times: { receiptAfterMs: 1, answerMs: 500 } });
  await sendOnceOpen(1);
  await expect.poll(() => receipts).toBe(2);
  send(2);
  await expect.poll(() => lost).toEqual([2]);
});

test.each<[string, (stream: ServerHttp2Stream) => void]>([
  ["buffers requests until they end", (stream) => void stream.resume()],
  ["responds with an HTML page", (stream) => void stream.end("<html>")],
])("sends nothing through a proxy that %s", async (_, onStream) => {
  let closed = 0;
  const uri = await misbehaving((stream) => onStream(stream.once("close", () => closed++)));
  const { send } = await streamTo(uri, { times: { answerMs: 20, afterFailureMs: 0 } });
  let wasSent = false;
  await vi.waitFor(
    () => {
      wasSent ||= send(1);
      expect(closed).toBeGreaterThan(1);
    },
    { timeout: 60_000, interval: 2 },
  );
  expect(wasSent).toBe(false);
});

test("backs off for a long time if the server does not implement the method", async () => {
  let requestCount = 0;
  const uri = await misbehaving((stream) => {
    requestCount += 1;
    stream.respond(
      { ":status": 200, "content-type": "application/grpc", "grpc-status": "12" },
      { endStream: true },
    );
  });
  const { send } = await streamTo(uri, { times: { afterFailureMs: 0 } });
  send(1);
  await expect.poll(() => requestCount).toBe(1);
  for (let i = 0; i < 20; i++) {
    expect(send(1)).toBe(false);
    await sleep(2);
  }
  expect(requestCount).toBe(1);
});
