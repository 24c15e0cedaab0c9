import { isDeepStrictEqual } from "node:util";
import { parseCertificate } from "@mobilecoin-ts/attestation";
import {
  checkKeyImagesRequestCodec,
  checkKeyImagesResponseCodec,
  createDevelopmentReportSigner,
  getOutputsRequestCodec,
  getOutputsResponseCodec,
  reportListCodec,
  signBlockContents,
  viewAnswerCodec,
  viewQueryAadCodec,
  viewQueryCodec,
} from "@mobilecoin-ts/fog";
import { ContentsVerifier, type FollowedBlock, type HeldResponse } from "@mobilecoin-ts/fog/client";
import { txOutCodec } from "@mobilecoin-ts/transaction";
import { type Codec, f, message, WireError } from "@mobilecoin-ts/wire";
import { TxOutSchema } from "../../../../packages/base/wire/src/gen/external_pb.ts";
import {
  CheckKeyImagesRequestSchema,
  CheckKeyImagesResponseSchema,
  GetOutputsRequestSchema,
  GetOutputsResponseSchema,
} from "../../../../packages/base/wire/src/gen/fog_ledger_pb.ts";
import {
  QueryRequestAADSchema,
  QueryRequestSchema,
  QueryResponseSchema,
} from "../../../../packages/base/wire/src/gen/fog_view_pb.ts";
import { ReportResponseSchema } from "../../../../packages/base/wire/src/gen/report_pb.ts";
import { recordSamplesOf } from "../corpus.ts";
import { FuzzRandom } from "../random.ts";
import { Finding, messageTarget, type Target } from "../target.ts";
import { codecTarget } from "./codec-target.ts";

const NOW = new Date(Date.UTC(2026, 0, 1));
const CHAIN_ID = "fuzz";
/** The block count in the wallet's held request. */
const START = 7n;

const keyStream = new FuzzRandom(0, 0);
const SIGNER = await createDevelopmentReportSigner(NOW, (length) => keyStream.bytes(length));
const AUTHORITY_SPKI = parseCertificate(SIGNER.chain.at(-1)!).spki;

class Rejection extends Error {}

const heldResponseCodec: Codec<HeldResponse> = message("WaitForBlockResponse", {
  blockCount: f.uint64(1),
  hasContents: f.bool(2),
  blocks: f.repeatedBytes(3),
  chain: f.repeatedBytes(4),
});

/** Returns targets for the messages between Fog servers and wallets. */
export function fogTargets(): Target[] {
  return [
    codecTarget("Fog reports", reportListCodec, { schema: ReportResponseSchema, weight: 30 }),
    codecTarget("Fog view query", viewQueryCodec, { schema: QueryRequestSchema, weight: 30 }),
    codecTarget("Fog view query (plaintext part)", viewQueryAadCodec, {
      schema: QueryRequestAADSchema,
      weight: 30,
    }),
    codecTarget("Fog view response", viewAnswerCodec, { schema: QueryResponseSchema, weight: 30 }),
    codecTarget("key image request", checkKeyImagesRequestCodec, {
      schema: CheckKeyImagesRequestSchema,
      weight: 30,
    }),
    codecTarget("key image response", checkKeyImagesResponseCodec, {
      schema: CheckKeyImagesResponseSchema,
      weight: 30,
    }),
    codecTarget("output request", getOutputsRequestCodec, { schema: GetOutputsRequestSchema, weight: 30 }),
    codecTarget("outputs with proofs", getOutputsResponseCodec, {
      schema: GetOutputsResponseSchema,
      weight: 20,
    }),
    ...heldResponseTargets(),
  ];
}

/**
 * Returns two targets for `ContentsVerifier.verify`, which must never throw. The first mutates a response, as a proxy can. The
 * second mutates an output before it is signed, because other inputs never reach the decoder behind the signature check.
 */
function heldResponseTargets(): Target[] {
  const txOuts = recordSamplesOf(TxOutSchema, txOutCodec, "store");
  const blocks = txOuts.slice(0, 3).map((txOut, i) => signBlock(START + BigInt(i), txOut));
  const genuine = verifyResponse(createResponse(blocks));
  return [
    messageTarget({
      name: "held response",
      weight: 2,
      samples: blocks.map((_, i) => heldResponseCodec.encode(createResponse(blocks.slice(0, i + 1)))),
      errors: [Rejection],
      decode: (bytes) => verifyResponse(decodeResponse(bytes)),
      also(verified, bytes) {
        const count = Number(heldResponseCodec.decode(bytes).blockCount - START);
        if (count !== verified.length || !isDeepStrictEqual(verified, genuine.slice(0, count)))
          throw new Finding("accepted blocks or a block count that the report key did not sign");
      },
    }),
    messageTarget({
      name: "signed block contents",
      weight: 1,
      samples: txOuts,
      errors: [Rejection],
      decode: (txOut) => verifyResponse(createResponse([signBlock(START, txOut)])),
    }),
  ];
}

function signBlock(index: bigint, txOut: Uint8Array): Uint8Array {
  const contents = {
    cumulativeTxOutCount: index,
    txOuts: [txOut],
    keyImages: [new Uint8Array(32).fill(Number(index))],
    timestamp: index,
    spendTimestamp: index,
  };
  return signBlockContents({ chainId: CHAIN_ID, index }, contents, SIGNER.privateKey);
}

function createResponse(blocks: readonly Uint8Array[]): HeldResponse {
  return { blockCount: START + BigInt(blocks.length), hasContents: true, blocks, chain: SIGNER.chain };
}

/** Reports a malformed message as a rejection, so that a `WireError` from the verifier is a finding. */
function decodeResponse(bytes: Uint8Array): HeldResponse {
  try {
    return heldResponseCodec.decode(bytes);
  } catch (error) {
    throw error instanceof WireError ? new Rejection() : error;
  }
}

/** Verifies a response with a new verifier, so that inputs are independent. @throws Rejection */
function verifyResponse(response: HeldResponse): FollowedBlock[] {
  const verifier = new ContentsVerifier({
    chainId: CHAIN_ID,
    authoritySpki: AUTHORITY_SPKI,
    time: () => NOW,
  });
  const blocks = verifier.verify(START, response);
  if (blocks === undefined) throw new Rejection();
  return blocks;
}
