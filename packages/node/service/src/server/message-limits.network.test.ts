import { once } from "node:events";
import { connect } from "node:http2";
import { gzipSync } from "node:zlib";
import { expect, test } from "vitest";
import { beginPing, testServers } from "../testing/test-servers.ts";

const { serve } = testServers();

const emptyFields = (count: number) => Buffer.alloc(2 * count, Uint8Array.of(0x1a, 0));
const emptyObjects = (count: number) => Buffer.from(`{"unknown":[${"{},".repeat(count)}{}]}`);

function envelope(message: Buffer, flags: number): Buffer {
  const header = Buffer.of(flags, 0, 0, 0, 0);
  header.writeUInt32BE(message.length, 1);
  return Buffer.concat([header, message]);
}

test("the gRPC fast path rejects a message with too many fields", async () => {
  const session = connect(`http://127.0.0.1:${(await serve()).port}`);
  const [trailers] = await once(beginPing(session).end(envelope(emptyFields(250_000), 0)), "trailers");
  session.destroy();
  expect(trailers["grpc-status"]).toBe("8");
});

test.each([
  ["application/proto", emptyFields],
  ["application/x-protobuf", emptyFields],
  ["application/json", emptyObjects],
  ["application/grpc-web+proto", emptyFields],
  ["application/grpc-web+json", emptyObjects],
])("a message in %s with too many elements is rejected, compressed or not", async (type, messageOf) => {
  const { port } = await serve();
  const isEnveloped = type.includes("grpc");
  const isRejected = async (count: number, encoding: string) => {
    const message = encoding === "gzip" ? gzipSync(messageOf(count)) : messageOf(count);
    const response = await fetch(`http://127.0.0.1:${port}/grpc.health.v1.Health/Ping`, {
      method: "POST",
      headers: { "content-type": type, [isEnveloped ? "grpc-encoding" : "content-encoding"]: encoding },
      body: new Uint8Array(isEnveloped ? envelope(message, encoding === "gzip" ? 1 : 0) : message),
    });
    return /more(?: |%20)than(?: |%20)200000/.test(await response.text());
  };
  for (const encoding of ["identity", "gzip"]) {
    expect(await isRejected(250_000, encoding), encoding).toBe(true);
    expect(await isRejected(40_000, encoding), encoding).toBe(false);
  }
});
