import { createPrivateKey, X509Certificate } from "node:crypto";
import { createSecureContext } from "node:tls";

/** A certificate chain and its private key in PEM format. */
interface TlsKeyPair {
  readonly cert: string | Buffer;
  readonly key: string | Buffer;
  readonly passphrase?: string | undefined;
}

/** Checks that TLS can use the key with the chain's first certificate. Throws an `Error` with the reason otherwise. */
export function checkKeyPair(pair: TlsKeyPair): void {
  createSecureContext(pair);
  // OpenSSL compares a key only with a certificate of its own algorithm. It accepts any other, and then fails every handshake.
  const expected = new X509Certificate(pair.cert).publicKey.asymmetricKeyType;
  const actual = createPrivateKey({ key: pair.key, passphrase: pair.passphrase }).asymmetricKeyType;
  if (actual !== expected) {
    throw new Error(
      `the key does not match the certificate: expected a private key of type ${expected}, got ${actual}`,
    );
  }
}
