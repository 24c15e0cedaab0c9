import {
  compareConsensusValues,
  consensusMessageDigest,
  decodeConsensusMessage,
  encodeConsensusMessage,
  signConsensusMessage,
  verifyConsensusMessage,
} from "@mobilecoin-ts/consensus";
import { bytesToHex, hexToBytes } from "@mobilecoin-ts/crypto";
import { isValidMessage } from "@mobilecoin-ts/scp";
import { describe, expect, test } from "vitest";
import { referenceVectors } from "../vector-sets.ts";

interface PeerMessageRow {
  readonly name: string;
  readonly sender_signing_seed: string;
  readonly sender_public_key: string;
  readonly slot_index: string;
  readonly prev_block_id: string;
  readonly cbor: string;
  readonly contents_hash: string;
  readonly verifies: boolean;
  /** Whether the statement is well-formed for its type. Nodes ignore statements that are not. */
  readonly statement_valid: boolean;
}

describe("reference: peer messages", () => {
  test.each(referenceVectors.rows<PeerMessageRow>("scp/reference_peer_messages.jsonl"))("$name", (row) => {
    const signed = decodeConsensusMessage(hexToBytes(row.cbor));
    expect(bytesToHex(encodeConsensusMessage(signed))).toBe(row.cbor);
    const { message, previousBlockId } = signed;
    expect(bytesToHex(message.sender.publicKey)).toBe(row.sender_public_key);
    expect(message.slotIndex).toBe(BigInt(row.slot_index));
    expect(bytesToHex(previousBlockId)).toBe(row.prev_block_id);
    expect(bytesToHex(consensusMessageDigest(message, previousBlockId))).toBe(row.contents_hash);
    expect(verifyConsensusMessage(signed)).toBe(row.verifies);
    if (row.verifies) {
      expect(signConsensusMessage(message, previousBlockId, hexToBytes(row.sender_signing_seed))).toEqual(
        signed,
      );
    }
    expect(isValidMessage(message, compareConsensusValues)).toBe(row.statement_valid);
  });
});
