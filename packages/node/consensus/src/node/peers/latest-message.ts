import {
  type ConsensusMessage,
  decodeConsensusMessage,
  verifyConsensusMessage,
} from "../../messages/index.ts";
import { NodeError } from "../error.ts";

/** Returns the verified message in a `GetLatestMsg` response, or undefined if there is none. Throws if it is invalid. */
export function readLatestMessage(payload: Uint8Array): ConsensusMessage | undefined {
  if (payload.length === 0) return undefined;
  const message = decodeConsensusMessage(payload);
  if (verifyConsensusMessage(message)) return message;
  throw new NodeError("Peer", "the peer's latest message has an invalid signature");
}
