import { aesGcm, bytesToHex } from "@mobilecoin-ts/crypto";
import { RandomnessAudit } from "@mobilecoin-ts/curve/internal";
import { memoryStore } from "@mobilecoin-ts/sdk";
import { expect, test, vi } from "vitest";
import { VaultLock } from "./vault-lock.ts";

test("the vault key is fresh, and so are the salts and nonces of its password and passkey records", async () => {
  using audit = new RandomnessAudit();
  using encrypt = vi.spyOn(aesGcm, "encrypt");
  const lock = new VaultLock(memoryStore(), { memoryKib: 8, passes: 1 });
  await lock.create("password");
  audit.claim("the vault key", 32, encrypt.mock.lastCall![3]);
  await lock.changePassword("password", "password");
  for (const [, , salt] of encrypt.mock.calls) audit.claim("the salt", 16, salt);
  const passkey = { credentialId: Uint8Array.of(1), salt: new Uint8Array(32) };
  for (const last of [1, 2]) await lock.addPasskey("password", passkey, new Uint8Array(32).with(31, last));
  for (const [, nonce] of encrypt.mock.calls) audit.claim("the nonce", 12, nonce);
  expect(new Set(encrypt.mock.calls.map(([key]) => bytesToHex(key))).size).toBe(4);
});
