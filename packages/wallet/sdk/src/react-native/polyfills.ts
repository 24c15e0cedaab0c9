import { base64 } from "@scure/base";
import { SdkError } from "../error.ts";
import type { Peers } from "./peer-types.ts";

/**
 * Installs the globals that the SDK needs to run in the app's own engine. Existing globals are kept, except React
 * Native's incomplete `URL`, which cannot parse service URIs.
 *
 * @throws SdkError `WorkerUnavailable` if there is no secure random number generator.
 */
export async function installPolyfills(peers: Peers, scope: typeof globalThis = globalThis): Promise<void> {
  if (scope.crypto?.getRandomValues === undefined) {
    const fill = nativeRandom(peers);
    if (scope.crypto === undefined) define(scope, "crypto", {});
    define(scope.crypto, "getRandomValues", (array: ArrayBufferView) => {
      fill(new Uint8Array(array.buffer, array.byteOffset, array.byteLength));
      return array;
    });
  }
  if (scope.Array.prototype.toSorted === undefined) define(scope.Array.prototype, "toSorted", toSorted);
  if (scope.URL?.canParse === undefined) {
    const { URL, URLSearchParams } = await import("./standard-url.ts");
    define(scope, "URL", URL);
    define(scope, "URLSearchParams", URLSearchParams);
  }
}

/**
 * Returns a function that fills bytes from the operating system's generator. It avoids expo-crypto's `getRandomBytes`
 * and the JavaScript wrapper of react-native-get-random-values, which both use `Math.random` under some debuggers.
 */
function nativeRandom(peers: Peers): (bytes: Uint8Array) => void {
  const expo = peers["expo-crypto"]?.();
  if (expo !== undefined) {
    return (bytes) => {
      // Fill a whole buffer, so that the result does not depend on how native code handles a view's offset.
      const random = new Uint8Array(bytes.length);
      expo.getRandomValues(random);
      bytes.set(random);
    };
  }
  const native = peers["react-native"]?.()?.TurboModuleRegistry.get("RNGetRandomValues");
  if (native) return (bytes) => bytes.set(base64.decode(native.getRandomBase64(bytes.length)));
  throw new SdkError(
    "WorkerUnavailable",
    "the app has no secure random number generator: install expo-crypto or react-native-get-random-values, and rebuild the app",
  );
}

function toSorted<T>(this: readonly T[], compare?: (a: T, b: T) => number): T[] {
  return [...this].sort(compare);
}

function define(target: object, name: string, value: unknown): void {
  Object.defineProperty(target, name, { value, writable: true, configurable: true });
}
