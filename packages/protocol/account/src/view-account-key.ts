import type { Point, Scalar } from "@mobilecoin-ts/curve";
import { withToString } from "./address-text.ts";
import type { PublicAddress } from "./public-address.ts";
import { type SubaddressPoints, subaddressPoints, subaddressSpendPublicKey } from "./subaddress.ts";
import { DEFAULT_SUBADDRESS } from "./subaddress-index.ts";

/** What it takes to find an account's outputs, but not to spend them: view private key a and spend public key B. */
export class ViewAccountKey {
  readonly viewPrivateKey: Scalar;
  readonly spendPublicKey: Point;

  constructor(viewPrivateKey: Scalar, spendPublicKey: Point) {
    this.viewPrivateKey = viewPrivateKey;
    this.spendPublicKey = spendPublicKey;
  }

  /** The address of subaddress 0, as `subaddress` gives it. */
  get defaultSubaddress(): PublicAddress {
    return this.subaddress(DEFAULT_SUBADDRESS);
  }

  /** Points C and D of a subaddress. */
  subaddressPoints(index: bigint): SubaddressPoints {
    return subaddressPoints(this.viewPrivateKey, this.spendPublicKey, index);
  }

  /** Spend public key D of a subaddress, with which outputs sent to it are recognised. */
  subaddressSpendPublicKey(index: bigint): Point {
    return subaddressSpendPublicKey(this.viewPrivateKey, this.spendPublicKey, index);
  }

  /**
   * Address of a subaddress, without Fog: the Fog authority signature takes the spend private key, so for a Fog
   * account this differs from the address of the full account.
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
