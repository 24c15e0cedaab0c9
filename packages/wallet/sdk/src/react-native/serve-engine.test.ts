import { setTimeout } from "node:timers/promises";
import { expect, onTestFinished, test, vi } from "vitest";
import { mainnet } from "../network/mainnet.ts";
import { memoryStore } from "../store/memory-store.ts";
import { OpenWallet } from "../wallet/opened-wallet.ts";
import { serveEngine } from "./serve-engine.ts";
import { Session } from "./session.ts";
import { account, fundedLedger } from "./testing/funded-ledger.ts";

test.each([
  { engine: "in a WebView", isInApp: false, warmUps: 1 },
  { engine: "on the app's thread", isInApp: true, warmUps: 0 },
])("only a WebView warms up after a sync: an engine $engine", async ({ isInApp, warmUps }) => {
  const warmUp = vi.spyOn(OpenWallet.prototype, "warmUp");
  const { port1, port2 } = new MessageChannel();
  serveEngine(port1, { isInApp, own: { network: fundedLedger() } });
  const session = new Session({ channel: port2, crashed: new Promise(() => {}) });
  onTestFinished(() => {
    warmUp.mockRestore();
    return session.end(undefined);
  });

  const services = await session.services;
  const { methods } = await services.open(
    { account, network: mainnet },
    session.share(memoryStore()),
    () => {},
  );
  await methods.sync();
  // Timers fire in order, so a warm-up that the sync scheduled starts before this one ends.
  await setTimeout();
  expect(warmUp).toHaveBeenCalledTimes(warmUps);
  await methods.close();
});
