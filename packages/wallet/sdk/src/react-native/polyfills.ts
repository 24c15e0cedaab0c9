import { nativeRandom } from "./native-random.ts";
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

function toSorted<T>(this: readonly T[], compare?: (a: T, b: T) => number): T[] {
  return [...this].sort(compare);
}

function define(target: object, name: string, value: unknown): void {
  Object.defineProperty(target, name, { value, writable: true, configurable: true });
}
