import nodeCrypto from "node:crypto";
import { syncBuiltinESMExports } from "node:module";
import { aesGcm, hexToBytes } from "@mobilecoin-ts/crypto";
import { RandomnessAudit } from "@mobilecoin-ts/curve/internal";
import { memoryStore } from "@mobilecoin-ts/sdk";
import { expect, onTestFinished, test, vi } from "vitest";
import { newWebhookSecret } from "../api/rest/webhooks/signature.ts";
import { newSecret } from "../guard/api-key.ts";
import { RowCipher } from "../storage/database/row-cipher.ts";
import { changePassphrase, openKeyring } from "../storage/keyring.ts";

/** Returns an audit that also records `randomBytes` from `node:crypto`. */
function startAudit(): RandomnessAudit {
  const audit = new RandomnessAudit();
  const { randomBytes } = nodeCrypto;
  const spy = vi.spyOn(nodeCrypto, "randomBytes").mockImplementation((length) => {
    const bytes = randomBytes(length);
    audit.record(bytes);
    return bytes;
  });
  syncBuiltinESMExports();
  onTestFinished(() => {
    spy.mockRestore();
    syncBuiltinESMExports();
  });
  return audit;
}

test("API keys and webhook secrets have 32 fresh bytes that their ids do not reveal", () => {
  using audit = startAudit();
  for (const { id, secret } of [newSecret(), newSecret()]) {
    audit.claim("the key's id", 6, hexToBytes(id));
    audit.claim("the API key", 32, Buffer.from(secret.slice(`mc_${id}_`.length), "base64url"));
    audit.claim("the webhook secret", 32, Buffer.from(newWebhookSecret().slice("whsec_".length), "base64"));
  }
});

test("the store key is fresh, and so are its salt and nonce for every passphrase", async () => {
  using audit = startAudit();
  using encrypt = vi.spyOn(aesGcm, "encrypt");
  const store = memoryStore();
  audit.claim("the store key", 32, await openKeyring(store, "passphrase", 4));
  await changePassphrase(store, "passphrase", "passphrase");
  expect(encrypt).toHaveBeenCalledTimes(2);
  for (const [key, nonce, salt] of encrypt.mock.calls) {
    audit.claim("the nonce", 12, nonce);
    audit.claim("the salt", 32, salt);
    expect(key).toEqual(new Uint8Array(nodeCrypto.scryptSync("passphrase", salt, 32, { N: 2 ** 4 })));
  }
});

test("every write of a row has a fresh nonce, and rows and index hashes depend on the store key", () => {
  using audit = startAudit();
  const [cipher, other] = [new RowCipher(new Uint8Array(32)), new RowCipher(new Uint8Array(32).with(31, 1))];
  const [first, second] = [cipher.seal("row", new Uint8Array(16)), cipher.seal("row", new Uint8Array(16))];
  for (const row of [first, second]) audit.claim("the nonce", 12, row.subarray(0, 12));
  expect(first.subarray(12, 28)).not.toEqual(second.subarray(12, 28));
  expect(() => other.open("row", first)).toThrow("authenticate");
  expect(other.hash("value")).not.toBe(cipher.hash("value"));
});
