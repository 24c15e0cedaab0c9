import { AccountKey } from "@mobilecoin-ts/account";
import { MemoryLedger } from "@mobilecoin-ts/sdk/test-ledger";
import { expect, test, vi } from "vitest";
import { DEVNET_ACCOUNT_COUNT, devnetAccount } from "../ledger/devnet-accounts.ts";
import { Faucet } from "./faucet.ts";

const MOB = 10n ** 12n;

test("waits for a block that the nodes have, but its own ledger lacks", async () => {
  const ledger = new MemoryLedger();
  const to = AccountKey.random().defaultSubaddress;
  ledger.fund(to, Array<bigint>(40).fill(1n));
  const state = await ledger.networkState();
  Object.assign(ledger, { heights: async () => state });
  vi.spyOn(ledger, "networkState").mockResolvedValue({ ...state, blockCount: state.blockCount + 1n });
  await using faucet = await Faucet.open({ dataDir: "", nodes: [] }, ledger, { until: async () => {} });
  const paying = faucet.pay({ to, amount: MOB, tokenId: 0n });
  await vi.waitUntil(() => vi.mocked(ledger.networkState).mock.calls.length > 1, { timeout: 30_000 });

  ledger.fund(devnetAccount(DEVNET_ACCOUNT_COUNT - 1).defaultSubaddress, [2n * MOB]);
  vi.mocked(ledger.networkState).mockRestore();
  Object.assign(ledger, { heights: undefined });
  expect(await paying).toBe(state.blockCount + 1n);
});
