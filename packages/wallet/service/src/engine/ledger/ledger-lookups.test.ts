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

test("mixins are never drawn from a range that excludes an input", async () => {
  const network = ledgerOfStrangers();
  const { txOutCount } = await network.networkState();
  network.fund(AccountKey.random().defaultSubaddress, [1n]);
  const stale = { ...(await network.networkState()), txOutCount };
  const networkState = vi.spyOn(network, "networkState").mockResolvedValue(stale);
  const mixins = new LedgerLookups(network).mixins(10, [network.newest.publicKey]);
  await expect(mixins).rejects.toMatchObject({ retryable: true });
  expect(networkState).toHaveBeenLastCalledWith({ minTxOutCount: txOutCount + 1n });
});

test("lets a block arrive while it reads many proofs, and returns proofs of one ledger state", async () => {
  const ledger = ledgerOfStrangers();
  const { defaultSubaddress } = AccountKey.random();
  const { txOutCount } = await ledger.networkState();
  setImmediate(() => ledger.fund(defaultSubaddress, [1n]));
  const proven = await new LedgerLookups(ledger).proofsAt(Array(33).fill(0n));
  expect(proven.map(({ proof }) => proof.highestIndex)).toEqual(Array(33).fill(txOutCount));
});
