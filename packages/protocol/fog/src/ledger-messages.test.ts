import { create, toBinary } from "@bufbuild/protobuf";
import { membershipProofCodec, txOutCodec } from "@mobilecoin-ts/transaction";
import {
  CheckKeyImagesRequestSchema,
  CheckKeyImagesResponseSchema,
  GetOutputsRequestSchema,
} from "@mobilecoin-ts/wire/gen/fog_ledger_pb";
import { expect, test } from "vitest";
import { checkKeyImagesRequestCodec, checkKeyImagesResponseCodec } from "./key-image-messages.ts";
import { getOutputsRequestCodec, getOutputsResponseCodec } from "./output-messages.ts";

const data = new Uint8Array(32).fill(7);
const standing = { latestBlockVersion: 3, maxBlockVersion: 4 };

test("key image requests and responses match the API's encoding", () => {
  const request = checkKeyImagesRequestCodec.encode({ queries: [{ keyImage: data, startBlock: 5n }] });
  const query = { keyImage: { data }, startBlock: 5n };
  expect(request).toEqual(
    toBinary(CheckKeyImagesRequestSchema, create(CheckKeyImagesRequestSchema, { queries: [query] })),
  );

  const result = { spentAt: 8n, timestamp: 2n ** 64n - 1n, timestampResultCode: 1 };
  const response = checkKeyImagesResponseCodec.encode({
    ...standing,
    blockCount: 9n,
    txOutCount: 300n,
    results: [{ ...result, keyImage: data, code: 2 }],
  });
  const expected = create(CheckKeyImagesResponseSchema, {
    ...standing,
    numBlocks: 9n,
    globalTxoCount: 300n,
    results: [{ ...result, keyImage: { data }, keyImageResultCode: 2 }],
  });
  expect(response).toEqual(toBinary(CheckKeyImagesResponseSchema, expected));
});

test("an output request packs its indices", () => {
  const request = { indices: [0n, 2n ** 64n - 1n], merkleRootBlock: 3n };
  expect(getOutputsRequestCodec.encode(request)).toEqual(
    toBinary(GetOutputsRequestSchema, create(GetOutputsRequestSchema, request)),
  );
});

test("a nonexistent output is encoded as zeros with an empty proof", () => {
  const missing = getOutputsResponseCodec.encode({
    ...standing,
    blockCount: 1n,
    txOutCount: 1n,
    results: [
      { index: 9n, code: 1, output: txOutCodec.defaultValue(), proof: membershipProofCodec.defaultValue() },
    ],
  });
  const key = `0a20${"00".repeat(32)}`;
  const output = `1222${key}1a22${key}22560a54${"00".repeat(84)}`;
  const result = `09090000000000000015010000001aa001${output}2200`;
  expect(Buffer.from(missing).toString("hex")).toBe(`0ab301${result}1001180120032804`);
});
