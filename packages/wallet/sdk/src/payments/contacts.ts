import { AccountError, type PublicAddress } from "@mobilecoin-ts/account";
import { equalBytes } from "@mobilecoin-ts/crypto";
import { Point } from "@mobilecoin-ts/curve";
import { SdkError } from "../error.ts";
import type { AccountKeys } from "../signing/account-keys.ts";
import { readTarget, requireAddress } from "./payee.ts";

/**
 * Returns a contact's address from any form that `pay` accepts.
 *
 * @param subject The argument's name, for the error message.
 * @throws SdkError `InvalidPayment` if it is not an address.
 */
export function readContact(contact: PublicAddress | string | undefined, subject: string): PublicAddress {
  try {
    return typeof contact === "string" ? readTarget(contact).address : requireAddress(contact);
  } catch (cause) {
    if (!(cause instanceof AccountError || cause instanceof SdkError)) throw cause;
    const message = `${subject} is not a valid MobileCoin address; pass an address code or a PublicAddress`;
    throw new SdkError("InvalidPayment", message, { cause });
  }
}

/** Returns each address of the named contacts with its name. Throws the same errors as `readContact`. */
export function readContacts(
  contacts: ReadonlyMap<string, PublicAddress | string | readonly (PublicAddress | string)[]>,
): readonly (readonly [name: string, address: PublicAddress])[] {
  if (typeof contacts?.[Symbol.iterator] !== "function")
    throw new SdkError("InvalidPayment", "expected contacts to be a Map from names to addresses");
  return [...contacts].flatMap(([name, codes]) =>
    [codes].flat().map((code) => [name, readContact(code, `the contact "${name}"`)] as const),
  );
}

/** Returns whether an address is any of the account's subaddresses, tracked or not. */
export function isOwnAddress({ viewPrivateKey }: AccountKeys, address: PublicAddress): boolean {
  const viewPublicKey = Point.decode(address.spendPublicKey).multiply(viewPrivateKey);
  return equalBytes(viewPublicKey.encode(), address.viewPublicKey);
}
