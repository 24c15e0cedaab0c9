import { AccountKey } from "@mobilecoin-ts/account";
import { openWallet } from "@mobilecoin-ts/sdk";
import { fakeFogHint } from "@mobilecoin-ts/transaction";
import { expect, test } from "vitest";
import { TestBrowser } from "../../../apps/wallet/src/session/testing/test-browser.ts";
import { MemoryFogNetwork } from "../../../packages/wallet/sdk/src/testing/memory-fog-network.ts";

const MOB = 10n ** 12n;

test("the web wallet warns about a payment since its first sync that only a recovery scan reveals", async () => {
  const network = await MemoryFogNetwork.create();
  const browser = new TestBrowser(network.fog);
  const account = AccountKey.fromMnemonic(browser.words);
  const to = AccountKey.random().defaultSubaddress;
  // A wallet without Fog receives these outputs, so Fog does not deliver them.
  network.hintFor = () => fakeFogHint();
  network.fund(to, Array<bigint>(26).fill(1n));
  network.fund(account.defaultSubaddress, [500n * MOB]);
  await using otherDevice = await openWallet({ account, network });
  const pay = async (amount: bigint) =>
    (await otherDevice.pay({ to, amount })).confirmed({ pollInterval: 1 });
  await pay(MOB);

  const { session } = await browser.openTab();
  const { wallet, view, refresh, acceptElsewhere } = session.account.value;
  await refresh();
  await pay(490n * MOB);
  await refresh();
  await acceptElsewhere();
  await wallet.recover();
  await refresh();
  expect(view.value.madeElsewhere).toMatchObject([{ kind: "sent", amount: 490n * MOB }]);
  await acceptElsewhere();
  expect(view.value.madeElsewhere).toEqual([]);
});
