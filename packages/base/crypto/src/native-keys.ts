import { concat } from "./bytes.ts";

/** The last byte of each curve's object identifier, 1.3.101.x (RFC 8410). */
const CURVES = { x25519: 0x6e, ed25519: 0x70 } as const;

/**
 * Returns converters between raw 32-byte keys and OpenSSL key objects, or undefined outside Node.js. `node:crypto` is
 * loaded at run time so that this module also works in browsers.
 */
export function nativeKeys(curve: keyof typeof CURVES) {
  const crypto = globalThis.process?.getBuiltinModule?.("node:crypto");
  if (crypto === undefined) return undefined;
  const algorithm = [0x30, 5, 6, 3, 0x2b, 0x65, CURVES[curve]];
  // The DER prefix that precedes the raw key in PKCS #8.
  const privatePrefix = Uint8Array.of(0x30, 0x2e, 2, 1, 0, ...algorithm, 4, 0x22, 4, 0x20);
  const { Buffer } = globalThis;
  // JWK is several times faster than DER, but it is only used for public keys, because it turns a key into a string.
  const crv = curve === "x25519" ? "X25519" : "Ed25519";
  return {
    crypto,
    privateKey: (bytes: Uint8Array) =>
      withoutStackTraces(() =>
        crypto.createPrivateKey({
          key: Buffer.from(concat(privatePrefix, bytes)),
          format: "der",
          type: "pkcs8",
        }),
      ),
    publicKey: (bytes: Uint8Array) =>
      withoutStackTraces(() =>
        crypto.createPublicKey({
          key: { kty: "OKP", crv, x: Buffer.from(bytes).toString("base64url") },
          format: "jwk",
        }),
      ),
    /** Returns the 32-byte public key for a private key. */
    publicBytes(privateKey: ReturnType<typeof crypto.createPrivateKey>): Uint8Array {
      const { x = "" } = crypto.createPublicKey(privateKey).export({ format: "jwk" });
      return new Uint8Array(Buffer.from(x, "base64url"));
    },
  };
}

/** Runs a key import. Node.js throws and catches several errors in each one, and their stack traces double its cost. */
function withoutStackTraces<Key>(importKey: () => Key): Key {
  const limit = Error.stackTraceLimit;
  // Unlike an assignment, this does not throw if the built-in objects are frozen.
  Reflect.set(Error, "stackTraceLimit", 0);
  try {
    return importKey();
  } finally {
    Reflect.set(Error, "stackTraceLimit", limit);
  }
}
