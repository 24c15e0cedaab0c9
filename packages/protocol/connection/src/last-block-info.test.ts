import { create } from "@bufbuild/protobuf";
import { LastBlockInfoResponseSchema } from "@mobilecoin-ts/wire/gen/consensus_common_pb";
import { expect, test } from "vitest";
import { lastBlockInfoOf } from "./last-block-info.ts";

const read = (fields: Parameters<typeof create<typeof LastBlockInfoResponseSchema>>[1]) =>
  lastBlockInfoOf(create(LastBlockInfoResponseSchema, fields));

test("returns fees by token, including from nodes that support only one token", () => {
  expect(
    read({ index: 6n, networkBlockVersion: 3, mobMinimumFee: 5n, minimumFees: { 8192: 2n, 1: 1n, 7: 0n } }),
  ).toEqual({
    index: 6n,
    networkBlockVersion: 3,
    minimumFees: new Map([
      [1n, 1n],
      [8192n, 2n],
    ]),
  });
  expect(read({ mobMinimumFee: 5n }).minimumFees).toEqual(new Map([[0n, 5n]]));
  expect(read({}).minimumFees).toEqual(new Map());
});
