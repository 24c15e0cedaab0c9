import { afterEach, expect, test, vi } from "vitest";
import { MemoryWallet } from "../session/testing/memory-wallet.ts";
import { dismissInterrupted, listInterrupted, markUntilStored } from "./interrupted.ts";

const MOB = 10n ** 12n;

afterEach(() => vi.unstubAllGlobals());

test("lists a confirmed payment only if it stopped before the journal stored it", async () => {
  const storage: object = {
    setItem: (name: string, value: string) => Reflect.set(storage, name, value),
    removeItem: (name: string) => Reflect.deleteProperty(storage, name),
  };
  vi.stubGlobal("localStorage", storage);
  await using account = new MemoryWallet([3n * MOB]);
  const wallet = await account.open();
  const crash = () => Promise.reject(new Error("closed"));
  const store = () => wallet.pay({ to: wallet.address, amount: MOB }, { idempotencyKey: "stored" });
  const calls = Promise.allSettled([
    markUntilStored("a", "lost", crash),
    markUntilStored("a", "stored", () => store().then(crash)),
  ]);
  expect([await listInterrupted("a", wallet), await listInterrupted("b", wallet)]).toEqual([["lost"], []]);
  await calls;
  dismissInterrupted("a", "lost");
  expect(await listInterrupted("a", wallet)).toEqual([]);
});
