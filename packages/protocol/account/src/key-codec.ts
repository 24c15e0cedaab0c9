import { Point, Scalar } from "@mobilecoin-ts/curve";
import { type Codec, wrapper } from "@mobilecoin-ts/wire";

const KEY_LENGTH = 32;

/**
 * The codec for a private key in a ledger record. The key must be a canonical scalar, and decodes as zero if it is
 * missing.
 */
export const ristrettoPrivateCodec: Codec<Scalar> = wrapper("RistrettoPrivate", {
  length: KEY_LENGTH,
  initial: () => Scalar.ZERO,
  toBytes: (scalar) => scalar.toBytes(),
  fromBytes: (bytes) => Scalar.fromBytes(bytes),
});

/**
 * The codec for a public key in a ledger record. The key is validated as a point but stays compressed, and decodes as
 * the identity if it is missing.
 */
export const ristrettoPublicCodec: Codec<Uint8Array> = wrapper<Uint8Array>("RistrettoPublic", {
  length: KEY_LENGTH,
  initial: () => new Uint8Array(KEY_LENGTH),
  toBytes: (bytes) => bytes,
  fromBytes: (bytes) => {
    Point.decode(bytes);
    return bytes;
  },
});
