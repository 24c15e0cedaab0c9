import { encodeConsensusMessage } from "../../../messages/index.ts";
import type { PeerRpc, PeerServiceOptions } from "./options.ts";

/**
 * Handles `GetLatestMsg`, which returns the last message that this node issued, or an empty payload if there is none.
 */
export function getLatestMsg({ worker }: Pick<PeerServiceOptions, "worker">): PeerRpc<"getLatestMsg"> {
  return () => {
    const message = worker.highestIssuedMessage;
    return { payload: message === undefined ? new Uint8Array(0) : encodeConsensusMessage(message) };
  };
}
