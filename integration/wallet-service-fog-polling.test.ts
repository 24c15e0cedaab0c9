import { AccountKey } from "@mobilecoin-ts/account";
import { sleep } from "@mobilecoin-ts/runtime";
import { memoryStore } from "@mobilecoin-ts/sdk";
import { openEngine } from "@mobilecoin-ts/wallet-service";
import { expect, test, vi } from "vitest";
import { MemoryFogNetwork } from "../packages/wallet/sdk/src/testing/memory-fog-network.ts";
import { AccountWallet } from "../packages/wallet/service/src/engine/accounts/account-wallet.ts";
import { synced } from "../packages/wallet/service/src/testing/test-engine.ts";

test("over Fog, accounts query only for a new block, and only a few wait for it", async () => {
  const network = await MemoryFogNetwork.create();
  network.fund(AccountKey.random().defaultSubaddress, [1n]);
  const options = { store: memoryStore(), passphrase: "test", scryptCostLog2: 4, pollInterval: 5 };
  await using engine = await openEngine({ ...options, network: network.fog });
  const fog = network.reports.fogAt("insecure-fog://127.0.0.1:4");
  for (let i = 0; i < 24; i++) await engine.createAccount({ fog });
  await synced(engine, network);
  await sleep(50);
  using syncs = vi.spyOn(AccountWallet.prototype, "sync");
  await sleep(100);
  expect(syncs).not.toHaveBeenCalled();

  // No poll may start while the first queries are counted.
  const polls = Promise.withResolvers<void>();
  const readState = network.fog.networkState.bind(network.fog);
  const states = vi.spyOn(network.fog, "networkState").mockImplementation(async () => {
    if (syncs.mock.calls.length > 0) await polls.promise;
    return readState();
  });
  network.isHeldBack = true;
  network.fund(engine.accounts.at(-1)!.mainAddress, [7n]);
  await expect.poll(() => syncs.mock.settledResults.at(-1)?.type).toBe("fulfilled");
  await sleep(300);
  const count = syncs.mock.calls.length;
  states.mockRestore();
  polls.resolve();
  expect(count).toBe(16);
  for (const service of ["view", "ledger"] as const) network.feed(service);
  await synced(engine, network);
  expect(await engine.reads.deposits()).toMatchObject([{ amount: { value: 7n } }]);
});
