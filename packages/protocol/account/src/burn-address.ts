import { hashToPoint } from "@mobilecoin-ts/crypto";
import { Scalar } from "@mobilecoin-ts/curve";
import { withToString } from "./address-text.ts";
import type { PublicAddress } from "./public-address.ts";

/**
 * The view private key of the burn address: 32 bytes of 0x01. Anyone can find burned outputs, but no one knows the
 * spend key.
 *
 * @see 01 section 2.13.6
 */
export const BURN_VIEW_PRIVATE_KEY: Scalar = Scalar.fromBytes(new Uint8Array(32).fill(1));

/** Returns the burn address. Tokens sent to it are destroyed. */
export function burnAddress(): PublicAddress {
  const spendPublicKey = hashToPoint("mc_burn_address_spend_public");
  return withToString({
    viewPublicKey: spendPublicKey.multiplyPublic(BURN_VIEW_PRIVATE_KEY).encode(),
    spendPublicKey: spendPublicKey.encode(),
    fogReportUrl: "",
    fogReportId: "",
    fogAuthoritySig: new Uint8Array(0),
  });
}
