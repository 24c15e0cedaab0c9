import { expect, onTestFinished, test, vi } from "vitest";
import { VaultError } from "../vault/error.ts";
import { openGiftRecords } from "../vault/records/gift-records.ts";
import { loadPart, partFailures } from "./account-parts.ts";
import { memoryVault } from "./testing/memory-vault.ts";

async function loadDamagedGifts() {
  const vault = memoryVault();
  await vault.write("gifts test", "[{}]");
  const onOpen = vi.fn();
  const stop = loadPart("gifts", () => openGiftRecords(vault, "test"), onOpen);
  onTestFinished(stop);
  await vi.waitFor(() =>
    expect(partFailures.value).toMatchObject([{ part: "gifts", error: { code: "InvalidField" } }]),
  );
  return { vault, onOpen, stop };
}

test("reports a part that cannot be opened until a retry succeeds", async () => {
  const { vault, onOpen } = await loadDamagedGifts();
  await vault.write("gifts test", "[]");
  partFailures.value[0]?.retry();
  await vi.waitFor(() => expect(onOpen).toHaveBeenCalledOnce());
  expect(partFailures.value).toEqual([]);
});

test("removes a failure when its page closes", async () => {
  (await loadDamagedGifts()).stop();
  expect(partFailures.value).toEqual([]);
});

test("ignores a locked vault, and results that arrive after the page has closed", async () => {
  const onOpen = vi.fn();
  const locked = Promise.reject(new VaultError("Locked", "the vault is locked"));
  loadPart("gifts", () => Promise.reject(new Error("late")), onOpen)();
  loadPart("gifts", async () => "late", onOpen)();
  loadPart("gifts", () => locked, onOpen);
  await Promise.allSettled([locked]);
  expect([partFailures.value, onOpen.mock.calls]).toEqual([[], []]);
});
