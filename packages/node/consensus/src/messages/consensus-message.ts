import { d, ed25519Sign, ed25519VerifyStrict, Transcript } from "@mobilecoin-ts/crypto";
import type { Message, QuorumSet } from "@mobilecoin-ts/scp";
import type { NodeId } from "@mobilecoin-ts/wire";
import { ConsensusError } from "../error.ts";
import type { ConsensusValue } from "./consensus-value.ts";
import { messageHeadDigestible, messageTopicDigestible } from "./message-digestible.ts";

/** A signed SCP statement about a slot, as exchanged between nodes (04 section 2.7). */
export interface ConsensusMessage {
  readonly message: Message<ConsensusValue>;
  /** The id of the previous block (32 bytes), which binds the statement to one chain. */
  readonly previousBlockId: Uint8Array;
  /** The sender's Ed25519 signature over `consensusMessageDigest` (64 bytes). */
  readonly signature: Uint8Array;
}

const PEER_MESSAGE = new Transcript("peer-message");

/**
 * A cache of the transcript state after hashing each sender's latest message header. The header makes up most of a
 * message and is constant within a slot.
 */
const heads = new WeakMap<NodeId, { slotIndex: bigint; quorumSet: QuorumSet; transcript: Transcript }>();

function transcriptOfHead(message: Message<ConsensusValue>): Transcript {
  const { sender, slotIndex, quorumSet } = message;
  let head = heads.get(sender);
  if (head?.slotIndex !== slotIndex || head.quorumSet !== quorumSet) {
    head = { slotIndex, quorumSet, transcript: PEER_MESSAGE.clone() };
    messageHeadDigestible.full(head.transcript, "scp_msg", message);
    heads.set(sender, head);
  }
  return head.transcript.clone();
}

/** Returns the 32-byte digest that the sender signs. */
export function consensusMessageDigest(
  message: Message<ConsensusValue>,
  previousBlockId: Uint8Array,
): Uint8Array {
  const transcript = transcriptOfHead(message);
  messageTopicDigestible.full(transcript, "scp_msg", message);
  d.bytes.full(transcript, "prev_block_id", previousBlockId);
  return transcript.challenge("digest32", 32);
}

/**
 * Signs an SCP statement and returns the message to send.
 *
 * @param previousBlockId The id of block `slotIndex − 1` (32 bytes).
 * @param seed The private key of `message.sender` (32 bytes).
 * @throws ConsensusError `ZeroSlot`
 */
export function signConsensusMessage(
  message: Message<ConsensusValue>,
  previousBlockId: Uint8Array,
  seed: Uint8Array,
): ConsensusMessage {
  if (message.slotIndex === 0n)
    throw new ConsensusError("ZeroSlot", "cannot sign a message for slot 0: it has no previous block");
  const signature = ed25519Sign(seed, consensusMessageDigest(message, previousBlockId));
  return { message, previousBlockId, signature };
}

/**
 * Returns whether the signature matches the sender's public key. This does not establish that the sender is trusted,
 * which depends on whether a quorum set lists that key. Verification is strict, so all nodes agree on whether a
 * signature is valid, even if it was maliciously crafted.
 */
export function verifyConsensusMessage({ message, previousBlockId, signature }: ConsensusMessage): boolean {
  return ed25519VerifyStrict(
    message.sender.publicKey,
    consensusMessageDigest(message, previousBlockId),
    signature,
  );
}
