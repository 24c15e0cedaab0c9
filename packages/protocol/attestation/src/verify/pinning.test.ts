import { X509Certificate } from "node:crypto";
import { rootCertificates } from "node:tls";
import { bytesToHex, hexToBytes } from "@mobilecoin-ts/crypto";
import { expect, test } from "vitest";
import { parseCertificate } from "./certificate.ts";
import { isSignedBy } from "./chain.ts";
import { publicKeyInfoOf, verifyPinnedChain } from "./pinning.ts";

const roots = rootCertificates.map((pem) => new Uint8Array(new X509Certificate(pem).raw));

/** Returns a copy of the certificate that declares an RSA signature with SHA-1. */
const SHA256_WITH_RSA = "06092a864886f70d01010b";
const SHA1_WITH_RSA = "06092a864886f70d010105";
const ofOld = roots
  .map(bytesToHex)
  .filter((der) => der.includes(SHA256_WITH_RSA))
  .map((der) => hexToBytes(der.replaceAll(SHA256_WITH_RSA, SHA1_WITH_RSA)));

test("any public root can be pinned, even one self-signed with SHA-1, because only its key is trusted", () => {
  expect(ofOld.length).toBeGreaterThan(0);
  for (const der of [...roots, ...ofOld]) {
    const key = new Uint8Array(new X509Certificate(der).publicKey.export({ format: "der", type: "spki" }));
    expect(publicKeyInfoOf(der)).toEqual(key);
    expect(verifyPinnedChain([der], { pinnedKeys: [key] })).toEqual([parseCertificate(der)]);
  }
});

test("a SHA-1 signature is never accepted", () => {
  for (const der of ofOld) {
    const root = parseCertificate(der);
    expect(root.algorithm).toBeUndefined();
    expect(isSignedBy(root, root)).toBe(false);
  }
});
