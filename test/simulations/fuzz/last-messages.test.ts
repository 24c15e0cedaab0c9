import { bytesToHex, hexToBytes } from "@mobilecoin-ts/crypto";
import { expect, test } from "vitest";
import { BlockMetadataSchema } from "../../../packages/base/wire/src/gen/blockchain_pb.ts";
import { keepLastMessages } from "./last-messages.ts";

// Field 1 is the contents. Their field 2 is the quorum set, which has a threshold (1) and repeated members (2).
test.each([
  ["drops the earlier contents", "0a04 1202 0801 0a00", "0a00"],
  ["drops the earlier quorum set", "0a08 1202 0801 1202 0802", "0a04 1202 0802"],
  [
    "keeps repeated members and duplicate scalars",
    "0a0a 1208 0801 0802 1200 1200",
    "0a0a 1208 0801 0802 1200 1200",
  ],
])("%s", (_, input, expected) => {
  const bytes = keepLastMessages(BlockMetadataSchema, hexToBytes(input.replaceAll(" ", "")));
  expect(bytesToHex(bytes)).toBe(expected.replaceAll(" ", ""));
});
