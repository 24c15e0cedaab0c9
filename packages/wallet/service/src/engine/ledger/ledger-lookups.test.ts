import { AccountKey } from "@mobilecoin-ts/account";
import { expect, test, vi } from "vitest";
import { ledgerOfStrangers } from "../../testing/test-engine.ts";
import { LedgerLookups } from "./ledger-lookups.ts";

test("an output's block is found, and is never guessed if the node is behind", async () => {
  const network = ledgerOfStrangers();
  const publicKeys = Array.from({ length: 9 }, () => {
    network.fund(AccountKey.random().defaultSubaddress, [1n, 2n]);
    return network.newest.publicKey;
  });
  const lookups = new LedgerLookups(network);
  const blocks = await Promise.all(publicKeys.map((publicKey) => lookups.blockOfTxOut(publicKey)));
  expect(blocks).toEqual(publicKeys.map((_, i) => BigInt(i + 1)));

  const behind = { ...(await network.networkState()), blockCount: 5n };
  Object.assign(network, { heights: vi.fn().mockResolvedValue(behind) });
  await expect(lookups.blockOfTxOut(network.newest.publicKey)).rejects.toMatchObject({ retryable: true });
});
