import { AccountKey, generateMnemonic } from "@mobilecoin-ts/account";
import { expect, test, vi } from "vitest";
import { connectNetwork } from "../connect/connect-network.ts";
import { testnet } from "../network/testnet.ts";
import { memoryStore } from "../store/memory-store.ts";
import { MemoryFogNetwork } from "../testing/memory-fog-network.ts";
import { MOB } from "../testing/people.ts";
import { openWallet } from "./open-wallet.ts";

test("a phrase has its Fog address on an existing connection, and keeps the state of its plain address", async () => {
  const [account, store] = [generateMnemonic(), memoryStore()];
  const ledger = await MemoryFogNetwork.create();
  const fog = ledger.reports.fogAt("insecure-fog://localhost");
  const address = AccountKey.fromMnemonic(account, 0, fog).defaultSubaddress;
  ledger.fund(address, [MOB]);
  {
    await using earlier = await openWallet({
      account: AccountKey.fromMnemonic(account),
      network: ledger.fog,
      store,
    });
    await earlier.sync();
  }
  const call = vi.fn(() => Promise.reject(new Error("opening a wallet must not use the network")));
  await using network = connectNetwork(
    { ...testnet, fog },
    { transport: () => ({ unary: call, stream: call }) },
  );
  await using wallet = await openWallet({ account, network, store });
  expect(wallet.address).toEqual(address);
  expect(wallet.snapshot.balance().total).toBe(MOB);
  expect(call).not.toHaveBeenCalled();
});
