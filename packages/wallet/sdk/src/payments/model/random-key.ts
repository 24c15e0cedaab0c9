import { rejectExtraArguments } from "../../known-fields.ts";

// The worker and React Native entry points export this module, so it must not import cryptography.

/**
 * Returns a new idempotency key: `random_` followed by 32 random hex digits.
 *
 * Store the key before you pay, and use it for every retry of that payment.
 *
 * A payment with such a key has only the usual outputs, one for each payee and one for the change. A key in any other
 * format, including a UUID, adds an output that anyone can count on the public ledger.
 *
 * @returns The key to pass as `idempotencyKey`.
 * @example
 * ```ts
 * import { createIdempotencyKey, type OpenWallet } from "@mobilecoin-ts/client";
 *
 * declare const wallet: OpenWallet;
 * declare const recipient: string; // An address's printable code.
 *
 * const idempotencyKey = createIdempotencyKey();
 * localStorage.setItem("order-42", idempotencyKey); // Store the key before you pay.
 * await wallet.pay({ to: recipient, amount: "12.5 MOB" }, { idempotencyKey });
 * ```
 */
export function createIdempotencyKey(): string;
export function createIdempotencyKey(...extra: unknown[]): string {
  rejectExtraArguments("createIdempotencyKey()", extra, "every key is random, so store it with your order");
  return formatRandomKey(crypto.getRandomValues(new Uint8Array(16)));
}

/** Formats 16 random bytes as a result of `createIdempotencyKey`. */
export function formatRandomKey(bytes: Uint8Array): string {
  return `random_${Array.from(bytes, (byte) => byte.toString(16).padStart(2, "0")).join("")}`;
}

/**
 * Returns whether a key came from `createIdempotencyKey` or is the default key of a payment. The format identifies such
 * keys, because a retry without the store has nothing but the key.
 */
export function isRandomKey(key: string): boolean {
  return /^(random_|generated-)[0-9a-f]{32}$/.test(key);
}

/** Returns the reason why a key must not pay, if a template built it from a missing value or an object. Orders would share it. */
export function findKeyProblem(key: string | undefined): string | undefined {
  return /(\b|_)undefined(\b|_)|\[object /.test(key ?? "")
    ? 'the idempotency key contains "undefined" or "[object ", so other payments may share it: check whether it has paid, and then pass a unique key'
    : undefined;
}
