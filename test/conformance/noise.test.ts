import {
  bytesToHex,
  hexToBytes,
  NoiseHandshake,
  type NoisePattern,
  NoiseSymmetricState,
} from "@mobilecoin-ts/crypto";
import { describe, expect, test } from "vitest";
import { referenceVectors } from "./vector-sets.ts";

interface HandshakeRow {
  name: string;
  protocol_name: string;
  prologue: string;
  initiator_static_private_key: string;
  initiator_ephemeral_private_key: string;
  responder_static_private_key: string;
  responder_ephemeral_private_key: string;
  handshake_hash: string;
  handshake_messages: { payload: string; ciphertext: string }[];
  transport_messages: { sender: "initiator" | "responder"; payload: string; ciphertext: string }[];
}

interface HashRow {
  name: string;
  protocol_name: string;
  mixed_data: string;
  handshake_hash: string;
}

const NONE = new Uint8Array(0);

function patternOf(protocolName: string): NoisePattern {
  const pattern = protocolName.slice(6, 8);
  if (pattern !== "NX" && pattern !== "IX") throw new Error(`unknown pattern ${pattern}`);
  expect(protocolName).toBe(`Noise_${pattern}_25519_AESGCM_SHA512`);
  return pattern;
}

describe("noise", () => {
  for (const row of referenceVectors.rows<HandshakeRow>("noise/handshakes.jsonl")) {
    test(row.name, () => {
      const side = (role: "initiator" | "responder") => {
        const key = row[`${role}_static_private_key`];
        return new NoiseHandshake({
          pattern: patternOf(row.protocol_name),
          role,
          prologue: hexToBytes(row.prologue),
          random: () => hexToBytes(row[`${role}_ephemeral_private_key`]),
          ...(key === "" ? {} : { staticPrivateKey: hexToBytes(key) }),
        });
      };
      const sides = { initiator: side("initiator"), responder: side("responder") };
      for (const [i, message] of row.handshake_messages.entries()) {
        const [from, to] =
          i % 2 === 0 ? [sides.initiator, sides.responder] : [sides.responder, sides.initiator];
        expect(bytesToHex(from.write(hexToBytes(message.payload)))).toBe(message.ciphertext);
        expect(bytesToHex(to.read(hexToBytes(message.ciphertext)))).toBe(message.payload);
      }
      const sessions = { initiator: sides.initiator.finish(), responder: sides.responder.finish() };
      expect(bytesToHex(sessions.initiator.binding)).toBe(row.handshake_hash);
      expect(bytesToHex(sessions.responder.binding)).toBe(row.handshake_hash);
      for (const { sender, payload, ciphertext } of row.transport_messages) {
        const receiver = sender === "initiator" ? "responder" : "initiator";
        expect(bytesToHex(sessions[sender].writer.encrypt(NONE, hexToBytes(payload)))).toBe(ciphertext);
        expect(bytesToHex(sessions[receiver].reader.decrypt(NONE, hexToBytes(ciphertext)))).toBe(payload);
      }
    });
  }

  for (const row of referenceVectors.rows<HashRow>("noise/handshake_hashes.jsonl")) {
    test(`hash ${row.name}`, () => {
      const state = new NoiseSymmetricState(row.protocol_name);
      state.mixHash(hexToBytes(row.mixed_data));
      expect(bytesToHex(state.hash)).toBe(row.handshake_hash);
    });
  }
});
