/**
 * An app that installs both the client package and the combined package has two copies of the SDK. Plain data and
 * stores pass between them, and both use the same format and lock for a `fileStore` directory. Keys belong to one
 * copy's curve kernel, so keys and the objects that receive them do not.
 */
import { AccountKey, ViewAccountKey } from "@mobilecoin-ts/account";

const KEY_CLASS = Symbol.for("mobilecoin-ts.keyClass");

/** Marks an object, such as a connection or a signer, as accepting only this copy's keys. Returns the same object. */
export function bindToCopy<T extends object>(value: T): T {
  // A proxy may return a wrapper for a property only if the property is configurable or writable.
  return Object.defineProperty(value, KEY_CLASS, { value: AccountKey, configurable: true });
}

/** @throws TypeError if one of the named options is an account key or a bound object from another copy. */
export function requireSameCopy(options: Readonly<Record<string, unknown>>): void {
  for (const [name, value] of Object.entries(options)) {
    if (typeof value !== "object" || value === null || !isFromAnotherCopy(value)) continue;
    throw new TypeError(
      `\`${name}\` was created by another copy of the MobileCoin SDK: create it and the wallet with the same package (mobilecoin-ts or @mobilecoin-ts/client), or pass a recovery phrase and a network description`,
    );
  }
}

function isFromAnotherCopy(value: object): boolean {
  // Reading the property would run a proxy's `get` trap, which may bind or wrap the class as if it were a method.
  const mark = Object.getOwnPropertyDescriptor(value, KEY_CLASS);
  if (mark !== undefined) return mark.value !== AccountKey;
  return "viewPrivateKey" in value && !(value instanceof AccountKey || value instanceof ViewAccountKey);
}
