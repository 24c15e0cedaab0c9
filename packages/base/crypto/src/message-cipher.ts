import { type RandomBytes, systemRandom } from "@mobilecoin-ts/curve";
import { aesGcm } from "./aes-gcm.ts";
import { concat, equalBytes, readU64le, releaseBytes, u64le } from "./bytes.ts";
import { CryptoError } from "./error.ts";

const NONCE_LENGTH = 12;
/** The length of the key number (8) and nonce (12). */
const TRAILER_LENGTH = 20;
const NO_AAD = new Uint8Array(0);

/** Converts values to and from bytes. The codecs in the wire package implement this interface. */
export interface MessageCodec<T> {
  encode(value: T): Uint8Array;
  decode(bytes: Uint8Array): T;
}

/**
 * A symmetric cipher that an enclave uses to store messages in untrusted memory (01 section 2.10). Keys last for the
 * lifetime of the object. The message format is `ciphertext ‖ tag 16 ‖ LE64 key number ‖ nonce 12`.
 */
export class MessageCipher {
  readonly #random: RandomBytes;
  readonly #keys: Uint8Array[] = [];
  #nonce: MessageNonce;

  constructor(random: RandomBytes = systemRandom, nonce = new MessageNonce()) {
    this.#random = random;
    this.#nonce = nonce;
    this.#addKey();
  }

  encrypt(plaintext: Uint8Array): Uint8Array {
    if (this.#nonce.isExhausted) {
      this.#addKey();
      this.#nonce = new MessageNonce();
    }
    const keyNumber = this.#keys.length - 1;
    const nonce = this.#nonce.take();
    const ciphertext = aesGcm.encrypt(this.#keys[keyNumber]!, nonce, NO_AAD, plaintext);
    const message = concat(ciphertext, u64le(BigInt(keyNumber)), nonce);
    releaseBytes(ciphertext);
    return message;
  }

  /** Decrypts a message. Throws `TooShort`, `UnknownKey` or `MacFailure`. */
  decrypt(message: Uint8Array): Uint8Array {
    const trailer = message.length - TRAILER_LENGTH;
    if (trailer < 0) {
      throw new CryptoError("TooShort", `expected a message of at least 20 bytes, got ${message.length}`, {
        data: { found: message.length, required: TRAILER_LENGTH },
      });
    }
    const keyNumber = readU64le(message, trailer);
    const key = keyNumber < BigInt(this.#keys.length) ? this.#keys[Number(keyNumber)] : undefined;
    if (key === undefined)
      throw new CryptoError("UnknownKey", "unknown key number: the message was encrypted by another process");
    try {
      return aesGcm.decrypt(key, message.slice(trailer + 8), NO_AAD, message.subarray(0, trailer));
    } catch (cause) {
      throw new CryptoError("MacFailure", "authentication failed: the message was modified", { cause });
    }
  }

  #addKey(): void {
    let key = this.#random(32);
    while (this.#keys.some((earlier) => equalBytes(earlier, key))) key = this.#random(32);
    this.#keys.push(key);
  }
}

/** A `MessageCipher` for values of one type. */
export class TypedMessageCipher<T> {
  readonly #cipher: MessageCipher;
  readonly #codec: MessageCodec<T>;

  constructor(codec: MessageCodec<T>, cipher = new MessageCipher()) {
    this.#codec = codec;
    this.#cipher = cipher;
  }

  encrypt(value: T): Uint8Array {
    return this.#cipher.encrypt(this.#codec.encode(value));
  }

  /** Decrypts and decodes a message. Throws `TooShort`, `UnknownKey`, `MacFailure`, or `Prost` if decoding fails. */
  decrypt(message: Uint8Array): T {
    const plaintext = this.#cipher.decrypt(message);
    try {
      return this.#codec.decode(plaintext);
    } catch (cause) {
      throw new CryptoError("Prost", "cannot decode the decrypted message", { cause });
    }
  }
}

/** A 12-byte little-endian counter that starts at zero and is exhausted when every byte is 0xff. */
export class MessageNonce {
  readonly #bytes: Uint8Array;

  constructor(start: Uint8Array = new Uint8Array(NONCE_LENGTH)) {
    this.#bytes = start.slice();
  }

  get isExhausted(): boolean {
    return this.#bytes.every((byte) => byte === 0xff);
  }

  /** Returns the current value and increments the counter. */
  take(): Uint8Array {
    const current = this.#bytes.slice();
    for (let i = 0; i < NONCE_LENGTH; i++) {
      this.#bytes[i]! += 1;
      if (this.#bytes[i] !== 0) break;
    }
    return current;
  }
}
