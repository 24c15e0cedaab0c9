import { attestedMessageCodec, dcapEvidenceCodec } from "@mobilecoin-ts/attestation";
import { call } from "../declaration.ts";
import { bytesCodec, nothingCodec } from "./bytes-codec.ts";
import {
  acceptedHandshakeCodec,
  channelCodec,
  newReportCodec,
  peerAddressCodec,
  peerResponseCodec,
} from "./session-messages.ts";

const KIB = 1024;
const MIB = 1024 * KIB;

const HANDSHAKE = { maxInput: 256 * KIB, maxOutput: 256 * KIB };

/** The size limits for a call that carries a client request, which gRPC has already limited to 4 MiB. */
export const CLIENT_MESSAGE = { maxInput: 5 * MIB, maxOutput: 5 * MIB };

/**
 * The calls through which an enclave obtains its attestation evidence (05 section 2.15). `ReportCache` invokes them.
 */
export const evidenceCalls = {
  newReport: call(nothingCodec, newReportCodec),
  cacheEvidence: call(dcapEvidenceCodec, nothingCodec),
  evidence: call(nothingCodec, dcapEvidenceCodec),
};

/** The calls for sessions that clients initiate (05 section 2.2). */
export const clientSessionCalls = {
  clientAccept: call(bytesCodec, acceptedHandshakeCodec, HANDSHAKE),
  clientClose: call(channelCodec, nothingCodec),
  /**
   * Decrypts and discards the message of a rejected request, so that the session's nonce counter stays in sync with the
   * client's.
   */
  clientDiscard: call(attestedMessageCodec, nothingCodec, CLIENT_MESSAGE),
};

/** The calls for sessions between enclaves that run the same program. Either side can initiate (05 section 2.3). */
export const peerSessionCalls = {
  peerInit: call(peerAddressCodec, bytesCodec, HANDSHAKE),
  peerConnect: call(peerResponseCodec, channelCodec, HANDSHAKE),
  peerAccept: call(bytesCodec, acceptedHandshakeCodec, HANDSHAKE),
  peerClose: call(channelCodec, nothingCodec),
};

/**
 * The calls for sessions between a router and its stores. Stores use the `frontend` calls and routers use the `backend`
 * calls (05 section 2.6).
 */
export const routerSessionCalls = {
  frontendAccept: call(bytesCodec, acceptedHandshakeCodec, HANDSHAKE),
  frontendClose: call(channelCodec, nothingCodec),
  backendInit: call(peerAddressCodec, bytesCodec, HANDSHAKE),
  backendConnect: call(peerResponseCodec, nothingCodec, HANDSHAKE),
  backendClose: call(peerAddressCodec, nothingCodec),
};
