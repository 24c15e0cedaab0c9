import type { PublicAddress } from "@mobilecoin-ts/account";
import { concat, hkdfSha512, utf8 } from "@mobilecoin-ts/crypto";
import { type Point, Scalar } from "@mobilecoin-ts/curve";
import type { Amount } from "@mobilecoin-ts/transaction";

/** Names what is derived here, and nothing else that is derived from a view key. */
const DOMAIN = "mobilecoin-ts payment made once";

/**
 * One-time private keys for the outputs of one payment, from the account's view key and the payment's id. Whoever builds the
 * payment again, on another device too, makes change with the same public key, and the ledger takes every public key once:
 * so it is paid once (docs/adr/0009).
 */
export class OutputKeys {
  /** For the change output, whatever is paid to whom. */
  readonly change: Scalar;
  readonly #viewPrivateKey: Uint8Array;
  readonly #id: string;

  constructor(viewPrivateKey: Scalar, id: string) {
    this.#viewPrivateKey = viewPrivateKey.toBytes();
    this.#id = id;
    this.change = this.#derive("change");
  }

  /**
   * For an output to an address. Another amount has another key, as the same would mask both alike.
   *
   * @param position among the payment's outputs.
   */
  of(recipient: PublicAddress, { value, tokenId }: Amount, position = 0): Scalar {
    const terms = utf8(` ${position} ${value} ${tokenId}`);
    return this.#derive("output", recipient.viewPublicKey, recipient.spendPublicKey, terms);
  }

  /**
   * Public key of the change output, 32 bytes: where the account owns it, the payment was made.
   *
   * @param spendPublicKey of the change subaddress
   */
  changePublicKey(spendPublicKey: Point): Uint8Array {
    return spendPublicKey.multiply(this.change).encode();
  }

  #derive(...parts: readonly (string | Uint8Array)[]): Scalar {
    const bytes = parts.map((part) => (typeof part === "string" ? utf8(part) : part));
    const info = concat(...bytes, utf8(` ${this.#id}`));
    return Scalar.fromBytesWide(hkdfSha512({ salt: DOMAIN, key: this.#viewPrivateKey, info, length: 64 }));
  }
}
