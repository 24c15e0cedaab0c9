import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { AccountKey } from "@mobilecoin-ts/account";
import { expect, onTestFinished, test } from "vitest";
import { isProxy, markRaw, reactive, ref } from "vue";
import { connectNetwork } from "./connect/connect-network.ts";
import { fileStore } from "./files/file-store.ts";
import { mainnet } from "./network/mainnet.ts";
import { account, fundedLedger, invoice } from "./react-native/testing/funded-ledger.ts";
import { indexedDbStore } from "./store/indexed-db-store.ts";
import { memoryStore } from "./store/memory-store.ts";
import { MOB, QUICKLY } from "./testing/people.ts";
import { openWallet } from "./wallet/open-wallet.ts";
import { openWallet as openInWorker } from "./worker/open-wallet.ts";
import { serveWallets } from "./worker/serve-wallets.ts";

test("a wallet, its payments, snapshots and gifts work in Vue's reactive state", async () => {
  await using opened = await openWallet({ account, network: fundedLedger(), store: reactive(memoryStore()) });
  const wallet = ref(opened);
  const state = reactive({ snapshot: await wallet.value.sync(), to: invoice.to });
  expect([state.snapshot.amounts().total.value, state.snapshot.outputs.length]).toEqual([6n * MOB, 2]);

  const payments = ref([await wallet.value.pay({ to: state.to, amount: MOB })]);
  await payments.value[0]?.confirmed(QUICKLY);
  expect(await payments.value[0]?.receipts()).toHaveLength(1);
  const gift = ref(await wallet.value.gifts.create(MOB, QUICKLY));
  expect(await wallet.value.gifts.inspect(gift.value.code)).toMatchObject({ state: "claimable" });
});

test("a worker's wallet, payments and snapshots work in a ref", async () => {
  const { port1, port2 } = new MessageChannel();
  serveWallets({ network: fundedLedger() }, port2);
  port2.start();
  onTestFinished(() => port1.close());
  await using opened = await openInWorker({ account, network: mainnet, worker: port1 });
  const wallet = ref(opened);
  await wallet.value.sync();
  expect(await wallet.value.snapshot.unspent).toHaveLength(2);
  const payment = ref(await wallet.value.pay(reactive(invoice)));
  await payment.value.confirmed(QUICKLY);
  expect(payment.value.outcome).toBe("paid");
});

test("Vue does not wrap stores and connections", async () => {
  const directory = mkdtempSync(join(tmpdir(), "wallet-"));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  await using connection = connectNetwork(mainnet);
  for (const object of [connection, fileStore(directory), indexedDbStore("wallet")])
    expect(isProxy(ref(object).value)).toBe(false);
});

test("an account key works in a ref if it is marked as raw", async () => {
  const key = ref(markRaw(AccountKey.fromRootEntropy(account.rootEntropy)));
  await using wallet = await openWallet({ account: key.value, network: fundedLedger() });
  expect((await wallet.balance()).total.value).toBe(6n * MOB);
});
