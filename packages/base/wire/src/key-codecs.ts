import { checkEd25519PublicKey } from "@mobilecoin-ts/crypto";
import { type Codec, wrapper } from "./codec/index.ts";

/** The encoding of the identity point, which is the default for a missing Ed25519 key. */
const ED25519_IDENTITY = Uint8Array.of(1, ...new Uint8Array(31));

/**
 * The codec for an Ed25519 public key: 32 bytes that must encode a point. A small-order point is accepted here and
 * rejected during verification. The default key is shared and must not be modified.
 */
export const ed25519PublicCodec: Codec<Uint8Array> = wrapper<Uint8Array>("Ed25519Public", {
  length: 32,
  initial: () => ED25519_IDENTITY,
  toBytes: (value) => value,
  fromBytes: (bytes) => {
    checkEd25519PublicKey(bytes);
    return bytes;
  },
});
