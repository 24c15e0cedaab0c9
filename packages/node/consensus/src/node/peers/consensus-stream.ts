import { bytesToHex } from "@mobilecoin-ts/crypto";
import type { GrpcTransport, MessageStream } from "@mobilecoin-ts/service";

/**
 * The stream of messages on which a node sends a peer what it would otherwise send by a call of `SendConsensusMsg` each: their
 * `payload`s. Where one is of another node and new to the peer, a notice comes back, with the public key of that node. Other
 * implementations know of no such stream, and get the calls.
 */
export const CONSENSUS_STREAM = "/mobilecoin_ts.ConsensusPeerStream/SendConsensusMsgs";

/** Has their `from_responder_id`, percent-encoded. */
const FROM_HEADER = "from-responder-id";

/** @param onUnheard told whom the peer does not hear by itself: a public key in hexadecimal */
export function consensusStream(
  transport: GrpcTransport,
  fromResponderId: string,
  onUnheard: (issuer: string) => void,
): MessageStream {
  return transport.messageStream(CONSENSUS_STREAM, {
    header: { [FROM_HEADER]: encodeURIComponent(fromResponderId) },
    onNotice: (publicKey) => onUnheard(bytesToHex(publicKey)),
  });
}

/** Who says that he sends on a stream. @throws URIError */
export function senderOfStream(header: Headers): string {
  return decodeURIComponent(header.get(FROM_HEADER) ?? "");
}
