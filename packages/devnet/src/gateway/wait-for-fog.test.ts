import { sleep } from "@mobilecoin-ts/runtime";
import { expect, test } from "vitest";
import type { SeenBlocks } from "../fog/seen-blocks.ts";
import { waitForFog } from "./wait-for-fog.ts";

async function warningsOf(until: SeenBlocks["until"], patienceMs = 60_000): Promise<string[]> {
  const warnings: string[] = [];
  await waitForFog({ until }, 7n, { onWarning: (warning) => warnings.push(warning), patienceMs });
  return warnings;
}

test("a Fog that sees the block is not warned of", async () => {
  expect(await warningsOf(async () => undefined)).toEqual([]);
});

test("a start goes on where Fog is slow, and tells what wallets will see", async () => {
  expect(await warningsOf((_, options) => sleep(60_000, options?.signal), 10)).toEqual([
    expect.stringMatching(/not read the ledger up to block 7 yet.*earlier balances/),
  ]);
});

test("a start goes on where Fog fails, and tells why", async () => {
  expect(await warningsOf(() => Promise.reject(new Error("connection refused")))).toEqual([
    expect.stringContaining("did not answer a wallet (connection refused)"),
  ]);
});
