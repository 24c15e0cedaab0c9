import { AccountKey } from "@mobilecoin-ts/account";
import { expect, test, vi } from "vitest";
import { TrackedSubaddresses } from "./tracked-subaddresses.ts";

const keys = AccountKey.random();
const owner = {
  id: "a",
  keys,
  mainAddress: { ...keys.defaultSubaddress, fogReportUrl: "fog://fog.invalid" },
};
const INVOICE = 2n ** 62n;

test("invoices and addresses share the limit over Fog, and a rejected invoice is not stored", async () => {
  const tracked = new TrackedSubaddresses(owner, { isOverFog: true }, 9_998n, [], [INVOICE]);
  const store = vi.fn(async () => {});
  await tracked.addInvoice(INVOICE + 5n, store);
  await expect(tracked.addInvoice(INVOICE + 9n, store)).rejects.toThrow(
    "at most 10000 subaddresses over Fog",
  );
  expect(() => tracked.add({ first: 9_998n, last: 9_998n })).toThrow("at most 10000");
  expect(store).toHaveBeenCalledOnce();
  expect(tracked.isComplete).toBe(true);
});

test("an account with too many stored invoices for Fog opens as incomplete", () => {
  const tracked = new TrackedSubaddresses(owner, { isOverFog: true }, 9_999n, [], [INVOICE, INVOICE + 5n]);
  expect([tracked.hasInvoice(INVOICE), tracked.hasInvoice(INVOICE + 5n)]).toEqual([true, false]);
  expect(tracked.isComplete).toBe(false);
});
