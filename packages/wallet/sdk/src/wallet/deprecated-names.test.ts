import { AccountKey } from "@mobilecoin-ts/account";
import { expect, test } from "vitest";
import { memoryStore } from "../store/memory-store.ts";
import { ledgerOfStrangers, MOB } from "../testing/people.ts";
import { openWallet } from "./open-wallet.ts";

test("the deprecated names of earlier releases still work", async () => {
  const options = { account: AccountKey.random(), network: ledgerOfStrangers(), store: memoryStore() };
  options.network.fund(options.account.subaddress(5000n), [MOB]);
  await using wallet = await openWallet(options);
  wallet.lookAt(5000n);
  await wallet.sync();
  await wallet.store();
  await using reopened = await openWallet(options);
  expect(reopened.snapshot.balance().total).toBe(MOB);
  await using rescanning = await openWallet({ ...options, readsAnew: true });
  expect(rescanning.blockCount).toBe(0n);
  const payment = await wallet.prepareUnsigned({ to: wallet.address, amount: 1n });
  const signed = await wallet.acceptSigned(wallet.answerSignerRequest(await payment.signingRequest()));
  expect(signed.status.state).toBe("prepared");
});
