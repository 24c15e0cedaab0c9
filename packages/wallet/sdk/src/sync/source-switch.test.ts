import { AccountKey } from "@mobilecoin-ts/account";
import { expect, test } from "vitest";
import { decodeStoredState, joinPieces, StateEncoder } from "../account/state/stored-state.ts";
import { memoryStore } from "../store/memory-store.ts";
import { MemoryFogNetwork } from "../testing/memory-fog-network.ts";
import { openWallet } from "../wallet/open-wallet.ts";
import { openSource } from "./open-source.ts";

const account = AccountKey.fromRootEntropy(new Uint8Array(32).fill(7));

test.each([
  ["full", "a signer's file"],
  ["paged", "a signer's file"],
  ["paged", "the spend key"],
] as const)(
  "a %s view-only store that moves from Fog to a ledger finds earlier spends with %s",
  async (history, by) => {
    const ledger = await MemoryFogNetwork.create();
    ledger.fund(account.defaultSubaddress, [5n, 7n]);
    await using owner = await openWallet({ account, network: ledger });
    ledger.append([], [(await owner.sync()).unspent[0]!.keyImage]);
    const options = { account: account.viewAccountKey(), store: memoryStore(), history };
    const overFog = await openWallet({ ...options, network: ledger.fog });
    expect((await overFog.sync()).balance().unverified).toBe(12n);
    const file = owner.fulfillSignerRequest((await overFog.keyImageRequest())!);
    await overFog.close();

    await using wallet = await openWallet({
      ...options,
      network: ledger,
      ...(by === "the spend key" && { account }),
    });
    expect(wallet.snapshot.balance().total).toBe(0n);
    const snapshot = await (by === "the spend key" ? wallet.sync() : wallet.acceptKeyImages(file));
    expect(snapshot.balance()).toEqual({ total: 7n, spendable: 7n, unverified: 0n });
  },
);

test("a view-only state that an older release synced over Fog finds earlier spends in a ledger", async () => {
  const ledger = await MemoryFogNetwork.create();
  const view = account.viewAccountKey();
  const options = { account, subaddresses: [], gapLimit: 0n, stored: undefined };
  ledger.fund(account.defaultSubaddress, [5n, 7n]);
  const owner = openSource(ledger, options);
  await owner.sync({});
  ledger.append([], [owner.outputs.unspent()[0]!.keyImage]);
  const overFog = openSource(ledger.fog, { ...options, account: view });
  await overFog.sync({});
  const state = {
    ...decodeStoredState(view, joinPieces(overFog.storedPieces())),
    firstUnlogged: undefined,
    logLink: undefined,
  };
  const source = openSource(ledger, {
    ...options,
    stored: joinPieces(new StateEncoder(view).piecesOf(state)),
  });
  await source.sync({});
  expect(source.outputs.balances().get(0n)).toBe(7n);
});
