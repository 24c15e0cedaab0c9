import { NoiseCipherState, utf8 } from "@mobilecoin-ts/crypto";
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { AttestedSession } from "./attested-session.ts";
import { nonceMessageCodec } from "./messages.ts";

const NONE = new Uint8Array(0);
const verificationError = (act: () => unknown, code: string) =>
  expect(act).toThrow(expect.objectContaining({ name: "AttestationError", code }));

function sides(counter = 0n) {
  const [forth, back] = [new Uint8Array(32).fill(1), new Uint8Array(32).fill(2)];
  const binding = new Uint8Array(64).fill(3);
  const state = (key: Uint8Array) => new NoiseCipherState(key, counter);
  return {
    client: new AttestedSession({ binding, writer: state(forth), reader: state(back) }),
    server: new AttestedSession({ binding, writer: state(back), reader: state(forth) }),
  };
}

test("rejects a flipped byte in the ciphertext or aad, and the session remains usable", async () => {
  await fc.assert(
    fc.property(
      fc.uint8Array({ maxLength: 40 }),
      fc.uint8Array({ minLength: 1, maxLength: 8 }),
      fc.nat(),
      fc.integer({ min: 1, max: 255 }),
      (plaintext, aad, at, flip) => {
        const { client, server } = sides();
        const message = client.encrypt(aad, plaintext);
        const whole = [...message.data, ...message.aad];
        whole[at % whole.length]! ^= flip;
        const data = Uint8Array.from(whole.slice(0, message.data.length));
        const altered = { ...message, data, aad: Uint8Array.from(whole.slice(message.data.length)) };
        verificationError(() => server.decrypt(altered), "Aead");
        expect(server.decrypt(message)).toEqual(plaintext);
        verificationError(() => server.decrypt(message), "Aead");
        expect(client.decrypt(server.encrypt(NONE, aad))).toEqual(aad);
      },
    ),
  );
});

test("messages must be decrypted in order, without gaps", () => {
  const { client, server } = sides();
  const [one, two] = [client.encrypt(NONE, utf8("1")), client.encrypt(NONE, utf8("2"))];
  verificationError(() => server.decrypt(two), "Aead");
  verificationError(() => server.decrypt({ ...one, data: one.data.subarray(0, 15) }), "Aead");
  expect(server.decrypt(one)).toEqual(utf8("1"));
  expect(server.decrypt(two)).toEqual(utf8("2"));
  // A side cannot decrypt its own messages.
  verificationError(() => client.decrypt(one), "Aead");
});

test("messages with a nonce can be decrypted repeatedly and in any order, and each direction has its own counter", () => {
  const { client, server } = sides();
  const messages = ["0", "1", "2"].map((text) => client.encryptWithNonce(NONE, utf8(text)));
  expect(messages.map(({ nonce }) => nonce)).toEqual([0n, 1n, 2n]);
  for (const index of [2, 0, 2, 1]) {
    expect(server.decryptWithNonce(messages[index]!)).toEqual(utf8(`${index}`));
  }
  expect(server.encryptWithNonce(NONE, NONE).nonce).toBe(0n);
});

test("adopts a message's nonce even if the message is rejected", () => {
  const { client, server } = sides();
  const first = client.encryptWithNonce(NONE, utf8("0"));
  const second = client.encryptWithNonce(NONE, utf8("1"));
  verificationError(() => server.decryptWithNonce({ ...first, nonce: 1n }), "Aead");
  // The counter is now 1, which is the second message's nonce.
  expect(server.decrypt(second)).toEqual(utf8("1"));
});

test("never uses the maximum counter value", () => {
  const { client, server } = sides(0xffff_ffff_ffff_ffffn);
  verificationError(() => client.encrypt(NONE, NONE), "ReKeyNeeded");
  verificationError(() => server.decrypt({ aad: NONE, data: new Uint8Array(16) }), "ReKeyNeeded");
  const fresh = sides();
  const message = fresh.client.encryptWithNonce(NONE, NONE);
  verificationError(
    () => fresh.server.decryptWithNonce({ ...message, nonce: 0xffff_ffff_ffff_ffffn }),
    "ReKeyNeeded",
  );
  expect(fresh.server.decryptWithNonce(message)).toEqual(NONE);
});

test("encodes the nonce as a fixed64 in field 4", () => {
  const message = { aad: Uint8Array.of(1), channelId: Uint8Array.of(2), data: Uint8Array.of(3), nonce: 258n };
  const bytes = [0x0a, 1, 1, 0x12, 1, 2, 0x1a, 1, 3, 0x21, 2, 1, 0, 0, 0, 0, 0, 0];
  expect(nonceMessageCodec.encode(message)).toEqual(Uint8Array.from(bytes));
  expect(nonceMessageCodec.decode(Uint8Array.from(bytes))).toEqual(message);
});
