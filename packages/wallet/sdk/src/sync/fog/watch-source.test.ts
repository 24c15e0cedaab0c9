import { AccountKey } from "@mobilecoin-ts/account";
import { beforeAll, expect, test } from "vitest";
import { WalletState } from "../../account/state/wallet-state.ts";
import { parseViewKeys } from "../../signing/view-keys.ts";
import { memoryStore } from "../../store/memory-store.ts";
import { MemoryFogNetwork } from "../../testing/memory-fog-network.ts";
import { openWallet } from "../../wallet/open-wallet.ts";

const MOB = 10n ** 12n;

let network: MemoryFogNetwork;
let alice: AccountKey;
const bob = AccountKey.random();

beforeAll(async () => {
  network = await MemoryFogNetwork.create();
  alice = AccountKey.fromRootEntropy(
    new Uint8Array(32).fill(3),
    network.reports.fogAt("insecure-fog://127.0.0.1:4"),
  );
  network.fund(bob.defaultSubaddress, new Array(12).fill(MOB));
  network.fund(alice.defaultSubaddress, [3n * MOB, 3n * MOB]);
});

test("a view-only wallet watches a Fog account and pays through an offline signer, and Fog finds the change", async () => {
  const store = memoryStore();
  await using keys = await openWallet({ account: alice, network: network.fog });
  const account = parseViewKeys(keys.viewKeysFile());
  const open = () => openWallet({ account, network: network.fog, store });
  const watching = await open();
  expect(watching.address).toEqual(alice.defaultSubaddress);
  expect((await watching.sync()).balance()).toEqual({ total: 0n, spendable: 0n, unverified: 6n * MOB });

  // The output is spent before the view-only wallet knows its key image.
  await (await keys.pay({ to: bob.defaultSubaddress, amount: MOB })).confirmed({ pollInterval: 1 });
  await watching.sync();
  const request = await watching.keyImageRequest();
  const known = await watching.acceptKeyImages(keys.fulfillSignerRequest(request!));
  const { total } = (await keys.sync()).balance();
  expect(known.balance()).toEqual({ total, spendable: total, unverified: 0n });

  const payment = await watching.prepareUnsigned({ to: bob.defaultSubaddress, amount: MOB });
  const response = keys.fulfillSignerRequest(await payment.signingRequest());
  await (await watching.submit(await watching.acceptSigned(response))).confirmed({ pollInterval: 1 });
  await watching.close();

  await using again = await open();
  const seen = (await again.sync()).balance();
  const left = (await keys.sync()).balance().total;
  expect(left).toBe(total - MOB - payment.fee!);
  expect(seen.total + seen.unverified).toBe(left);

  // With the spend key, a single sync finds both the outputs and their spends.
  const state = new WalletState(alice, [], 1n);
  await network.fog.watchAccount?.(state).sync({});
  expect(state.unspent().reduce((sum, { amount }) => sum + amount.value, 0n)).toBe(left);
});
