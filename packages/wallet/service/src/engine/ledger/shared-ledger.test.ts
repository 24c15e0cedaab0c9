import { expect, test } from "vitest";
import { ledgerOfStrangers } from "../../testing/test-engine.ts";
import { sharedLedger } from "./shared-ledger.ts";

test("a block that the node does not have yet is a retryable error, and is returned once it exists", async () => {
  const network = ledgerOfStrangers();
  const shared = sharedLedger(network);
  const read = () => Array.fromAsync(shared.blocks(1n, 2n));
  await expect(read()).rejects.toMatchObject({ code: "NodeUnavailable", retryable: true });
  network.append([]);
  expect(await read()).toMatchObject([{ index: 1n }]);
});
