import { Code, ConnectError } from "@connectrpc/connect";
import type { MessageStreamHandler } from "@mobilecoin-ts/service";
import { ConsensusMsgResult } from "@mobilecoin-ts/wire/gen/consensus_peer_pb";
import type { NodeMetrics } from "../../node-metrics.ts";
import { senderOfStream } from "../../peers/consensus-stream.ts";
import { KNOWN_MESSAGE_HEADER } from "../../peers/relays.ts";
import { type MessageIntake, parsed } from "./message-intake.ts";
import type { PeerRpc } from "./options.ts";

/** Handles `SendConsensusMsg`, which receives a message that a peer issued or relayed. */
export function sendConsensusMsg(intake: MessageIntake): PeerRpc<"sendConsensusMsg"> {
  return ({ fromResponderId, payload }, context) => {
    const taken = intake(fromResponderId, payload);
    if (taken?.wasKnown === true) context.responseHeader.set(KNOWN_MESSAGE_HEADER, "1");
    return { result: taken === undefined ? ConsensusMsgResult.UnknownPeer : ConsensusMsgResult.Ok };
  };
}

/** Handles messages on the `CONSENSUS_STREAM`. Any message that `SendConsensusMsg` would reject closes the stream. */
export function streamedConsensusMsg(
  intake: MessageIntake,
  metrics: Pick<NodeMetrics, "count">,
): MessageStreamHandler {
  return (header) => {
    const from = parsed("from_responder_id", () => senderOfStream(header));
    return (payload) => {
      metrics.count("scp_messages_streamed");
      const taken = intake(from, payload);
      if (taken === undefined)
        throw new ConnectError("send_consensus_msg: UnknownPeer", Code.PermissionDenied);
      return taken.wasKnown || taken.issuer.responderId === from ? undefined : taken.issuer.publicKey;
    };
  };
}
