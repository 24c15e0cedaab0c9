import { expect, onTestFinished, test, vi } from "vitest";
import { indexedDbStore } from "./indexed-db-store.ts";

test("rejects pending requests if the browser closes the connection without aborting them", async () => {
  const transaction = vi.fn((): object => ({ db: database, objectStore: () => ({ get: () => ({}) }) }));
  const database = { transaction, onclose: () => {} };
  const request = { result: database, onsuccess: () => {} };
  vi.stubGlobal("indexedDB", { open: () => request });
  onTestFinished(() => void vi.unstubAllGlobals());
  const store = indexedDbStore("wallet");
  const onError = vi.fn();
  store.get("a").catch(onError);
  store.update("a", () => undefined).catch(onError);
  request.onsuccess();
  await vi.waitFor(() => expect(transaction).toHaveBeenCalledTimes(2), { timeout: 60_000 });
  database.onclose();
  await vi.waitFor(() => expect(onError).toHaveBeenCalledTimes(2), { timeout: 60_000 });
  expect(onError.mock.lastCall).toMatchObject([{ code: "StoreUnavailable", retryable: true }]);
});
