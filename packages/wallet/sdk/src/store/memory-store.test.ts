import { describe, test } from "vitest";
import { memoryStore } from "./memory-store.ts";
import { storeChecks } from "./testing/store-checks.ts";

describe("an in-memory store", () => {
  test.each(storeChecks)("$name", async ({ run }) => {
    const store = memoryStore();
    await run(() => store);
  });
});
