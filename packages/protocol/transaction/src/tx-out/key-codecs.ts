export { ristrettoPrivateCodec, ristrettoPublicCodec } from "@mobilecoin-ts/account";
export { ed25519PublicCodec } from "@mobilecoin-ts/wire";

import { Scalar } from "@mobilecoin-ts/curve";
import { type Codec, fixedBytes, wrapper } from "@mobilecoin-ts/wire";

/** The codec for a 32-byte compressed point. Decoding never decompresses the point. */
export const compressedRistrettoCodec: Codec<Uint8Array> = fixedBytes("CompressedRistretto", 32);

/** The codec for proof scalars and blinding factors. Any 32 bytes are accepted and reduced modulo the group order. */
export const curveScalarCodec: Codec<Scalar> = wrapper("CurveScalar", {
  length: 32,
  initial: () => Scalar.ZERO,
  toBytes: (scalar) => scalar.toBytes(),
  fromBytes: Scalar.fromBytesModOrder,
});
