import type { Point, Scalar } from "@mobilecoin-ts/curve";
import { withToString } from "./address-text.ts";
import type { PublicAddress } from "./public-address.ts";
import { type SubaddressPoints, subaddressPoints, subaddressSpendPublicKey } from "./subaddress.ts";
import { DEFAULT_SUBADDRESS } from "./subaddress-index.ts";

/**
 * A view-only account key, which can find an account's outputs but cannot spend them. It consists of the view private
 * key `a` and the spend public key `B`.
 */
export class ViewAccountKey {
  readonly viewPrivateKey: Scalar;
  readonly spendPublicKey: Point;

  constructor(viewPrivateKey: Scalar, spendPublicKey: Point) {
    this.viewPrivateKey = viewPrivateKey;
    this.spendPublicKey = spendPublicKey;
  }

  /** The address of subaddress 0, without Fog fields (see `subaddress`). */
  get defaultSubaddress(): PublicAddress {
    return this.subaddress(DEFAULT_SUBADDRESS);
  }

  /** Returns the public keys of a subaddress as points (`C` and `D`). */
  subaddressPoints(index: bigint): SubaddressPoints {
    return subaddressPoints(this.viewPrivateKey, this.spendPublicKey, index);
  }

  /** Returns a subaddress's spend public key (`D`), which is used to recognize the outputs sent to it. */
  subaddressSpendPublicKey(index: bigint): Point {
    return subaddressSpendPublicKey(this.viewPrivateKey, this.spendPublicKey, index);
  }

  /**
   * Returns the address of a subaddress, without Fog fields, because signing the Fog authority key requires the spend
   * private key. For a Fog account, the result therefore differs from the address that the full account key returns.
   */
  subaddress(index: bigint): PublicAddress {
    const { viewPublicKey, spendPublicKey } = this.subaddressPoints(index);
    return withToString({
      viewPublicKey: viewPublicKey.encode(),
      spendPublicKey: spendPublicKey.encode(),
      fogReportUrl: "",
      fogReportId: "",
      fogAuthoritySig: new Uint8Array(0),
    });
  }
}
