import { hash } from "node:crypto";
import { Code, ConnectError } from "@connectrpc/connect";
import { LruMap, LruSet } from "@mobilecoin-ts/runtime";
import { type NodeId, parseResponderId } from "@mobilecoin-ts/wire";
import {
  type ConsensusMessage,
  decodeConsensusMessage,
  verifyConsensusMessage,
} from "../../../messages/index.ts";
import type { PeerServiceOptions } from "./options.ts";

/** The number of verified messages to remember, by the digest of their bytes. */
const MAX_VERIFIED = 2_000;

/**
 * The number of recent messages that are cached in decoded form, and the maximum size of a cached message. A decoded
 * message occupies four times its encoded size. The size limit fits a full proposal that is repeated four times.
 */
const MAX_DECODED = 64;
const MAX_DECODED_LENGTH = 320 * 1024;

interface TakenMessage {
  readonly issuer: NodeId;
  /** Whether the message had already been received. */
  readonly wasKnown: boolean;
}

/**
 * Accepts a message that a peer issued or relayed.
 *
 * @returns undefined if the sender is not a peer of this node.
 * @throws ConnectError with the status and message that `SendConsensusMsg` specifies (04 section 2.9.3).
 */
export type MessageIntake = (fromResponderId: string, payload: Uint8Array) => TakenMessage | undefined;

/** Returns the function that verifies consensus messages and passes them to the worker, for both calls and streams. */
export function messageIntake({
  worker,
  peers,
  signerCheck,
}: Pick<PeerServiceOptions, "worker" | "peers" | "signerCheck">): MessageIntake {
  const verified = new LruSet(MAX_VERIFIED);
  const decoded = new LruMap<ConsensusMessage>(MAX_DECODED);
  return (fromResponderId, payload) => {
    const from = parsed("from_responder_id", () => parseResponderId(fromResponderId));
    // In a mesh, every peer delivers every message, so avoid decoding and verifying it more than once.
    const digest = hash("sha256", payload, "base64");
    const wasKnown = verified.has(digest);
    const known = decoded.get(digest);
    const message = known ?? parsed("consensus_msg", () => decodeConsensusMessage(payload));
    if (!peers.has(from)) return undefined;
    if (peers.isBlocked(from)) throw new ConnectError("the peer is blocked", Code.Unavailable);
    if (known !== undefined) {
      worker.receiveAgain(known, from, payload.length);
    } else {
      if (!wasKnown && !verifyConsensusMessage(message)) throw invalid("InvalidConsensusMsgSignature");
      if (!worker.receive(message, from, payload.length)) {
        throw new ConnectError("send_consensus_msg: InternalError", Code.Internal);
      }
      verified.add(digest);
      if (payload.length <= MAX_DECODED_LENGTH) decoded.set(digest, message);
    }
    // Anyone can use a member's responder id with a different key, so query the peer directly to learn its real key.
    if (signerCheck.hasUnknownKey(message.message.sender)) peers.pollSoon(from);
    // A repeated message must not postpone the poll, because two nodes resend their messages after they poll each other.
    else if (!wasKnown) peers.heardFrom(from);
    return { issuer: message.message.sender, wasKnown };
  };
}

/**
 * Returns the result of `parse`.
 *
 * @throws ConnectError INVALID_ARGUMENT, naming `what`, if parsing fails.
 */
export function parsed<T>(what: string, parse: () => T): T {
  try {
    return parse();
  } catch {
    throw invalid(what);
  }
}

function invalid(what: string): ConnectError {
  return new ConnectError(`send_consensus_msg: ${what}`, Code.InvalidArgument);
}
