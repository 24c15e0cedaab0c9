import { Scalar } from "@mobilecoin-ts/curve";
import { type Codec, f, fixedBytes, message, wrapper } from "@mobilecoin-ts/wire";
import type { RingMLSAG } from "./ring-mlsag.ts";

/**
 * The codec for `CurveScalar`: 32 bytes, little-endian. As in the reference, any 32 bytes are accepted and reduced
 * modulo the group order (02 section 4, pitfall 5). Decoding returns the reduced value.
 */
const reducedScalarCodec: Codec<Uint8Array> = wrapper("CurveScalar", {
  length: 32,
  initial: (): Uint8Array => new Uint8Array(32),
  toBytes: (value) => value,
  fromBytes: (bytes) => Scalar.fromBytesModOrder(bytes).toBytes(),
});

/**
 * The codec for `KeyImage`, a 32-byte compressed point. The point is not decompressed until a signature is verified.
 */
export const keyImageCodec: Codec<Uint8Array> = fixedBytes("KeyImage", 32);

/** The codec for `RingMLSAG` (02 section 2.9). It does not check the number of responses. */
export const ringMLSAGCodec: Codec<RingMLSAG> = message<RingMLSAG>("RingMLSAG", {
  cZero: f.message(1, reducedScalarCodec),
  responses: f.repeated(2, reducedScalarCodec),
  keyImage: f.message(3, keyImageCodec),
});
