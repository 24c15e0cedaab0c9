/** Sends attested queries to a loaded server, and checks every result. */
import { deepStrictEqual, ok } from "node:assert";
import { createClient } from "@connectrpc/connect";
import {
  AttestedClient,
  type AttestedMessage,
  evidenceVerifier,
  ownIdentity,
} from "@mobilecoin-ts/attestation";
import {
  checkKeyImagesRequestCodec,
  checkKeyImagesResponseCodec,
  getOutputsRequestCodec,
  getOutputsResponseCodec,
  KEY_IMAGE_CODES,
  SEARCH_CODES,
  viewAnswerCodec,
  viewQueryAadCodec,
  viewQueryCodec,
} from "@mobilecoin-ts/fog";
import { ledgerProgram } from "@mobilecoin-ts/fog-ledger";
import { viewProgram } from "@mobilecoin-ts/fog-view";
import { isMembershipProofValid, type TxOut } from "@mobilecoin-ts/transaction";
import { FogKeyImageAPI, FogMerkleProofAPI } from "@mobilecoin-ts/wire/gen/fog_ledger_pb";
import { FogViewAPI } from "@mobilecoin-ts/wire/gen/fog_view_pb";
import { recordAt } from "./startup-records.ts";
import type { ServerKind, StartedServer } from "./startup-server.ts";

const NO_AAD = new Uint8Array(0);

type Endpoint = Pick<StartedServer, "responderId" | "root" | "transport">;

/** Queries the entries with the given indices, checks the results, and returns the response time in milliseconds. */
export type Query = (indices: readonly number[]) => Promise<number>;

interface Spend {
  readonly keyImage: Uint8Array;
  readonly spentAt: bigint;
  readonly timestamp: bigint;
}

/** Returns a query for a view server that holds the first `count` generated records. */
export async function connectView(server: Endpoint, count: number): Promise<Query> {
  const exchange = await openSession(server, "view");
  const client = createClient(FogViewAPI, server.transport);
  return async (indices) => {
    const expected = indices.map(recordAt);
    const aad = viewQueryAadCodec.encode({ lastEventId: 0n, startBlock: 0n }, "wire");
    const query = viewQueryCodec.encode({ searchKeys: expected.map(({ searchKey }) => searchKey) }, "wire");
    const { ms, response } = await exchange(client.query, aad, query);
    const { results } = viewAnswerCodec.decode(response, { form: "wire" });
    deepStrictEqual(
      results.map(({ code, ciphertext, payloadLength }) =>
        code === SEARCH_CODES.found ? ciphertext.slice(0, payloadLength) : code,
      ),
      expected.map(({ payload }, i) => (indices[i]! < count ? payload : SEARCH_CODES.notFound)),
    );
    return ms;
  };
}

/** Returns a query for a ledger server that holds the first `count` results of `createSpend`. */
export async function connectKeyImages(
  server: Endpoint,
  count: number,
  createSpend: (index: number) => Spend,
): Promise<Query> {
  const exchange = await openSession(server, "ledger");
  const client = createClient(FogKeyImageAPI, server.transport);
  return async (indices) => {
    const expected = indices.map((index) => createSpend(index));
    const query = checkKeyImagesRequestCodec.encode({
      queries: expected.map(({ keyImage }) => ({ keyImage, startBlock: 0n })),
    });
    const { ms, response } = await exchange(client.checkKeyImages, NO_AAD, query);
    const { results } = checkKeyImagesResponseCodec.decode(response);
    deepStrictEqual(
      results.map(({ code, keyImage, spentAt, timestamp }) =>
        code === KEY_IMAGE_CODES.spent ? { keyImage, spentAt, timestamp } : code,
      ),
      expected.map((spend, i) => (indices[i]! < count ? spend : KEY_IMAGE_CODES.notSpent)),
    );
    return ms;
  };
}

/** Returns a query for the outputs of a ledger server. Each must equal the result of `createOutput`, and have a proof for `merkleRoot`. */
export async function connectOutputs(
  server: Endpoint,
  merkleRoot: Uint8Array,
  createOutput: (index: number) => TxOut,
): Promise<Query> {
  const exchange = await openSession(server, "ledger");
  const client = createClient(FogMerkleProofAPI, server.transport);
  return async (indices) => {
    const query = getOutputsRequestCodec.encode({ indices: indices.map(BigInt), merkleRootBlock: 0n });
    const { ms, response } = await exchange(client.getOutputs, NO_AAD, query);
    const { results } = getOutputsResponseCodec.decode(response);
    deepStrictEqual(
      results.map(({ output }) => output),
      indices.map((index) => createOutput(index)),
    );
    for (const { output, proof } of results)
      ok(isMembershipProofValid(output, proof, merkleRoot), `the proof of output ${proof.index} is invalid`);
    return ms;
  };
}

/** Sends queries of `size` random indices below `limit` in sequence for some seconds, and returns their response times. */
export async function repeatQuery(
  query: Query,
  { size, limit, seconds }: Readonly<Record<"size" | "limit" | "seconds", number>>,
): Promise<number[]> {
  const times: number[] = [];
  for (const end = performance.now() + seconds * 1000; performance.now() < end;) {
    times.push(await query(Array.from({ length: size }, () => Math.floor(Math.random() * limit))));
  }
  return times;
}

/** Opens an attested session, and returns a function that times one exchange in it. */
async function openSession({ responderId, root, transport }: Endpoint, kind: ServerKind) {
  const { mrEnclave } = await (kind === "view" ? viewProgram : ledgerProgram).identity();
  const session = new AttestedClient({
    responderId,
    verify: evidenceVerifier({ identities: [ownIdentity(mrEnclave)], root, time: () => new Date() }),
  });
  const client =
    kind === "view" ? createClient(FogViewAPI, transport) : createClient(FogKeyImageAPI, transport);
  session.processAuthResponse((await client.auth({ data: session.authRequest() })).data);

  return async (
    send: (request: AttestedMessage) => Promise<AttestedMessage>,
    aad: Uint8Array,
    query: Uint8Array,
  ) => {
    const request = session.encrypt(aad, query);
    const sentAt = performance.now();
    const response = await send(request);
    return { ms: performance.now() - sentAt, response: session.decrypt(response) };
  };
}
