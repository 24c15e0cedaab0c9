import { aesGcm, hexToBytes } from "@mobilecoin-ts/crypto";
import { RandomnessAudit } from "@mobilecoin-ts/curve/internal";
import { expect, test, vi } from "vitest";
import { encryptKeyFile, parseEncryptedKeyFile } from "./encrypted-key-file.ts";

test("every key file has a fresh salt and nonce, and so its own key", () => {
  using audit = new RandomnessAudit();
  using encrypt = vi.spyOn(aesGcm, "encrypt");
  const [first, second] = [1, 2].map(() => {
    const text = encryptKeyFile({ kind: "rootEntropy", rootEntropy: new Uint8Array(32) }, "passphrase");
    const [key, nonce] = encrypt.mock.lastCall!;
    audit.claim("the salt", 32, hexToBytes(parseEncryptedKeyFile(text).salt));
    audit.claim("the nonce", 12, nonce);
    return key;
  });
  expect(first).not.toEqual(second);
});
