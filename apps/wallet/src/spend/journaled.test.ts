import { expect, test } from "vitest";
import { MemoryWallet } from "../session/testing/memory-wallet.ts";
import { sendUntilJournaled } from "./journaled.ts";

const MOB = 10n ** 12n;

test("returns the id that the SDK derived, even if the call fails after storing the payment", async () => {
  await using account = new MemoryWallet([3n * MOB]);
  const wallet = await account.open();
  const { code } = await wallet.gifts.create(MOB);
  const { id, sending } = await sendUntilJournaled(wallet, {
    id: await wallet.gifts.paymentId(code, "cancelGift"),
    send: () => wallet.gifts.cancel(code).then(() => Promise.reject(new Error("connection lost"))),
  });
  await expect(sending).rejects.toThrow("connection lost");
  expect(await wallet.payment(id)).toMatchObject({ purpose: "cancelGift" });
});

test("reports an earlier payment after a failure only if it has the same id", async () => {
  await using account = new MemoryWallet([3n * MOB]);
  const wallet = await account.open();
  await wallet.prepare({ to: wallet.address, amount: MOB }, { idempotencyKey: "earlier" });
  const call = (id: string) =>
    sendUntilJournaled(wallet, { id, send: () => Promise.reject(new Error("offline")) });
  await expect(call("other")).rejects.toThrow("offline");
  expect((await call("earlier")).id).toBe("earlier");
});

test("does not report the payment of a concurrent call with the same terms", async () => {
  await using account = new MemoryWallet([3n * MOB, 4n * MOB]);
  const wallet = await account.open();
  const call = (idempotencyKey: string) =>
    sendUntilJournaled(wallet, {
      id: idempotencyKey,
      send: () => wallet.pay({ to: wallet.address, amount: MOB }, { idempotencyKey }),
    });
  const calls = await Promise.all([call("first"), call("second")]);
  await Promise.all(calls.map(({ sending }) => sending));
  expect(calls.map(({ id }) => id)).toEqual(["first", "second"]);
});

test("throws if the journal has no payment", async () => {
  await using account = new MemoryWallet([MOB]);
  const wallet = await account.open();
  const call = sendUntilJournaled(wallet, {
    id: "gift",
    send: () => wallet.gifts.create(5n * MOB, { idempotencyKey: "gift" }).then(() => ({ id: "gift" })),
  });
  await expect(call).rejects.toMatchObject({ code: "InsufficientFunds" });
  expect(await wallet.payment("gift")).toBeUndefined();
});
