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
  const tracked = new TrackedSubaddresses(owner, { isOverFog: true }, 9_998n, []);
  tracked.loadInvoices([[INVOICE, 0]]);
  const store = vi.fn(async () => {});
  await tracked.addInvoice([INVOICE + 5n, 0], store);
  await expect(tracked.addInvoice([INVOICE + 9n, 0], store)).rejects.toThrow(
    "at most 10000 subaddresses over Fog",
  );
  expect(() => tracked.add({ first: 9_998n, last: 9_998n })).toThrow("at most 10000");
  expect(store).toHaveBeenCalledOnce();
  expect(tracked.isComplete).toBe(true);
});

test("an account with too many stored invoices for Fog opens as incomplete", () => {
  const tracked = new TrackedSubaddresses(owner, { isOverFog: true }, 9_999n, []);
  tracked.loadInvoices([
    [INVOICE, 0],
    [INVOICE + 5n, 0],
  ]);
  expect([...tracked.invoices.keys()]).toEqual([INVOICE]);
  expect(tracked.isComplete).toBe(false);
});

test("caller-named indices count against the limit over Fog by their number, and can be repeated", () => {
  const tracked = new TrackedSubaddresses(owner, { isOverFog: true }, 9_999n, []);
  for (const index of [9_999_999n, 9_999_999n, 5n]) tracked.addNamed(index);
  expect(() => tracked.addNamed(20_000n)).toThrow("at most 10000 subaddresses over Fog");
});
