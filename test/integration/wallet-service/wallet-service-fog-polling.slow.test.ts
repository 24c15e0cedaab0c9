import { AccountKey } from "@mobilecoin-ts/account";
import { expect, test, vi } from "vitest";
import { MemoryFogNetwork } from "../../../packages/wallet/sdk/src/testing/memory-fog-network.ts";
import { openEngineOn } from "../../../packages/wallet/service/src/engine/open-engine.ts";
import { AccountWallet } from "../../../packages/wallet/service/src/engine/wallet/account-wallet.ts";
import { ManualPolls } from "../../../packages/wallet/service/src/testing/manual-polls.ts";
import { memoryDatabase } from "../../../packages/wallet/service/src/testing/test-database.ts";

test("over Fog, accounts query only for a new block, and only a few wait for it", async () => {
  const network = await MemoryFogNetwork.create();
  network.fund(AccountKey.random().defaultSubaddress, [1n]);
  const polls = new ManualPolls();
  const options = { passphrase: "test", scryptCostLog2: 4, ...polls.options };
  await using engine = await openEngineOn(memoryDatabase(), { ...options, network: network.fog });
  const fog = network.reports.fogAt("insecure-fog://127.0.0.1:4");
  for (let i = 0; i < 24; i++) await engine.createAccount({ fog });
  await polls.settle(engine, network);
  using syncs = vi.spyOn(AccountWallet.prototype, "sync");
  for (let i = 0; i < 20; i++) await polls.poll();
  expect(syncs).not.toHaveBeenCalled();

  network.isHeldBack = true;
  network.fund(engine.accounts.at(-1)!.mainAddress, [7n]);
  await polls.poll();
  expect(syncs).toHaveBeenCalledTimes(16);
  for (const service of ["view", "ledger"] as const) network.feed(service);
  await polls.settle(engine, network);
  expect(await engine.reads.deposits()).toMatchObject([{ amount: { value: 7n } }]);
});
