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

/** Messages remembered as good, by the digest of their bytes. */
const MAX_VERIFIED = 2_000;

/** The last of them, which are kept decoded: that takes four times their length. Those of an honest network are no longer. */
const MAX_DECODED = 64;
const MAX_DECODED_LENGTH = 64 * 1024;

interface TakenMessage {
  readonly issuer: NodeId;
  /** Whether it had been delivered before. */
  readonly wasKnown: boolean;
}

/**
 * Takes what a peer issued, or heard of another node and hands on.
 *
 * @returns undefined where it is from no peer of this node
 * @throws ConnectError with the status and words of `SendConsensusMsg` (04 section 2.9.3)
 */
export type MessageIntake = (fromResponderId: string, payload: Uint8Array) => TakenMessage | undefined;

/** The way of consensus messages to the worker, whether they come by a call or on a stream. */
export function messageIntake({
  worker,
  peers,
  signerCheck,
}: Pick<PeerServiceOptions, "worker" | "peers" | "signerCheck">): MessageIntake {
  const verified = new LruSet(MAX_VERIFIED);
  const decoded = new LruMap<ConsensusMessage>(MAX_DECODED);
  return (fromResponderId, payload) => {
    const from = parsed("from_responder_id", () => parseResponderId(fromResponderId));
    // In a mesh every message comes from every peer: what was found good once need not be read and verified again.
    const digest = hash("sha256", payload, "base64");
    const wasKnown = verified.has(digest);
    const known = decoded.get(digest);
    const message = known ?? parsed("consensus_msg", () => decodeConsensusMessage(payload));
    if (!peers.has(from)) return undefined;
    if (peers.isBlocked(from)) throw new ConnectError("the peer is cut off", Code.Unavailable);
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
    // Who uses a member's name with another key may be anybody: the peer itself will tell whose key it has.
    if (signerCheck.isStrange(message.message.sender)) peers.askSoon(from);
    else peers.heardFrom(from);
    return { issuer: message.message.sender, wasKnown };
  };
}

/** What `parse` gives. @throws ConnectError INVALID_ARGUMENT, which names `what`, where that fails */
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
