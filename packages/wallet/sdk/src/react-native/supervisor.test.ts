import { setImmediate } from "node:timers/promises";
import { AccountKey } from "@mobilecoin-ts/account";
import { expect, test, vi } from "vitest";
import { memoryStore } from "../store/memory-store.ts";
import { MemoryLedger } from "../testing/memory-ledger.ts";
import { openWallet } from "../wallet/open-wallet.ts";
import { startInApp } from "./in-app-engine.ts";
import { account, fundedLedger, invoice, MOB } from "./testing/funded-ledger.ts";
import { SimulatedPhone } from "./testing/simulated-phone.ts";

/** Returns a store whose state and ledger binding are both unusable without a rescan. */
async function createStaleStore() {
  const store = memoryStore();
  const network = new MemoryLedger();
  network.fund(AccountKey.fromRootEntropy(account.rootEntropy).defaultSubaddress, [MOB]);
  await using wallet = await openWallet({ account, network, store });
  await wallet.sync();
  return store;
}

test("a rescan is not repeated after an engine switch or a crash", async () => {
  const ledger = fundedLedger();
  for (let block = 0; block < 2; block++) ledger.fund(invoice.to, [1n]);
  const phone = new SimulatedPhone(ledger);
  const clock = { now: () => performance.now(), sleep: () => setImmediate() };
  phone.isCovered = true;
  const opening = phone.open(
    { account, store: await createStaleStore(), rescan: true },
    { startInApp: () => startInApp({ network: ledger, clock }) },
  );
  await phone.tick(17);
  await using wallet = await opening;
  await wallet.sync();
  const blocks = vi.spyOn(ledger, "blocks");
  phone.isCovered = false;
  while (wallet.engine.kind !== "webview") await phone.tick(1);
  await wallet.sync();
  phone.view.terminate();
  expect((await wallet.sync()).balance().total).toBe(6n * MOB);
  // A reopened wallet reads the first and the last block to identify the chain.
  expect(blocks.mock.calls.filter(([from, to]) => from <= 1n && to > 1n)).toEqual([]);
});

test("a rescan takes effect if the engine crashes before the first sync", async () => {
  for (let crashAt = 1, hasCrashed = true; hasCrashed; crashAt += 8) {
    const phone = new SimulatedPhone(fundedLedger());
    const store = await createStaleStore();
    const get = vi.spyOn(store, "get");
    let steps = 0;
    phone.onStep = () => {
      // Earlier steps only load the page.
      if (get.mock.calls.length > 0 && ++steps === crashAt) phone.view.terminate();
    };
    await using wallet = await phone.open({ account, store, rescan: true });
    hasCrashed = steps >= crashAt;
    phone.onStep = () => {};
    if (!hasCrashed) phone.view.terminate();
    expect((await wallet.sync()).balance().total).toBe(6n * MOB);
  }
});
