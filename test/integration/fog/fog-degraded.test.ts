import { Code, ConnectError } from "@connectrpc/connect";
import { AccountKey } from "@mobilecoin-ts/account";
import { openWallet } from "@mobilecoin-ts/sdk";
import { expect, test, vi } from "vitest";
import { syncPeriod } from "../../../apps/cli/src/commands/wallets/activity/sync-period.ts";
import { MemoryFogNetwork } from "../../../packages/wallet/sdk/src/testing/memory-fog-network.ts";
import { openEngineOn } from "../../../packages/wallet/service/src/engine/open-engine.ts";
import { ManualPolls } from "../../../packages/wallet/service/src/testing/manual-polls.ts";
import { memoryDatabase } from "../../../packages/wallet/service/src/testing/test-database.ts";

test("a statement waits for Fog only if a missing block can belong to its period", async () => {
  const network = await MemoryFogNetwork.create();
  const account = AccountKey.fromRootEntropy(
    new Uint8Array(32),
    network.reports.fogAt("insecure-fog://127.0.0.1:4"),
  );
  network.fund(account.defaultSubaddress, [5n]);
  network.isHeldBack = true;
  network.fund(account.defaultSubaddress, [70n]);
  network.feed("ledger");
  await using wallet = await openWallet({ account, network: network.fog });
  await wallet.sync();
  const signedAt = BigInt(Date.parse("2026-03-02T23:59:59Z") / 1000);
  const block = { ...(await network.fog.readBlock(1n)), signedAt };
  vi.spyOn(network.fog, "readBlock").mockResolvedValue(block);
  let now = 0;
  const clock = {
    now: () => now,
    sleep: async () => {
      now += 3_000;
    },
  };
  const sync = (to?: string) =>
    syncPeriod({ wallet, access: network.fog, signal: new AbortController().signal }, to, clock);

  for (const to of ["0", "2026-03-01"]) await sync(to);
  for (const to of [undefined, "2026-03-02"])
    await expect(sync(to)).rejects.toThrow("1 of the network's 2 blocks");
  network.feed("view");
  await sync("2026-03-02");
  expect(wallet.snapshot.balance().total).toBe(75n);

  vi.spyOn(network.fog, "networkState").mockRejectedValue(new Error("no node responded"));
  await sync("2026-03-01");
  await expect(sync("2026-03-02")).rejects.toThrow("no node responded");
});

test("the wallet service is not ready while Fog is current but fails the block lookup that confirms a payment", async () => {
  const network = await MemoryFogNetwork.create();
  const accountKey = AccountKey.fromRootEntropy(
    new Uint8Array(32),
    network.reports.fogAt("insecure-fog://127.0.0.1:4"),
  );
  network.fund(accountKey.defaultSubaddress, Array<bigint>(12).fill(10n ** 12n));
  let now = 0;
  const polls = new ManualPolls(() => now);
  await using engine = await openEngineOn(memoryDatabase(), {
    passphrase: "correct horse",
    scryptCostLog2: 4,
    network: network.fog,
    ...polls.options,
  });
  const account = await engine.importAccount({ accountKey });
  await polls.settle(engine, network);
  const lookup = vi.spyOn(network.ledgerService.client, "blocks");
  vi.spyOn(network, "propose").mockImplementationOnce((tx) => {
    lookup.mockRejectedValue(new ConnectError("HTTP status 503", Code.Unavailable));
    return network.propose(tx);
  });
  await account.pay({
    payees: [{ to: AccountKey.random().defaultSubaddress, amount: { value: 1n, tokenId: 0n } }],
  });
  await polls.poll();
  expect(engine.syncStatus.isReady).toBe(true);
  now += 6_000;
  await polls.poll();
  expect(engine.syncStatus).toMatchObject({ state: "scanning", isReady: false, blocksBehind: 0n });
  lookup.mockRestore();
  await polls.settle(engine, network);
  expect(engine.syncStatus.isReady).toBe(true);
});
