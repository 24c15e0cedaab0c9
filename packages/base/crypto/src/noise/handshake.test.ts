import * as fc from "fast-check";
import { expect, test } from "vitest";
import { utf8 } from "../bytes.ts";
import { NoiseCipherState } from "./cipher-state.ts";
import { NoiseHandshake, type NoisePattern } from "./handshake.ts";

const NONE = new Uint8Array(0);
const expectError = (act: () => unknown, code: string) =>
  expect(act).toThrow(expect.objectContaining({ name: "CryptoError", code }));

function pair(pattern: NoisePattern, theirs: NoisePattern = pattern, prologue = "a:1") {
  const key = new Uint8Array(32).fill(7);
  return {
    client: new NoiseHandshake({
      pattern,
      role: "initiator",
      prologue: utf8("a:1"),
      ...(pattern === "IX" ? { staticPrivateKey: key } : {}),
    }),
    server: new NoiseHandshake({
      pattern: theirs,
      role: "responder",
      prologue: utf8(prologue),
      staticPrivateKey: new Uint8Array(32).fill(9),
    }),
  };
}

function sessions(pattern: NoisePattern) {
  const { client, server } = pair(pattern);
  server.read(client.write(NONE));
  client.read(server.write(NONE));
  const ended = { client: client.finish(), server: server.finish() };
  expectError(() => client.finish(), "HandshakeNotComplete");
  return ended;
}

test.each(["NX", "IX"] as const)(
  "%s: both sides agree, and a modified or truncated reply is rejected",
  async (pattern) => {
    await fc.assert(
      fc.property(
        fc.uint8Array({ maxLength: 99 }),
        fc.nat(),
        fc.integer({ min: 1, max: 255 }),
        (payload, at, flip) => {
          const { client, server } = pair(pattern);
          expect(server.read(client.write(payload))).toEqual(payload);
          const reply = server.write(payload);
          const altered = reply.slice();
          // Bit 255 of a public key is ignored by X25519 but hashed, so even that change is noticed.
          altered[at % reply.length]! ^= flip;
          expectError(() => client.read(altered), "Aead");
          expectError(() => client.read(reply), "ReadOutOfOrder");
          expectError(() => client.finish(), "HandshakeNotComplete");
        },
      ),
      { numRuns: 8 },
    );
    const short = pair(pattern);
    expectError(() => short.server.read(short.client.write(NONE).subarray(0, 31)), "MessageTooShort");
  },
);

test("a mismatched prologue or pattern causes a tag or length error", () => {
  const other = pair("NX", "NX", "b:1");
  other.server.read(other.client.write(NONE));
  expectError(() => other.client.read(other.server.write(NONE)), "Aead");
  const mixed = pair("NX", "IX");
  expectError(() => mixed.server.read(mixed.client.write(NONE)), "MessageTooShort");
  const crossed = pair("IX", "NX");
  crossed.server.read(crossed.client.write(NONE));
  expectError(() => crossed.client.read(crossed.server.write(NONE)), "Aead");
});

test("validates message order and static keys", () => {
  const { client, server } = pair("NX");
  expectError(() => client.read(NONE), "ReadOutOfOrder");
  expectError(() => server.write(NONE), "WriteOutOfOrder");
  expectError(() => client.finish(), "HandshakeNotComplete");
  const prologue = NONE;
  expectError(() => new NoiseHandshake({ pattern: "IX", role: "initiator", prologue }), "MissingStaticKey");
  const staticPrivateKey = new Uint8Array(32);
  expectError(
    () => new NoiseHandshake({ pattern: "NX", role: "initiator", prologue, staticPrivateKey }),
    "ExistingStaticKey",
  );
});

test("transport messages decrypt only once, in order, with the matching AAD", () => {
  const { client, server } = sessions("NX");
  const one = client.writer.encrypt(NONE, utf8("one"));
  const two = client.writer.encrypt(NONE, utf8("two"));
  expectError(() => server.reader.decrypt(NONE, two), "Aead");
  expectError(() => server.reader.decrypt(utf8("aad"), one), "Aead");
  expectError(() => server.reader.decrypt(NONE, one.subarray(0, 15)), "MessageTooShort");
  expect(server.reader.decrypt(NONE, one)).toEqual(utf8("one"));
  expectError(() => server.reader.decrypt(NONE, one), "Aead");
  expect(server.reader.decrypt(NONE, two)).toEqual(utf8("two"));
});

test("the last counter is never used", () => {
  const state = new NoiseCipherState(new Uint8Array(32), 0xffff_ffff_ffff_fffen);
  state.encrypt(NONE, NONE);
  expectError(() => state.encrypt(NONE, NONE), "ReKeyNeeded");
  expectError(() => state.decrypt(NONE, new Uint8Array(16)), "ReKeyNeeded");
});

test("a reader with an explicit counter decrypts messages repeatedly and in any order", () => {
  const { client, server } = sessions("NX");
  const sealed = ["one", "two"].map((text) => client.writer.encrypt(NONE, utf8(text)));
  server.reader.setCounter(1n);
  expect(server.reader.decrypt(NONE, sealed[1]!)).toEqual(utf8("two"));
  expect(server.reader.counter).toBe(2n);
  server.reader.setCounter(0n);
  expect(server.reader.decrypt(NONE, sealed[0]!)).toEqual(utf8("one"));
  expectError(() => server.reader.setCounter(-1n), "IntegerOutOfRange");
});
