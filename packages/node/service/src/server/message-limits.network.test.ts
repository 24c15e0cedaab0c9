import { once } from "node:events";
import { connect } from "node:http2";
import { gzipSync } from "node:zlib";
import { ConsensusClientAPI } from "@mobilecoin-ts/wire/gen/consensus_client_pb";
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
    return /more(?: |%20)than(?: |%20)\d+(?: |%20)(?:fields|elements)/.test(await response.text());
  };
  for (const encoding of ["identity", "gzip"]) {
    expect(await isRejected(250_000, encoding), encoding).toBe(true);
    expect(await isRejected(40_000, encoding), encoding).toBe(false);
  }
});

/** A mint configuration whose prefix has 262,144 empty entries. */
const NESTED = Buffer.concat([
  Buffer.of(0x0a, 0x80, 0x80, 0x20),
  Buffer.alloc(2 ** 19, Uint8Array.of(0x12, 0)),
]);
const PROTOBUF = "application/x-protobuf";

test.each<[string, Record<string, string>, Buffer]>([
  ["a gateway call", { "content-type": PROTOBUF }, NESTED],
  ["a Connect call", { "content-type": "application/proto" }, NESTED],
  ["a gRPC-web call", { "content-type": "application/grpc-web+proto" }, envelope(NESTED, 0)],
  ["a gateway call that also names gRPC", { "content-type": `application/grpc-web, ${PROTOBUF}` }, NESTED],
  ["a gateway call that also names JSON", { "content-type": `application/json-seq, ${PROTOBUF}` }, NESTED],
  [
    "a gateway call whose metadata names its compression",
    { "content-type": PROTOBUF, "grpc-metadata-content-encoding": "gzip" },
    gzipSync(NESTED),
  ],
])("nested fields are counted in %s", async (_name, headers, body) => {
  const { port } = await serve({
    routes: (router) => router.service(ConsensusClientAPI, { proposeMintConfigTx: () => ({}) }),
  });
  const url = `http://127.0.0.1:${port}/consensus_client.ConsensusClientAPI/ProposeMintConfigTx`;
  const response = await fetch(url, { method: "POST", headers, body: new Uint8Array(body) });
  expect((await response.text()).replaceAll("%20", " ")).toMatch(/has more than \d+ fields/);
});
