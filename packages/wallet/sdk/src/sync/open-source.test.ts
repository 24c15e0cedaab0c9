import { AccountKey } from "@mobilecoin-ts/account";
import { expect, test } from "vitest";
import { decodeStoredState, joinPieces, StateEncoder } from "../account/state/stored-state.ts";
import { MemoryFogNetwork } from "../testing/memory-fog-network.ts";
import { openWallet } from "../wallet/open-wallet.ts";
import { openSource } from "./open-source.ts";

const ledger = await MemoryFogNetwork.create();
const { fog } = ledger;
const account = AccountKey.fromRootEntropy(
  new Uint8Array(32),
  ledger.reports.fogAt("insecure-fog://localhost"),
);

/** Opens and closes a wallet with options that the types may not allow. */
async function open(network: typeof fog | typeof ledger, options: object): Promise<void> {
  await (await openWallet({ account, network, ...options })).close();
}

test("limits the gap limit like a range, and only over Fog", async () => {
  await open(fog, { gapLimit: 1000n });
  await open(ledger, { gapLimit: 1001n });
  for (const gapLimit of [1001n, 10n ** 9n])
    await expect(open(fog, { gapLimit })).rejects.toThrow(`at most 1000 over Fog, got ${gapLimit}`);
});

test("rejects a gap limit of the wrong type or sign, and treats null as omitted", async () => {
  for (const network of [fog, ledger]) {
    for (const gapLimit of [0, 100, 2000, "100"])
      await expect(open(network, { gapLimit })).rejects.toThrow("expected `gapLimit` to be a bigint");
    await expect(open(network, { gapLimit: -1n })).rejects.toThrow(RangeError);
    await open(network, { gapLimit: null });
    await open(network, { gapLimit: 0n });
  }
});

test("keeps the subaddresses that a larger gap limit has stored", () => {
  const view = account.viewAccountKey();
  const restore = (stored?: Uint8Array) =>
    decodeStoredState(
      view,
      joinPieces(openSource(fog, { account, subaddresses: [], gapLimit: 1000n, stored }).storedPieces()),
    );
  const subaddresses = [{ from: 0n, to: 5000n }];
  const state = restore();
  const stored = joinPieces(new StateEncoder(view, state).piecesOf({ ...state, subaddresses }));
  expect(restore(stored).subaddresses).toEqual(subaddresses);
});
