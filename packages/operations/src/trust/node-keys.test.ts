import { mkdtempDisposableSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { inspect } from "node:util";
import {
  bytesToHex,
  ed25519PublicKey,
  encodeEd25519PrivateDer,
  encodeEd25519PublicDer,
  encodePem,
} from "@mobilecoin-ts/crypto";
import { afterAll, describe, expect, test } from "vitest";
import { parseSignerKey, parseTrustRoot } from "./node-keys.ts";

const seed = new Uint8Array(32).fill(7);
const publicKey = ed25519PublicKey(seed);
const base64 = Buffer.from(encodeEd25519PrivateDer(seed)).toString("base64");
const privatePem = encodePem("PRIVATE KEY", encodeEd25519PrivateDer(seed));
const publicPem = encodePem("PUBLIC KEY", encodeEd25519PublicDer(publicKey));
const directory = mkdtempDisposableSync(join(tmpdir(), "node-keys-"));
afterAll(() => directory.remove());

function save(text: string): string {
  const path = join(directory.path, "a key");
  writeFileSync(path, text);
  return path;
}

describe.each([
  { name: "signer key", parse: parseSignerKey, key: seed, inline: base64, pem: privatePem, other: publicPem },
  {
    name: "trust root",
    parse: parseTrustRoot,
    key: publicKey,
    inline: bytesToHex(publicKey),
    pem: publicPem,
    other: privatePem,
  },
])("the $name", ({ parse, key, inline, pem, other }) => {
  test("is read from a value, a PEM file or its contents", () => {
    for (const text of [inline, pem, save(`\uFEFF${pem.replaceAll("\n", "\r\n")}`)])
      expect(parse(text)).toEqual(key);
  });

  test("is rejected without revealing a private key", () => {
    for (const text of [
      "",
      "missing.pem",
      base64.slice(0, -4),
      privatePem.slice(0, -9),
      other,
      save(other),
    ]) {
      expect(() => parse(text)).toThrow(/Ed25519/);
      expect(() => parse(text)).toThrow(
        expect.toSatisfy((error) => !inspect(error).includes(base64.slice(24, 48))),
      );
    }
  });
});
