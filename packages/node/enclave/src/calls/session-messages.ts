import {
  type AcceptedHandshake,
  type EnclaveReportDataContents,
  reportDataContentsCodec,
} from "@mobilecoin-ts/attestation";
import { type Codec, f, message } from "@mobilecoin-ts/wire";

/** A report to be quoted, with the contents that its report data commits to (05 section 2.15). */
export interface NewReport {
  /** The report body (384 bytes). */
  readonly report: Uint8Array;
  readonly contents: EnclaveReportDataContents;
}

export const newReportCodec: Codec<NewReport> = message<NewReport>("NewReport", {
  report: f.bytes(1),
  contents: f.message(2, reportDataContentsCodec),
});

export const acceptedHandshakeCodec: Codec<AcceptedHandshake> = message<AcceptedHandshake>(
  "AcceptedHandshake",
  {
    response: f.bytes(1),
    channelId: f.bytes(2),
  },
);

/** A reference to a session. */
export interface Channel {
  readonly channelId: Uint8Array;
}

export const channelCodec: Codec<Channel> = message<Channel>("Channel", { channelId: f.bytes(1) });

/**
 * The peer to start a handshake with. It is identified by the responder id used to connect to it, without a digest
 * suffix.
 */
export interface PeerAddress {
  readonly responderId: string;
}

export const peerAddressCodec: Codec<PeerAddress> = message<PeerAddress>("PeerAddress", {
  responderId: f.string(1),
});

/** A peer's response to a handshake request. */
export interface PeerResponse extends PeerAddress {
  readonly response: Uint8Array;
}

export const peerResponseCodec: Codec<PeerResponse> = message<PeerResponse>("PeerResponse", {
  responderId: f.string(1),
  response: f.bytes(2),
});
