import { d, ed25519Sign, ed25519VerifyStrict, Transcript } from "@mobilecoin-ts/crypto";
import type { Message, QuorumSet } from "@mobilecoin-ts/scp";
import type { NodeId } from "@mobilecoin-ts/wire";
import { ConsensusError } from "../error.ts";
import type { ConsensusValue } from "./consensus-value.ts";
import { messageHeadDigestible, messageTopicDigestible } from "./message-digestible.ts";

/** A statement about a slot as nodes send it to one another (04 section 2.7). */
export interface ConsensusMessage {
  readonly message: Message<ConsensusValue>;
  /** Id of the block before the slot's, 32 bytes: binds the statement to one chain. */
  readonly previousBlockId: Uint8Array;
  /** Ed25519 signature of `consensusMessageDigest` by the sender's key, 64 bytes. */
  readonly signature: Uint8Array;
}

const PEER_MESSAGE = new Transcript("peer-message");

/** The transcript behind the head of each node's last message: that is most of a message, and the same for a whole slot. */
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

/** What the sender signs, 32 bytes. */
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
 * Signs a statement.
 *
 * @param previousBlockId id of block `slotIndex − 1`, 32 bytes.
 * @param seed private key of `message.sender`, 32 bytes.
 * @throws ConsensusError `ZeroSlot`
 */
export function signConsensusMessage(
  message: Message<ConsensusValue>,
  previousBlockId: Uint8Array,
  seed: Uint8Array,
): ConsensusMessage {
  if (message.slotIndex === 0n) throw new ConsensusError("ZeroSlot", "slot 0 has no block before it to name");
  const signature = ed25519Sign(seed, consensusMessageDigest(message, previousBlockId));
  return { message, previousBlockId, signature };
}

/**
 * Whether the signature is the sender's. Who the sender is, nothing here says: quorum sets name it by the same key.
 * Verification is strict: what is crafted is valid for all nodes or for none.
 */
export function verifyConsensusMessage({ message, previousBlockId, signature }: ConsensusMessage): boolean {
  return ed25519VerifyStrict(
    message.sender.publicKey,
    consensusMessageDigest(message, previousBlockId),
    signature,
  );
}
