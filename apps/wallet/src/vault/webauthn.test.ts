import { runInNewContext } from "node:vm";
import { RandomnessAudit } from "@mobilecoin-ts/curve/internal";
import { afterEach, expect, test, vi } from "vitest";
import { createPasskey, passkeySecret } from "./webauthn.ts";

const SECRET = Uint8Array.from({ length: 32 }, (_, i) => 255 - i);
const ID = Uint8Array.of(1, 2, 251);

type Encode = (bytes: Uint8Array) => unknown;

/** Installs a password manager that returns plain objects, with authenticator data only during authentication. */
function installExtension(encode: Encode, flags = 0x05, first = encode(SECRET)): void {
  const respond = (response: object) => async () => ({
    rawId: encode(ID),
    response,
    getClientExtensionResults: () => ({ prf: { results: { first } } }),
  });
  const authenticatorData = encode(new Uint8Array(37).with(32, flags));
  vi.stubGlobal("navigator", { credentials: { create: respond({}), get: respond({ authenticatorData }) } });
}

afterEach(() => void vi.unstubAllGlobals());

test.each<[string, Encode]>([
  ["buffers from another realm", (bytes) => runInNewContext("new Uint8Array(bytes).buffer", { bytes })],
  ["views", (bytes) => Uint8Array.of(0, ...bytes).subarray(1)],
  ["arrays", (bytes) => [...bytes]],
  ["base64url", (bytes) => Buffer.from(bytes).toString("base64url")],
])("accepts a password manager that returns %s", async (_, encode) => {
  installExtension(encode);
  const { passkey, secret } = await createPasskey();
  expect([passkey.credentialId, secret, await passkeySecret(passkey)]).toEqual([ID, SECRET, SECRET]);
});

test("rejects a user who is present but not verified", async () => {
  installExtension((bytes) => bytes, 0x01);
  await expect(createPasskey()).rejects.toMatchObject({ code: "PasskeyCanceled" });
});

test.each([[{}], [32], ["?"], [SECRET.slice(1)], [Array(32).fill("x")]])(
  "rejects malformed secret %#",
  async (first) => {
    installExtension((bytes) => bytes, 0x05, first);
    await expect(createPasskey()).rejects.toMatchObject({ code: "PasskeyUnsupported" });
  },
);

test("every passkey has a fresh salt", async () => {
  installExtension((bytes) => bytes);
  using audit = new RandomnessAudit();
  for (let i = 0; i < 2; i++) audit.claim("the salt", 32, (await createPasskey()).passkey.salt);
});
