import { expect, test } from "vitest";
import { isRedemption, redemptionMemo } from "../codes/redemption.ts";
import { needsPassword } from "./needs-password.ts";

const MOB = { id: 0n, decimals: 12 };
const eUsd = { id: 1n, decimals: 6 };

test("requires the password for large payments in any token", () => {
  const from = 100n * 10n ** 12n;
  const asks = (amount: bigint, token: typeof MOB, limit: bigint | undefined = from) =>
    needsPassword({ amount }, token, limit);
  expect([asks(from - 1n, MOB), asks(from, MOB)]).toEqual([false, true]);
  expect([asks(99_999_999n, eUsd), asks(100_000_000n, eUsd)]).toEqual([false, true]);
  expect(needsPassword({ amount: from }, MOB, undefined)).toBe(false);
});

test("does not let a network file make a payment look small", () => {
  const limit = 10n ** 12n;
  expect(needsPassword({ amount: limit }, { ...MOB, decimals: 18 }, limit)).toBe(true);
  expect(needsPassword({ amount: 10n ** 6n }, { ...eUsd, decimals: 18 }, limit)).toBe(true);
  expect(needsPassword({ amount: 1n }, { id: 77n, decimals: 18 }, limit)).toBe(true);
  // An amount that is displayed as large still requires the password.
  expect(needsPassword({ amount: 100n }, { ...MOB, decimals: 2 }, limit)).toBe(true);
});

test("encodes a burn memo from text or hex as 64 bytes", () => {
  expect(redemptionMemo(` ${"0a".repeat(64)} `)).toEqual(new Uint8Array(64).fill(10));
  expect(redemptionMemo("ab").subarray(0, 3)).toEqual(Uint8Array.of(97, 98, 0));
  expect([isRedemption("x".repeat(64)), isRedemption("ü".repeat(33)), isRedemption("0a".repeat(64))]).toEqual(
    [true, false, true],
  );
});
