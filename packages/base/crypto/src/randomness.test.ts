import { Point, Scalar, systemRandom } from "@mobilecoin-ts/curve";
import { RandomnessAudit } from "@mobilecoin-ts/curve/internal";
import { expect, test } from "vitest";
import { aesGcm } from "./aes-gcm.ts";
import { bytesToHex } from "./bytes.ts";
import { cryptoBoxEncrypt } from "./crypto-box.ts";
import { ed25519Sign } from "./ed25519.ts";
import { MessageCipher, MessageNonce } from "./message-cipher.ts";
import { NoiseHandshake } from "./noise/handshake.ts";
import { schnorrkelSign } from "./schnorrkel.ts";
import { x25519PublicKey } from "./x25519.ts";

const NONE = new Uint8Array(0);

const countDistinct = (values: readonly Uint8Array[]) => new Set(values.map(bytesToHex)).size;

test("every box has a fresh ephemeral key, even for one recipient and plaintext", () => {
  const recipient = Point.multiplyBase(Scalar.random());
  using audit = new RandomnessAudit();
  for (let i = 0; i < 3; i++)
    audit.claimPrivateKey("the ephemeral key", cryptoBoxEncrypt(recipient, NONE).slice(0, 32));
});

test("a signature's nonce depends on the key, the context and the whole message", () => {
  const message = new Uint8Array(5000);
  const messages = [
    message,
    message.subarray(1),
    ...[0, 32, 64, 2500, 4999].map((at) => message.with(at, 1)),
  ];
  const commitments = [Scalar.random(), Scalar.random()]
    .flatMap((key) =>
      messages.flatMap((one) => [
        schnorrkelSign(key, "a", one),
        schnorrkelSign(key, "b", one),
        ed25519Sign(key.toBytes(), one),
      ]),
    )
    .map((signature) => signature.subarray(0, 32));
  expect(countDistinct(commitments)).toBe(commitments.length);
});

test.each(["NX", "IX"] as const)(
  "%s sessions have fresh ephemeral keys and never repeat a keystream",
  (pattern) => {
    const staticPrivateKey = systemRandom(32);
    const initiatorKey = pattern === "IX" ? { staticPrivateKey } : {};
    using audit = new RandomnessAudit();
    const keystreams = [1, 2].flatMap(() => {
      const initiator = new NoiseHandshake({ pattern, role: "initiator", prologue: NONE, ...initiatorKey });
      const responder = new NoiseHandshake({ pattern, role: "responder", prologue: NONE, staticPrivateKey });
      responder.read(initiator.write(NONE));
      initiator.read(responder.write(NONE));
      return [initiator, responder].flatMap((side) => {
        audit.claim("the ephemeral key", 32, side.remoteEphemeralKey!, x25519PublicKey);
        const { writer } = side.finish();
        return Array.from({ length: 300 }, () => writer.encrypt(NONE, new Uint8Array(16)).subarray(0, 16));
      });
    });
    expect(countDistinct(keystreams)).toBe(keystreams.length);
  },
);

test("every message cipher has a fresh key, and never repeats a keystream", () => {
  using audit = new RandomnessAudit();
  for (const cipher of [new MessageCipher(), new MessageCipher()]) {
    const messages = Array.from({ length: 300 }, () => cipher.encrypt(new Uint8Array(16)));
    const first = messages[0]!;
    audit.claimCipherKey("the key", (key) =>
      aesGcm.decrypt(key, first.slice(-12), NONE, first.slice(0, -20)),
    );
    expect(countDistinct(messages.map((message) => message.subarray(0, 16)))).toBe(messages.length);
  }
});

test("a message nonce carries into each of its 12 bytes instead of wrapping", () => {
  for (let byte = 1; byte < 12; byte++) {
    const nonce = new MessageNonce(new Uint8Array(12).fill(0xff, 0, byte));
    nonce.take();
    expect(nonce.take()).toEqual(new Uint8Array(12).with(byte, 1));
  }
});
