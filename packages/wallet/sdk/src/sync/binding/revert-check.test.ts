import { AccountKey } from "@mobilecoin-ts/account";
import { beforeEach, describe, expect, test, vi } from "vitest";
import { memoryStore } from "../../store/memory-store.ts";
import type { Store } from "../../store/store.ts";
import { MemoryFogNetwork } from "../../testing/memory-fog-network.ts";
import { MOB, QUICKLY } from "../../testing/people.ts";
import { openWallet } from "../../wallet/open-wallet.ts";

describe.each(["Fog", "a ledger"])("a store that has synced block 2 of a devnet over %s", (mode) => {
  let original: MemoryFogNetwork;
  /** A network that has only the original's first block. */
  let shorter: MemoryFogNetwork;
  let account: AccountKey;
  let store: Store;

  const grow = (network: MemoryFogNetwork, count: number) => {
    for (let i = 0; i < count; i++) network.fund(AccountKey.random().defaultSubaddress, [1n]);
  };

  async function sync(network: MemoryFogNetwork, blockCount: bigint | undefined, rescan = false) {
    const access = Object.assign(mode === "Fog" ? network.fog : network, {
      revertibleBlockCount: async () => blockCount,
    });
    await using wallet = await openWallet({ account, store, network: access, rescan });
    return await wallet.sync();
  }

  beforeEach(async () => {
    [original, shorter] = await Promise.all([MemoryFogNetwork.create(), MemoryFogNetwork.create()]);
    account = AccountKey.fromRootEntropy(
      new Uint8Array(32),
      original.reports.fogAt("insecure-fog://127.0.0.1:4"),
    );
    store = memoryStore();
    grow(original, 1);
    shorter.append([original.newest]);
    grow(original, 2);
    await sync(original, 3n);
  });

  test("is rejected if no node has that block", async () => {
    await expect(sync(shorter, 1n)).rejects.toThrow(
      /reverted.*synced block 2, but the latest block is 0; delete/,
    );
  });

  test.each([2, 5])("is rejected after %i other blocks, until it is rescanned", async (count) => {
    grow(shorter, count);
    await expect(sync(shorter, undefined)).rejects.toMatchObject({
      code: "StoredState",
      data: { reason: "reverted" },
    });
    await sync(shorter, undefined, true);
    await sync(shorter, undefined);
  });

  test("is rejected by a shorter ledger with another origin, even while the wallet is open", async () => {
    const other = await MemoryFogNetwork.create();
    grow(other, 1);
    const access = Object.assign(mode === "Fog" ? shorter.fog : shorter, {
      revertibleBlockCount: async () => undefined,
    });
    await using wallet = await openWallet({ account, store, network: access });
    await wallet.sync();
    Object.assign(access, { provenTxOuts: other.provenTxOuts.bind(other) });
    await expect(wallet.sync()).rejects.toMatchObject({ data: { reason: "otherLedger" } });
  });

  test.each([3n, undefined])(
    "accepts a lagging server if the nodes' block count is %s",
    async (blockCount) => {
      await sync(shorter, blockCount);
      grow(original, 1);
      expect((await sync(original, 4n)).blockCount).toBe(4n);
    },
  );
});

test("a wait for a payment ends if the devnet is reverted", async () => {
  const network = await MemoryFogNetwork.create();
  const account = AccountKey.random(undefined, network.reports.fogAt("insecure-fog://127.0.0.1:4"));
  network.fund(account.defaultSubaddress, Array<bigint>(12).fill(MOB));
  network.fate = "forgotten";
  const access = Object.assign(network.fog, { revertibleBlockCount: async () => 0n });
  await using wallet = await openWallet({ account, network: access });
  const payment = await wallet.pay({ to: AccountKey.random().defaultSubaddress, amount: 1n }, QUICKLY);
  vi.spyOn(network.ledgerService.client, "blocks").mockResolvedValue([]);
  await expect(payment.confirmed(QUICKLY)).rejects.toMatchObject({
    code: "StoredState",
    data: { reason: "reverted" },
  });
});
