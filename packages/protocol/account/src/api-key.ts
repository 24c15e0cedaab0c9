import { Point, Scalar } from "@mobilecoin-ts/curve";
import { type Codec, f, message } from "@mobilecoin-ts/wire";
import { AccountError, requireLength } from "./error.ts";

/** A key message in the public API. It can hold any number of bytes and is validated when it is converted to a key. */
export interface ApiKey {
  readonly data: Uint8Array;
}

export const apiPrivateKeyCodec: Codec<ApiKey> = message<ApiKey>("RistrettoPrivate", { data: f.bytes(1) });
export const apiPublicKeyCodec: Codec<ApiKey> = message<ApiKey>("CompressedRistretto", { data: f.bytes(1) });

/**
 * Returns the 32 bytes of a public key after checking that they encode a point. Throws `Key` if the key is invalid or
 * missing.
 */
export function publicKeyFromApi(key: ApiKey | undefined, field: string): Uint8Array {
  return convert(key, field, (bytes) => {
    Point.decode(bytes);
    return bytes;
  });
}

/**
 * Returns the 32 bytes of a public key without checking that they encode a point. Throws `Key` if the key is missing or
 * has the wrong length.
 */
export function compressedKeyFromApi(key: ApiKey | undefined, field: string): Uint8Array {
  return convert(key, field, (bytes) => bytes);
}

/** Returns a private key as a canonical scalar. Throws `Key` if the key is invalid or missing. */
export function privateKeyFromApi(key: ApiKey | undefined, field: string): Scalar {
  return convert(key, field, Scalar.fromBytes);
}

function convert<T>(key: ApiKey | undefined, field: string, read: (bytes: Uint8Array) => T): T {
  // Treat a missing key as an empty one, which is how the reference reports it.
  const bytes = key?.data ?? new Uint8Array(0);
  try {
    requireLength(bytes, 32, field);
    return read(bytes);
  } catch (cause) {
    throw new AccountError("Key", `${field} is not a valid key`, { cause, data: { field } });
  }
}
