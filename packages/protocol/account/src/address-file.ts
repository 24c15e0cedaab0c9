import { WireError } from "@mobilecoin-ts/wire";
import { withToString } from "./address-text.ts";
import { AccountError } from "./error.ts";
import { encodePrintable, readPrintable } from "./printable.ts";
import type { PublicAddress } from "./public-address.ts";
import { publicAddressCodec } from "./public-address-codec.ts";

/** Returns the contents of a `<name>.pub` file: the protobuf encoding of the default address. */
export function formatPubFile(address: PublicAddress): Uint8Array {
  return publicAddressCodec.encode(address);
}

/** Parses a `.pub` file. Throws `Encode` if it does not contain an address. */
export function parsePubFile(content: Uint8Array): PublicAddress {
  try {
    return withToString(publicAddressCodec.decode(content));
  } catch (cause) {
    if (!(cause instanceof WireError)) throw cause;
    throw new AccountError("Encode", "the file does not contain a public address", { cause });
  }
}

/** Returns the contents of a `<name>.b58pub` file: the printable address, without a trailing newline. */
export function formatB58PubFile(address: PublicAddress): string {
  return encodePrintable({ kind: "publicAddress", address });
}

/**
 * Parses a `.b58pub` file, which may end with a newline. Throws the same errors as `readPrintable`, and `Encode` if the
 * code is not an address.
 */
export function parseB58PubFile(content: string): PublicAddress {
  const printable = readPrintable(content);
  if (printable.kind !== "publicAddress") {
    throw new AccountError("Encode", `expected the code to contain an address, got ${printable.kind}`);
  }
  return printable.address;
}
