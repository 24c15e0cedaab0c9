import { memoryStore } from "@mobilecoin-ts/sdk";
import { expect, onTestFinished, test, vi } from "vitest";
import { MirroredStore } from "./mirrored-store.ts";
import { KEYRING } from "./stored-records.ts";

test("reconnects and reads from the copy if clearing the storage leaves a request pending", async () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const store = memoryStore();
  await store.update(KEYRING, () => Uint8Array.of(1));
  const mirrored = new MirroredStore(store);
  await mirrored.mirror();
  await store.update(KEYRING, () => undefined);
  vi.spyOn(store, "get").mockReturnValueOnce(new Promise(() => {}));
  const close = vi.spyOn(store, "close");
  const onRead = vi.fn();
  void mirrored.get(KEYRING).then(onRead);
  await vi.runAllTimersAsync();
  expect(onRead).toHaveBeenCalledWith(Uint8Array.of(1));
  expect(close).toHaveBeenCalledOnce();
});

test("writes without waiting for a slow storage check", async () => {
  const store = memoryStore();
  await store.update(KEYRING, () => Uint8Array.of(1));
  const mirrored = new MirroredStore(store);
  await mirrored.mirror();
  const slow = Promise.withResolvers<Uint8Array>();
  const get = vi.spyOn(store, "get").mockReturnValueOnce(slow.promise);
  const onChecked = vi.fn();
  const check = mirrored.isCleared().finally(onChecked);
  await vi.waitUntil(() => get.mock.calls.length > 0, { timeout: 60_000 });
  await mirrored.update("note", () => Uint8Array.of(2));
  expect(onChecked).not.toHaveBeenCalled();
  slow.resolve(Uint8Array.of(1));
  expect(await check).toBe(false);
});
