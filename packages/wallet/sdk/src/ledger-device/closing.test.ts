import { AccountKey } from "@mobilecoin-ts/account";
import { expect, test, vi } from "vitest";
import { MOB } from "../testing/people.ts";
import type { OpenWallet } from "../wallet/opened-wallet.ts";
import { deviceWallet } from "./testing/device-wallet.ts";

const toBob = { to: AccountKey.random().defaultSubaddress, amount: MOB };

const cases: readonly [string, "sync" | "transaction", string, (wallet: OpenWallet) => Promise<unknown>][] = [
  ["prepare", "transaction", "AbortError", (wallet) => wallet.prepare(toBob)],
  ["prepareUnsigned", "sync", "AbortError", (wallet) => wallet.prepareUnsigned(toBob)],
  ["sync", "sync", "SdkError", (wallet) => wallet.sync()],
  ["quote", "sync", "SdkError", (wallet) => wallet.quote({ ...toBob, amount: 12n * MOB })],
];

test.each(cases)("closing the wallet during %s withdraws the %s prompt", async (_, prompt, name, call) => {
  const { ledger, device, wallet, statuses } = await deviceWallet();
  ledger.fund(wallet.address, [5n * MOB]);
  device.openApp("MobileCoin");
  device.answers[prompt] = "wait";
  const result = call(wallet).catch((error: unknown) => error);
  await vi.waitUntil(() => device.prompt === prompt, { timeout: 30_000 });
  await wallet.close();
  await vi.waitUntil(() => statuses.at(-1)?.kind === "idle", { timeout: 30_000 });
  expect(await result).toMatchObject({ name });
  expect(device.prompt).not.toBe("transaction");
  expect(wallet.openPayments).toEqual([]);
});

test("a closed wallet does not use the device", async () => {
  const { ledger, wallet, statuses } = await deviceWallet();
  await wallet.close();
  ledger.fund(wallet.address, [5n * MOB]);
  statuses.length = 0;
  await expect(wallet.sync()).rejects.toMatchObject({ code: "SignerUnavailable" });
  await expect(wallet.prepare(toBob)).rejects.toMatchObject({ name: "AbortError" });
  expect(statuses).toEqual([]);
});
