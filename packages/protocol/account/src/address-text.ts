import { encodeBase58Check } from "./base58-check.ts";
import { printableWrapperCodec } from "./printable-codec.ts";
import type { PublicAddress } from "./public-address.ts";
import { publicAddressToApi } from "./public-address-codec.ts";

/**
 * Adds a `toString` method that returns the printable base58 address, and returns `address`. The method is a non-enumerable own
 * property, so the address still compares, spreads and clones as plain data. Copies do not have the method.
 */
export function withToString(address: PublicAddress): PublicAddress {
  return Object.defineProperty(address, "toString", { value: toBase58, writable: true, configurable: true });
}

/** Returns a copy of an address that has the `toString` method. The original may be frozen, or belong to the caller. */
export function copyWithToString(address: PublicAddress): PublicAddress {
  return withToString({ ...address });
}

function toBase58(this: PublicAddress): string {
  const wrapper = { kind: "publicAddress", ...publicAddressToApi(this) } as const;
  return encodeBase58Check(printableWrapperCodec.encode({ wrapper }, "wire"));
}
