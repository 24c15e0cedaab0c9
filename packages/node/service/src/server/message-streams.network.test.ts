import { once } from "node:events";
import { connect } from "node:http2";
import { Code } from "@connectrpc/connect";
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { GrpcFrameReader, grpcFrame } from "../grpc-frame.ts";
import { testServers } from "../testing/test-servers.ts";
import type { ServerOptions } from "./start-server.ts";

const PATH = "/test.Stream/Send";
const { serve, cleanups } = testServers();

/** Starts a server whose handler throws on one-byte messages, and returns a way to open streams to it. */
async function connected(options: Partial<ServerOptions> = {}) {
  const handler = () => (message: Uint8Array) => {
    if (message.length === 1) throw new Error("a secret");
    return undefined;
  };
  const server = await serve({
    messageStreams: new Map([[PATH, handler]]),
    maxRequestBytes: 1000,
    ...options,
  });
  const session = connect(`http://127.0.0.1:${server.port}`).on("error", () => undefined);
  cleanups.push(() => session.destroy());
  const open = () =>
    session
      .request({ ":method": "POST", ":path": PATH, "content-type": "application/grpc" })
      .on("error", () => undefined);
  return { session, open };
}

const closeOf = (emitter: NodeJS.EventEmitter) => new Promise((resolve) => emitter.once("close", resolve));

test("parses messages regardless of chunk boundaries", async () => {
  await fc.assert(
    fc.property(
      fc.array(fc.uint8Array({ maxLength: 300, size: "max" })),
      fc.array(fc.nat(20)),
      (messages, cuts) => {
        const reader = new GrpcFrameReader("input", 300);
        const found: Uint8Array[] = [];
        let rest: Uint8Array = Buffer.concat(messages.map(grpcFrame));
        for (const cut of [...cuts, rest.length]) {
          reader.addToMany(rest.subarray(0, cut), (message) => found.push(message));
          rest = rest.subarray(cut);
        }
        expect([found, reader.heldBytes]).toEqual([messages, 0]);
      },
    ),
  );
});

test.each<[string, Uint8Array, Code | 0, string | undefined]>([
  ["complete messages", grpcFrame(new Uint8Array(1000)), 0, undefined],
  [
    "a truncated message",
    grpcFrame(new Uint8Array(10)).subarray(0, 9),
    Code.Internal,
    "protocol error: incomplete envelope",
  ],
  [
    "an oversized message",
    Uint8Array.of(0, 0xff, 0xff, 0xff, 0xff),
    Code.ResourceExhausted,
    "message size 4294967295 is larger than configured readMaxBytes 1000",
  ],
  ["a handler error", grpcFrame(new Uint8Array(1)), Code.Internal, "internal error"],
])("a stream with %s ends with the expected status", async (_, body, code, text) => {
  const stream = (await connected()).open().resume();
  stream.end(body);
  const [trailers] = await once(stream, "trailers");
  expect([trailers["grpc-status"], trailers["grpc-message"]]).toEqual([
    `${code}`,
    text && encodeURIComponent(text),
  ]);
});

test("applies the request timeout to a stream that never ends", async () => {
  const stream = (await connected({ requestTimeoutMs: 20 })).open().resume();
  await closeOf(stream);
  expect(stream.destroyed).toBe(true);
});

test("counts partial messages toward request memory, but not delivered ones", async () => {
  const { session, open } = await connected({ maxRequestMemory: 3000 });
  const frame = grpcFrame(new Uint8Array(1000));
  const stream = open();
  for (let i = 0; i < 20; i++) {
    stream.write(
      Buffer.concat([
        frame.subarray(i === 0 ? 0 : 900),
        grpcFrame(new Uint8Array(0)),
        frame.subarray(0, 900),
      ]),
    );
    await once(stream, "data");
  }
  expect(session.destroyed).toBe(false);
  for (let i = 0; i < 3; i++) open().write(frame.subarray(0, 900));
  await closeOf(session);
});

test("rejects a client that requests receipts but never reads them", async () => {
  const stream = (await connected()).open();
  stream.write(new Uint8Array(5 * 100_000));
  await once(stream, "response");
  stream.resume();
  const [trailers] = await once(stream, "trailers");
  expect(trailers["grpc-status"]).toBe(`${Code.ResourceExhausted}`);
});
