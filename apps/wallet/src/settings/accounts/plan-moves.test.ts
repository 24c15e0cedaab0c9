import { GIFT_CODE_SUBADDRESS } from "@mobilecoin-ts/account";
import { expect, test } from "vitest";
import { planMoves } from "./plan-moves.ts";

const output = (id: number, value: bigint, tokenId = 0n, blockIndex = 1n) => ({
  amount: { value, tokenId },
  blockIndex,
  subaddressIndex: 0n,
  txOut: { publicKey: Uint8Array.of(id) },
});
const restorable = { blockCount: 9n, publicKeys: [Uint8Array.of(99)] };
const fetchFee = async (tokenId: bigint) => 10n + tokenId;

test("moves nothing that a restore finds, that arrived after the check, that is empty, or that is a gift", async () => {
  const unspent = [
    output(99, 500n),
    output(1, 500n, 0n, 9n),
    output(2, 0n),
    { ...output(3, 500n), subaddressIndex: GIFT_CODE_SUBADDRESS },
  ];
  expect(await planMoves(unspent, restorable, fetchFee)).toEqual({ moves: [], leavesDust: false });
});

test("moves each token in full transactions, and reports funds that do not cover the fee", async () => {
  const many = Array.from({ length: 17 }, (_, i) => output(i, 100n));
  const unspent = [...many, output(20, 50n, 1n), output(21, 12n, 2n)];
  const { moves, leavesDust } = await planMoves(unspent, restorable, fetchFee);
  expect(moves.map(({ tokenId, value, inputs }) => [tokenId, value, inputs.length])).toEqual([
    [0n, 1590n, 16],
    [0n, 90n, 1],
    [1n, 39n, 1],
  ]);
  expect(leavesDust).toBe(true);
});
