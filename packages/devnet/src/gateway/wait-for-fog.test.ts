import { sleep } from "@mobilecoin-ts/runtime";
import { expect, test } from "vitest";
import type { SeenBlocks } from "../fog/seen-blocks.ts";
import { waitForFog } from "./wait-for-fog.ts";

async function warningsOf(until: SeenBlocks["until"], patienceMs = 60_000): Promise<string[]> {
  const warnings: string[] = [];
  await waitForFog({ until }, 7n, { onWarning: (warning) => warnings.push(warning), patienceMs });
  return warnings;
}

test("does not warn if Fog has the block", async () => {
  expect(await warningsOf(async () => undefined)).toEqual([]);
});

test("continues startup if Fog is slow, and warns about stale balances", async () => {
  expect(await warningsOf((_, options) => sleep(60_000, options?.signal), 10)).toEqual([
    expect.stringMatching(/not read the ledger up to block 7 yet.*outdated balances/),
  ]);
});

test("continues startup if Fog fails, and reports the reason", async () => {
  expect(await warningsOf(() => Promise.reject(new Error("connection refused")))).toEqual([
    expect.stringContaining("a test query to Fog failed (connection refused)"),
  ]);
});
