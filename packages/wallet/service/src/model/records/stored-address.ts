import { type PublicAddress, publicAddressCodec } from "@mobilecoin-ts/account";
import { copyWithToString } from "@mobilecoin-ts/account/internal/address-text";
import { type Codec, mapped } from "@mobilecoin-ts/wire";

/** The codec for an address in a record. A decoded address converts to its printable code, as a derived one does. */
export const storedAddressCodec: Codec<PublicAddress> = mapped(
  publicAddressCodec,
  copyWithToString,
  (address) => address,
);
