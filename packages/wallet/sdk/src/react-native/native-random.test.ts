import { expect, onTestFinished, test, vi } from "vitest";
import { createIdempotencyKey } from "./native-random.ts";
import { peers } from "./peers.ts";

test("creates idempotency keys with a native library if the engine has no Web Crypto", () => {
  expect(createIdempotencyKey()).not.toBe(createIdempotencyKey());
  const installed = peers["expo-crypto"];
  onTestFinished(() => {
    vi.unstubAllGlobals();
    Object.assign(peers, { "expo-crypto": installed });
  });
  vi.stubGlobal("crypto", undefined);
  Object.assign(peers, { "expo-crypto": () => ({ getRandomValues: (bytes: Uint8Array) => bytes.fill(10) }) });
  expect(createIdempotencyKey()).toBe(`random_${"0a".repeat(16)}`);
});
