import { d } from "./digestible.ts";
import type { Digestible } from "./schema-types.ts";

/** The hashing schema for a 32-byte Ed25519 public key. Unlike a bare curve point, a key is hashed as an aggregate. */
export const ed25519PublicDigestible: Digestible<Uint8Array> = d.newtype("Ed25519Public", d.ed25519);

/** The hashing schema for a 32-byte X25519 public key, which is hashed as an aggregate. */
export const x25519PublicDigestible: Digestible<Uint8Array> = d.newtype("X25519Public", d.x25519);
