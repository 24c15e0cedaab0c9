import { setImmediate } from "node:timers/promises";
import { expect, onTestFinished, test, vi } from "vitest";
import type { Platform } from "./choose-engine.ts";
import { UnsupportedEngine } from "./engine.ts";
import { startInApp } from "./in-app-engine.ts";
import { account, expectPaid, fundedLedger, invoice, MOB } from "./testing/funded-ledger.ts";
import { SimulatedPhone } from "./testing/simulated-phone.ts";

/** Opens a wallet under a full-screen modal, and then dismisses the modal. */
async function openCovered(overrides: Partial<Platform> = {}) {
  const ledger = fundedLedger();
  const phone = new SimulatedPhone(ledger);
  const clock = { now: () => performance.now(), sleep: () => setImmediate() };
  phone.isCovered = true;
  const opening = phone.open(
    { account },
    { startInApp: () => startInApp({ network: ledger, clock }), ...overrides },
  );
  await phone.tick(17);
  const wallet = await opening;
  onTestFinished(() => wallet.close());
  expect(wallet.engine.kind).toBe("javascript");
  phone.isCovered = false;
  const tickUntil = async (kind: string) => {
    for (let tick = 0; tick < 50 && wallet.engine.kind !== kind; tick++) await phone.tick(1);
    expect(wallet.engine.kind).toBe(kind);
  };
  return { ledger, phone, wallet, tickUntil };
}

test("payments, snapshots and event streams continue in the WebView", async () => {
  const { ledger, wallet, tickUntil } = await openCovered();
  const snapshot = await wallet.sync();
  const prepared = await wallet.prepare(invoice);
  const outcome = (async () => {
    for await (const event of wallet.events()) {
      if (event.type === "unreachable") throw event.error;
      if (event.type === "payment" && event.payment.status.state === "paid") return "paid";
    }
    return "ended";
  })();
  await tickUntil("webview");
  await wallet.submit(prepared);
  expect([await prepared.confirmed(), await outcome]).toEqual([1n, "paid"]);
  expect(await snapshot.unspent).toHaveLength(2);
  await expectPaid(ledger, wallet);
});

test.each(["pay", "merge", "offer"] as const)("the switch waits for a call to %s", async (name) => {
  const { ledger, phone, wallet, tickUntil } = await openCovered();
  const gate = Promise.withResolvers<void>();
  const provenTxOuts = ledger.provenTxOuts.bind(ledger);
  ledger.provenTxOuts = (...args) => gate.promise.then(() => provenTxOuts(...args));
  const call = {
    pay: async () => (await wallet.pay(invoice)).confirmed(),
    merge: async () => {
      for await (const step of wallet.merge({ amount: 5n * MOB, outputs: 1 })) await step.approve();
    },
    offer: () => wallet.swaps.offer({ value: 3n * MOB, tokenId: 0n }, { value: MOB, tokenId: 1n }),
  }[name]();
  await phone.tick(30);
  // A WebView that stops while it waits is replaced.
  phone.view.terminate();
  await phone.tick(10);
  expect([wallet.engine.kind, phone.views.length]).toEqual(["javascript", 2]);
  gate.resolve();
  await call;
  await tickUntil("webview");
  await wallet.sync();
  expect(ledger.proposed.length + (await wallet.swaps.list()).length).toBe(1);
});

test("a call survives if the WebView stops during the switch and cannot restart", async () => {
  const { ledger, phone, wallet, tickUntil } = await openCovered();
  await tickUntil("webview");
  const paying = wallet.pay(invoice);
  phone.isCovered = true;
  phone.view.terminate();
  while (wallet.engine.kind === "webview") await phone.tick(1);
  await (await paying).confirmed();
  phone.isCovered = false;
  await tickUntil("webview");
  await expectPaid(ledger, wallet);
});

test.each([0, 1, 2, 3, 4])("closing after %i ticks leaves no WebView running", async (ticks) => {
  const { phone, wallet } = await openCovered();
  await phone.tick(ticks);
  await wallet.close();
  await phone.tick(20);
  expect(phone.views.filter(({ isStopped }) => !isStopped)).toEqual([]);
});

test("an unsupported WebView is not retried", async () => {
  const startWebView = vi.fn(() => Promise.reject(new UnsupportedEngine("not installed")));
  const { phone } = await openCovered({ startWebView });
  await phone.tick(5);
  expect(startWebView).toHaveBeenCalledOnce();
});
