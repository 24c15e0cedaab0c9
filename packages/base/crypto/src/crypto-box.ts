import { Point, type RandomBytes, Scalar, systemRandom } from "@mobilecoin-ts/curve";
import { aesGcm } from "./aes-gcm.ts";
import { concat, equalMask } from "./bytes.ts";
import { CryptoError } from "./error.ts";
import { hkdfBlake2b512 } from "./hkdf.ts";

/** The number of bytes that a box adds to its plaintext: ephemeral key (32), tag (16), magic (1) and algorithm (1). */
export const CRYPTO_BOX_FOOTER_LENGTH = 50;

const TAG_LENGTH = 16;
const NO_AAD = new Uint8Array(0);
const MAGIC = 1;
/** The minor versions that this implementation can encrypt and decrypt. */
const SUPPORTED_VERSIONS: readonly number[] = [0];

/** The result of decrypting a box. A tag mismatch is reported here instead of being thrown. */
export type CryptoBoxOpening =
  | { readonly authentic: true; readonly plaintext: Uint8Array }
  | { readonly authentic: false; readonly garbage: Uint8Array };

/**
 * The result of decrypting a box in code that must not reveal to its host whether the box was authentic, such as the
 * ingest enclave. The caller processes `bytes` either way and uses the mask to select the outcome.
 */
export interface MaskedOpening {
  /** The plaintext, or garbage of the same length. */
  readonly bytes: Uint8Array;
  /** All ones (-1) if the box is authentic, or 0 otherwise. */
  readonly authentic: number;
}

/**
 * Encrypts `plaintext` to a Ristretto public key without identifying the sender. The result is 50 bytes longer than the
 * plaintext (01 section 2.8).
 */
export function cryptoBoxEncrypt(
  recipient: Point,
  plaintext: Uint8Array,
  random: RandomBytes = systemRandom,
): Uint8Array {
  const ephemeral = Scalar.random(random);
  const { key, nonce } = deriveKey(recipient.multiply(ephemeral).encode());
  const sealed = aesGcm.encrypt(key, nonce, NO_AAD, plaintext);
  return concat(
    sealed.subarray(0, plaintext.length),
    Point.multiplyBase(ephemeral).encode(),
    sealed.subarray(plaintext.length),
    Uint8Array.of(MAGIC, 0),
  );
}

/**
 * Decrypts a box with the recipient's private key, doing the same work whether or not the tag matches. Throws
 * `TooShort`, `WrongMagicBytes`, `UnknownAlgorithm` or `Key` if the box is malformed.
 */
export function cryptoBoxDecrypt(privateKey: Scalar, cryptogram: Uint8Array): CryptoBoxOpening {
  const parts = splitBox(cryptogram);
  const ephemeral = Point.tryDecode(parts.ephemeral);
  if (ephemeral === undefined) throw new CryptoError("Key", "the box's ephemeral key is not a valid point");
  const { bytes, authentic } = openWith(ephemeral.multiply(privateKey).encode(), parts);
  return authentic === 0 ? { authentic: false, garbage: bytes } : { authentic: true, plaintext: bytes };
}

/**
 * Decrypts many boxes for one recipient, faster per box than `cryptoBoxDecrypt`. Malformed boxes yield undefined. The
 * work done does not depend on which of the well-formed boxes are authentic.
 */
export function cryptoBoxDecryptBatch(
  privateKey: Scalar,
  cryptograms: readonly Uint8Array[],
): (MaskedOpening | undefined)[] {
  const boxes = cryptograms.flatMap((cryptogram, position) => {
    const parts = trySplitBox(cryptogram);
    return parts === undefined ? [] : [{ parts, position }];
  });
  const points = Point.tryDecodeBatch(boxes.map(({ parts }) => parts.ephemeral));
  const valid = boxes.filter((_, i) => points[i] !== undefined);
  const secrets = Point.multiplyBatchEncoded(
    privateKey,
    points.filter((point) => point !== undefined),
  );
  const openings = new Array<MaskedOpening | undefined>(cryptograms.length).fill(undefined);
  valid.forEach(({ parts, position }, i) => {
    openings[position] = openWith(secrets[i]!, parts);
  });
  return openings;
}

/**
 * Decrypts a box and returns the plaintext, or throws `MacFailed`. Intended for clients, which do not need to hide
 * whether decryption succeeded.
 */
export function cryptoBoxOpen(privateKey: Scalar, cryptogram: Uint8Array): Uint8Array {
  const opening = cryptoBoxDecrypt(privateKey, cryptogram);
  if (!opening.authentic)
    throw new CryptoError(
      "MacFailed",
      "cannot decrypt the box: it was modified or encrypted to a different key",
    );
  return opening.plaintext;
}

/** Returns the highest minor version that both sides support. Throws `NoAcceptableVersions`. */
export function negotiateCryptoBoxVersion(acceptable: readonly number[]): number {
  const common = acceptable.filter((version) => SUPPORTED_VERSIONS.includes(version));
  if (common.length === 0) {
    throw new CryptoError("NoAcceptableVersions", "no crypto box version is supported by both sides");
  }
  return Math.max(...common);
}

interface BoxParts {
  readonly ciphertext: Uint8Array;
  /** The 32-byte ephemeral public key. */
  readonly ephemeral: Uint8Array;
  readonly tag: Uint8Array;
}

function splitBox(cryptogram: Uint8Array): BoxParts {
  const start = cryptogram.length - CRYPTO_BOX_FOOTER_LENGTH;
  if (start < 0) {
    throw new CryptoError("TooShort", `expected a box of at least 50 bytes, got ${cryptogram.length}`, {
      data: { found: cryptogram.length, required: CRYPTO_BOX_FOOTER_LENGTH },
    });
  }
  const [magic, algorithm] = cryptogram.subarray(-2);
  if (magic !== MAGIC) throw new CryptoError("WrongMagicBytes", "invalid box: wrong magic byte");
  if (algorithm === undefined || !SUPPORTED_VERSIONS.includes(algorithm)) {
    throw new CryptoError("UnknownAlgorithm", `unknown algorithm ${algorithm}`, {
      data: { algorithm: algorithm ?? -1 },
    });
  }
  return {
    ciphertext: cryptogram.subarray(0, start),
    ephemeral: cryptogram.subarray(start, start + 32),
    tag: cryptogram.subarray(start + 32, start + 32 + TAG_LENGTH),
  };
}

function trySplitBox(cryptogram: Uint8Array): BoxParts | undefined {
  try {
    return splitBox(cryptogram);
  } catch (error) {
    if (error instanceof CryptoError) return undefined;
    throw error;
  }
}

function openWith(sharedSecret: Uint8Array, { ciphertext, tag }: BoxParts): MaskedOpening {
  const { key, nonce } = deriveKey(sharedSecret);
  // Normal decryption aborts on a wrong tag. Encrypting the ciphertext applies the same keystream and so recovers the
  // plaintext. Encrypting that again produces the expected tag, at a cost that does not depend on the outcome.
  const bytes = aesGcm.encrypt(key, nonce, NO_AAD, ciphertext).slice(0, ciphertext.length);
  const expectedTag = aesGcm.encrypt(key, nonce, NO_AAD, bytes).subarray(ciphertext.length);
  return { bytes, authentic: equalMask(expectedTag, tag) };
}

function deriveKey(sharedSecret: Uint8Array): { key: Uint8Array; nonce: Uint8Array } {
  const material = hkdfBlake2b512({
    salt: "dei-salty-box",
    key: sharedSecret,
    info: "aead-key-iv",
    length: 44,
  });
  return { key: material.slice(0, 32), nonce: material.slice(32) };
}
