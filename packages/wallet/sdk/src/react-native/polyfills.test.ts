import { randomFillSync } from "node:crypto";
import { expect, test } from "vitest";
import type { Peers } from "./peer-types.ts";
import { installPolyfills } from "./polyfills.ts";

/** Returns a global scope that lacks what Hermes lacks. */
const bareScope = (): typeof globalThis => Object.create({ Array: class {}, URL: class {} });

const getRandomBase64 = (length: number) => randomFillSync(Buffer.alloc(length)).toString("base64");

test.each<[string, Peers]>([
  ["expo-crypto", { "expo-crypto": () => ({ getRandomValues: randomFillSync }) }],
  [
    "react-native-get-random-values",
    { "react-native": () => ({ TurboModuleRegistry: { get: () => ({ getRandomBase64 }) } }) },
  ],
])("fills exactly the given view with random bytes from %s", async (_, peers) => {
  const scope = bareScope();
  await installPolyfills(peers, scope);
  const words = new BigUint64Array(4);
  scope.crypto.getRandomValues(words.subarray(1, 3));
  expect([...words].map((word) => word > 0xffffn)).toEqual([false, true, true, false]);
  expect(new scope.URL("mc://node.example.com:443/").hostname).toBe("node.example.com");
});

test("fails without a secure random number generator", async () => {
  await expect(installPolyfills({}, bareScope())).rejects.toThrow("install expo-crypto");
});
