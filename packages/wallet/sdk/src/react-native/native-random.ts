import { base64 } from "@scure/base";
import { SdkError } from "../error.ts";
import { rejectExtraArguments } from "../known-fields.ts";
import { formatRandomKey } from "../payments/model/random-key.ts";
import type { Peers } from "./peer-types.ts";
import { peers as installedPeers } from "./peers.ts";

/**
 * Returns a new idempotency key.
 *
 * Store the key before you pay, and use it for every retry of that payment. Unlike a key in another format, such as a
 * UUID, it does not add an output to the transaction.
 *
 * @returns The key to pass as `idempotencyKey`. Store it before you pay, and use it for every retry of that payment.
 * @throws `WorkerUnavailable` if the app has neither expo-crypto nor react-native-get-random-values.
 * @example
 * ```ts
 * import { createIdempotencyKey } from "@mobilecoin-ts/client/react-native";
 *
 * const idempotencyKey = createIdempotencyKey();
 * ```
 */
export function createIdempotencyKey(): string;
export function createIdempotencyKey(...extra: unknown[]): string {
  rejectExtraArguments("createIdempotencyKey()", extra, "every key is random, so store it with your order");
  const bytes = new Uint8Array(16);
  if (globalThis.crypto?.getRandomValues === undefined) nativeRandom(installedPeers)(bytes);
  else crypto.getRandomValues(bytes);
  return formatRandomKey(bytes);
}

/**
 * Returns a function that fills bytes from the operating system's generator. It avoids expo-crypto's `getRandomBytes`
 * and the JavaScript wrapper of react-native-get-random-values, which both use `Math.random` under some debuggers.
 */
export function nativeRandom(peers: Peers): (bytes: Uint8Array) => void {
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
