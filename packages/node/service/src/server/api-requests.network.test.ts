import { create, toBinary, toJsonString } from "@bufbuild/protobuf";
import { concat, hexToBytes } from "@mobilecoin-ts/crypto";
import { ConsensusClientAPI } from "@mobilecoin-ts/wire/gen/consensus_client_pb";
import { MintTxSchema } from "@mobilecoin-ts/wire/gen/external_pb";
import { afterAll, beforeAll, expect, test } from "vitest";
import { type RunningServer, startServer } from "./start-server.ts";

let server: RunningServer;

beforeAll(async () => {
  server = await startServer({
    listen: { host: "127.0.0.1", port: 0 },
    routes: (router) =>
      router.service(ConsensusClientAPI, {
        // Echoes the requested token id.
        proposeMintTx: ({ prefix }) => ({ blockCount: prefix?.tokenId ?? 0n }),
      }),
  });
});
afterAll(() => server.close());

async function propose(type: "proto" | "json", body: Uint8Array | string): Promise<unknown> {
  const response = await fetch(
    `http://127.0.0.1:${server.port}/consensus_client.ConsensusClientAPI/ProposeMintTx`,
    {
      method: "POST",
      headers: { "content-type": `application/${type}`, "connect-protocol-version": "1" },
      body: body as BodyInit,
    },
  );
  return response.ok ? new Uint8Array(await response.arrayBuffer()) : await response.json();
}

const proposal = (tokenId: bigint) => create(MintTxSchema, { prefix: { tokenId, nonce: Uint8Array.of(1) } });
const binary = (tokenId: bigint) => toBinary(MintTxSchema, proposal(tokenId));
const responded = (tokenId: number) => Uint8Array.of(2 << 3, tokenId);
const rejected = (reason: string) => ({ code: "internal", message: expect.stringContaining(reason) });

test("decodes binary and JSON requests", async () => {
  expect(await propose("proto", binary(7n))).toEqual(responded(7));
  expect(await propose("proto", new Uint8Array(0))).toEqual(new Uint8Array(0));
  const json = await propose("json", toJsonString(MintTxSchema, proposal(7n)));
  expect(JSON.parse(new TextDecoder().decode(json as Uint8Array))).toEqual({ blockCount: "7" });
});

test("uses the last occurrence of a duplicated message field", async () => {
  expect(await propose("proto", concat(binary(7n), hexToBytes("0a021005")))).toEqual(new Uint8Array(0));
});

test.each([
  [
    "a known field with the wrong wire type",
    `0a0d09${"00".repeat(12)}`,
    "prefix.tokenId: expected wire type 0, got 1",
  ],
  ["a length that runs past the end of its message", "0a022a05", "extends past the end of the input"],
])("rejects %s", async (_, request, reason) => {
  expect(await propose("proto", hexToBytes(request))).toEqual(rejected(reason));
});
