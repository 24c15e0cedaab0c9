import { hmac } from "@noble/hashes/hmac.js";
import { sha512 } from "@noble/hashes/sha2.js";

export { sha512 };

/** Implements `HmacSha512` from sha512-kernel.ts without WebAssembly. */
export class HmacSha512 {
  readonly #keyed: ReturnType<typeof hmac.create>;

  constructor(key: Uint8Array) {
    this.#keyed = hmac.create(sha512, key);
  }

  digest(message: Uint8Array): Uint8Array {
    return this.#keyed.clone().update(message).digest();
  }
}
