import { memoryStore } from "@mobilecoin-ts/sdk";
import { expect, test, vi } from "vitest";
import { removeProofs } from "../codes/offer-proofs.ts";
import { accountRecordShape, NEW_ACCOUNT_RECORD } from "../vault/records/account-record.ts";
import { VaultRecord } from "../vault/records/vault-record.ts";
import { openTab } from "../vault/testing/open-tab.ts";
import { isOwnOffer, OwnOffers } from "./own-offers.ts";
import { MemoryWallet } from "./testing/memory-wallet.ts";

const MOB = 10n ** 12n;

test("lists an offer once if the vault's copy has no proofs", async () => {
  await using account = new MemoryWallet([3n * MOB, 3n * MOB]);
  const wallet = await account.open();
  const { bytes, terms } = await wallet.swaps.offer(MOB, { value: 5n, tokenId: 1n });
  const other = await wallet.swaps.offer(MOB, { value: 5n, tokenId: 1n });
  const copy = { bytes: removeProofs(bytes), terms };
  const vault = await openTab(memoryStore());
  await vault.create("password");
  const record = await VaultRecord.open(vault, "tracking x", accountRecordShape, {
    ...NEW_ACCOUNT_RECORD,
    offers: [copy],
  });
  const onRestore = vi.fn(async () => {});
  expect(await new OwnOffers(wallet, record, onRestore).list()).toEqual([copy, other]);
  expect(onRestore).not.toHaveBeenCalled();
});

test("restores an offer and removes a closed one without the network", async () => {
  await using account = new MemoryWallet([3n * MOB, 3n * MOB]);
  const wallet = await account.open();
  const open = await wallet.swaps.offer(MOB, { value: 5n, tokenId: 1n });
  const closed = await wallet.swaps.offer(MOB, { value: 5n, tokenId: 1n });
  await (await wallet.swaps.cancel(closed)).confirmed();
  const restored = await account.open(memoryStore());
  const vault = await openTab(memoryStore());
  await vault.create("password");
  const record = await VaultRecord.open(vault, "tracking x", accountRecordShape, {
    ...NEW_ACCOUNT_RECORD,
    offers: [open, closed],
  });
  const offers = new OwnOffers(restored, record, async () => {});
  // The wallet has not found the offered outputs yet, so the vault must keep both offers.
  expect([await offers.listSynced(), record.value.value.offers.length]).toEqual([[], 2]);

  await restored.catchUp();
  using requests = vi.spyOn(account.ledger, "networkState");
  expect([await offers.listSynced(), record.value.value.offers.length]).toEqual([[open], 1]);
  expect(await restored.swaps.list({ cached: true })).toEqual([open]);
  expect(requests).not.toHaveBeenCalled();
});

test("recognizes the account's offer by the output that it spends", async () => {
  await using account = new MemoryWallet([3n * MOB]);
  await using stranger = new MemoryWallet([3n * MOB]);
  const wallet = await account.open();
  const other = await stranger.open();
  await other.sync();
  const { bytes } = await wallet.swaps.offer(MOB, { value: 5n, tokenId: 1n });
  expect(await isOwnOffer(wallet, removeProofs(bytes))).toBe(true);
  expect(await isOwnOffer(other, bytes)).toBe(false);
  expect(await isOwnOffer(wallet, bytes.slice(0, 100))).toBe(false);
});
