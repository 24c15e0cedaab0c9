import { bytesToHex } from "@mobilecoin-ts/crypto";
import type { GrpcTransport, MessageStream } from "@mobilecoin-ts/service";

/**
 * The path of the streaming alternative to `SendConsensusMsg`. Each stream message is the `payload` of one such call.
 * If a relayed message is new to the peer, the peer replies with a notice that contains the issuer's public key. Other
 * implementations do not support this stream and receive individual calls instead.
 */
export const CONSENSUS_STREAM = "/mobilecoin_ts.ConsensusPeerStream/SendConsensusMsgs";

/** The header that carries the percent-encoded `from_responder_id` for a poll, or for all messages on the stream. */
export const FROM_HEADER = "from-responder-id";

/**
 * Creates the consensus message stream to a peer.
 *
 * @param onMissedIssuer Called with the public key (hex) of an issuer whose messages the peer does not receive directly.
 */
export function consensusStream(
  transport: GrpcTransport,
  fromResponderId: string,
  onMissedIssuer: (issuer: string) => void,
): MessageStream {
  return transport.messageStream(CONSENSUS_STREAM, {
    header: { [FROM_HEADER]: encodeURIComponent(fromResponderId) },
    onNotice: (publicKey) => onMissedIssuer(bytesToHex(publicKey)),
  });
}

/**
 * Returns the responder id that the sender of a stream claims.
 *
 * @throws URIError if the header is not valid percent-encoding.
 */
export function senderOfStream(header: Headers): string {
  return decodeURIComponent(header.get(FROM_HEADER) ?? "");
}
