import { KEX_RNG_VERSION, kexRngOutput } from "@mobilecoin-ts/crypto";
import { Point, type RandomBytes, Scalar } from "@mobilecoin-ts/curve";
import type { KexRngPublicKey } from "@mobilecoin-ts/fog";
import { ObliviousMap } from "@mobilecoin-ts/oblivious";

export const SECRET_LENGTH = 32;
export const COUNTER_LENGTH = 8;

/** An egress key and the per-user counters for the search keys derived from it (06 section 2.6). */
export class Egress {
  readonly privateKey: Scalar;
  readonly publicKey: KexRngPublicKey;
  #counters: ObliviousMap | undefined;

  /** @param previous The key to replace. Its table is released first, so that the new table can reuse its addresses. */
  constructor(userCapacity: number, random: RandomBytes, previous?: Egress) {
    if (previous !== undefined) previous.#counters = undefined;
    this.privateKey = Scalar.random(random);
    this.publicKey = {
      publicKey: Point.multiplyBase(this.privateKey).encode(),
      version: KEX_RNG_VERSION,
    };
    this.#counters = new ObliviousMap({
      capacity: userCapacity,
      keySize: SECRET_LENGTH,
      valueSize: COUNTER_LENGTH,
      random,
    });
  }

  /**
   * Returns a user's next 16-byte search key.
   *
   * @param secret The 32-byte shared secret between the user and this egress key.
   * @throws ObliviousError `Full`, `StashFull`. Discard this object afterwards, because it could repeat a search key.
   */
  nextSearchKey(secret: Uint8Array): Uint8Array {
    if (this.#counters === undefined) throw new TypeError("cannot use an egress key that was replaced");
    const key = secret.slice();
    // The map reserves the all-zero key. A point encoding never starts with an odd byte, so flipping the first byte
    // cannot produce that key.
    key[0]! ^= 0xff;
    return kexRngOutput(secret, this.#counters.count(key));
  }
}
