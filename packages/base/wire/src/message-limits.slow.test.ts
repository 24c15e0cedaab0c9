import {
  create,
  type DescMessage,
  type DescMethod,
  type MessageInitShape,
  toBinary,
} from "@bufbuild/protobuf";
import { BinaryWriter, WireType } from "@bufbuild/protobuf/wire";
import { describe, expect, test } from "vitest";
import { checkFieldCount } from "./field-count.ts";
import { AdminAPI } from "./gen/admin_pb.ts";
import { ArchiveBlockSchema, BlockContentsSchema } from "./gen/blockchain_pb.ts";
import { BlockchainAPI } from "./gen/consensus_common_pb.ts";
import { ConsensusPeerAPI } from "./gen/consensus_peer_pb.ts";
import { Ed25519SignerSetSchema, type TxOutSchema } from "./gen/external_pb.ts";
import {
  BlockDataSchema,
  CheckKeyImagesResponseSchema,
  FogBlockAPI,
  FogKeyImageAPI,
  FogMerkleProofAPI,
  FogUntrustedTxOutApi,
  GetOutputsResponseSchema,
  KeyImageStoreAPI,
  LedgerAPI,
  TxOutResultCode,
} from "./gen/fog_ledger_pb.ts";
import { FogViewAPI, FogViewRouterAPI, FogViewStoreAPI, QueryResponseSchema } from "./gen/fog_view_pb.ts";
import { MobilecoindAPI } from "./gen/mobilecoind_api_pb.ts";
import {
  BLOCK_LIMIT,
  DEFAULT_LIMIT,
  findResponseLimit,
  LIST_LIMIT,
  type MessageLimit,
  ORIGIN_LIMIT,
  PROOFS_LIMIT,
} from "./message-limits.ts";

const MIB = 2 ** 20;
const MAX_U64 = 2n ** 64n - 1n;
const mobilecoind = MobilecoindAPI.method;

const wrap = (length: number) => ({ data: new Uint8Array(length) });
const KEY = wrap(32);
/** The smallest output, as in an origin block, and the largest one. */
const OLD_OUTPUT: MessageInitShape<typeof TxOutSchema> = {
  maskedAmount: { case: "maskedAmountV1", value: { commitment: KEY, maskedValue: 1n } },
  targetKey: KEY,
  publicKey: KEY,
  eFogHint: wrap(84),
};
const OUTPUT: MessageInitShape<typeof TxOutSchema> = {
  maskedAmount: {
    case: "maskedAmountV2",
    value: { commitment: KEY, maskedValue: 1n, maskedTokenId: new Uint8Array(8) },
  },
  targetKey: KEY,
  publicKey: KEY,
  eFogHint: wrap(84),
  eMemo: wrap(66),
};

/** Returns `times` copies of an encoded message, which decode as one message with longer lists. */
function repeat<Schema extends DescMessage>(
  schema: Schema,
  init: MessageInitShape<Schema>,
  times: number,
): Uint8Array {
  const bytes = toBinary(schema, create(schema, init));
  return Buffer.alloc(times * bytes.length, bytes);
}

/** Nests a message in the fields with these numbers, starting with the outermost. */
function nest(numbers: readonly number[], ...parts: readonly Uint8Array[]): Uint8Array {
  const length = parts.reduce((sum, part) => sum + part.length, 0);
  const [number, ...outer] = numbers.toReversed();
  if (number === undefined) return Buffer.concat(parts);
  const header = new BinaryWriter().tag(number, WireType.LengthDelimited).uint32(length).finish();
  return nest(outer.toReversed(), header, ...parts);
}

function expectWithin(limit: MessageLimit, schema: DescMessage, bytes: Uint8Array): void {
  expect(bytes.length).toBeLessThanOrEqual(limit.maxBytes);
  expect(() => checkFieldCount(schema, bytes, limit)).not.toThrow();
}

const expectResponse = (method: DescMethod, bytes: Uint8Array) =>
  expectWithin(findResponseLimit(method), method.output, bytes);
const expectRequest = (method: DescMethod, bytes: Uint8Array) =>
  expectWithin(DEFAULT_LIMIT, method.input, bytes);

describe("the largest valid messages are within their limits:", () => {
  test.each([OLD_OUTPUT, OUTPUT])("a full block, with 4 MiB of mint signers (%#)", (output) => {
    const signers = { multiSigners: [{ individualSigners: [KEY], threshold: 1 }] };
    // In a consensus message, each of these sets takes at least 80 bytes.
    const signerSet = repeat(Ed25519SignerSetSchema, signers, Math.floor((4 * MIB) / 80));
    const contents = nest(
      [],
      repeat(BlockContentsSchema, { keyImages: [KEY], outputs: [output] }, 5_000 * 16),
      nest([3, 1, 1, 2, 2], signerSet),
    );
    expectWithin(BLOCK_LIMIT, ArchiveBlockSchema, nest([1, 2], contents));
    expectResponse(mobilecoind.getBlocksData, nest([1, 3, 1, 2], contents));
    for (const method of [mobilecoind.getBlock, mobilecoind.getLatestBlock])
      expectResponse(method, repeat(method.output, { keyImages: [KEY], txos: [output] }, 5_000 * 16));
    expectResponse(
      FogBlockAPI.method.getBlocks,
      nest([1], repeat(BlockDataSchema, { outputs: [output] }, 5_000 * 16)),
    );
  });

  test("an origin block with a million outputs", () => {
    const contents = repeat(BlockContentsSchema, { outputs: [OLD_OUTPUT] }, 1_000_000);
    expectWithin(ORIGIN_LIMIT, ArchiveBlockSchema, nest([1, 2], contents));
  });

  test("a page of 2,000 headers", () => {
    const { getBlocks } = BlockchainAPI.method;
    const rootElement = { range: { from: 1n, to: MAX_U64 }, hash: KEY };
    const numbers = { version: 4, index: MAX_U64, cumulativeTxoCount: MAX_U64 };
    const header = { ...numbers, id: KEY, parentId: KEY, rootElement, contentsHash: KEY };
    expectResponse(getBlocks, repeat(getBlocks.output, { blocks: [header] }, 2_000));
  });

  test.each([1n, MAX_U64])("2,000 outputs with the longest proofs, at index %i", (index) => {
    const elements = Array.from({ length: 65 }, () => ({ range: { from: index, to: index }, hash: KEY }));
    const proven = { output: OUTPUT, proof: { index, highestIndex: index, elements } };
    const results = repeat(
      GetOutputsResponseSchema,
      { results: [{ ...proven, index, resultCode: 2 }] },
      2_000,
    );
    expectWithin(PROOFS_LIMIT, GetOutputsResponseSchema, results);
    expectResponse(FogMerkleProofAPI.method.getOutputs, nest([3], results, new Uint8Array(1024)));
    const { getMembershipProofs, getMixins, submitTx, generateTx } = mobilecoind;
    expectResponse(getMembershipProofs, repeat(getMembershipProofs.output, { outputList: [proven] }, 2_000));
    expectResponse(getMixins, repeat(getMixins.output, { mixins: [proven] }, 2_000));

    const input = { ring: Array(11).fill(OUTPUT), proofs: Array(11).fill(proven.proof) };
    const txProposal = { tx: { prefix: { inputs: Array(16).fill(input), outputs: Array(16).fill(OUTPUT) } } };
    expectRequest(submitTx, repeat(submitTx.input, { txProposal }, 1));
    expectResponse(generateTx, repeat(generateTx.output, { txProposal }, 1));
  });

  test("Fog's results for 60,000 key images, 4,096 search keys with 30,000 ingest invocations, and 2,000 public keys", () => {
    const times = { timestamp: 1n, timestampResultCode: 1 };
    const spend = { ...times, keyImage: KEY, spentAt: 1n, keyImageResultCode: 1 };
    expectWithin(
      LIST_LIMIT,
      CheckKeyImagesResponseSchema,
      repeat(CheckKeyImagesResponseSchema, { results: [spend] }, 60_000),
    );

    const found = { searchKey: new Uint8Array(16), resultCode: 1, ciphertext: new Uint8Array(255) };
    const searches = {
      txOutSearchResults: [found],
      fixedTxOutSearchResults: [{ ...found, payloadLength: 1 }],
    };
    const events = {
      rngs: [{ ingestInvocationId: 1n, pubkey: { pubkey: KEY.data, version: 1 }, startBlock: 1n }],
      decommissionedIngestInvocations: [{ ingestInvocationId: 1n, lastIngestedBlock: 1n }],
    };
    const view = nest(
      [],
      repeat(QueryResponseSchema, searches, 4_096),
      repeat(QueryResponseSchema, events, 30_000),
    );
    expectWithin(LIST_LIMIT, QueryResponseSchema, view);

    const { getTxOuts } = FogUntrustedTxOutApi.method;
    const place = {
      ...times,
      txOutPubkey: KEY,
      resultCode: TxOutResultCode.Found,
      txOutGlobalIndex: 1n,
      blockIndex: 1n,
    };
    expectResponse(getTxOuts, repeat(getTxOuts.output, { results: [place] }, 2_000));
  });

  test("requests for 100,000 blocks, and 4 MiB of transaction hashes or unspent outputs", () => {
    const { getBlocksData, generateTx, getUnspentTxOutList, getAllUnspentTxOut } = mobilecoind;
    expectRequest(getBlocksData, repeat(getBlocksData.input, { blocks: Array(100_000).fill(1n) }, 1));
    const { getTxs } = ConsensusPeerAPI.method;
    expectRequest(getTxs, repeat(getTxs.input, { txHashes: [KEY.data] }, 123_000));
    const attempt = { attemptedSpendHeight: 1n, attemptedSpendTombstone: 1n };
    const unspent = {
      ...attempt,
      txOut: OLD_OUTPUT,
      subaddressIndex: 1n,
      keyImage: KEY,
      value: 1n,
      tokenId: 1n,
    };
    expectRequest(generateTx, repeat(generateTx.input, { inputList: [unspent] }, 15_500));
    for (const method of [getUnspentTxOutList, getAllUnspentTxOut])
      expectResponse(method, repeat(method.output, { outputList: [unspent] }, 200_000));
  });
});

test("only the listed responses may exceed the default size", () => {
  const services = [
    ...[AdminAPI, BlockchainAPI, ConsensusPeerAPI, MobilecoindAPI],
    ...[FogBlockAPI, FogKeyImageAPI, FogMerkleProofAPI, KeyImageStoreAPI, LedgerAPI],
    ...[FogViewAPI, FogViewRouterAPI, FogViewStoreAPI],
  ];
  const large = services
    .flatMap(({ methods }) => methods)
    .filter((method) => findResponseLimit(method).maxBytes > 4 * MIB);
  expect(large.map(({ name }) => name).join(" ")).toBe(
    "GetPrometheusMetrics GetTxs GetMonitorList GetUnspentTxOutList GetAllUnspentTxOut GetMixins GetMembershipProofs " +
      "GetBlock GetLatestBlock GetBlocksData GetProcessedBlock GetBlocks CheckKeyImages GetOutputs " +
      "MultiKeyImageStoreQuery Request Query request MultiViewStoreQuery",
  );
});
