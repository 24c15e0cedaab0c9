import type { BlockIndex } from "@mobilecoin-ts/transaction";
import type { UnsignedTx } from "@mobilecoin-ts/transaction/offline";
import type { PreparedPayment } from "./prepared-payment.ts";

/** A payment that is built but not signed yet. */
export interface UnsignedPayment
  extends Pick<PreparedPayment, "fee" | "outputPublicKey" | "confirmationNumber"> {
  /** The transaction without its signature, with the data that a signer needs. */
  readonly unsigned: UnsignedTx;
  /** The index of the block at which the transaction expires. Only earlier blocks can contain it. */
  readonly tombstoneBlock: BlockIndex;
  /** The public keys of the account's outputs that the payment spends, 32 bytes each. */
  readonly inputs: readonly Uint8Array[];
}

/** Returns the public keys of the inputs that the account has to sign. */
export function inputsOf({ rings }: UnsignedTx): readonly Uint8Array[] {
  return rings.flatMap((ring) => {
    const real = ring.kind === "signable" ? ring.ring.members[ring.ring.realInputIndex] : undefined;
    return real === undefined ? [] : [real.publicKey];
  });
}
