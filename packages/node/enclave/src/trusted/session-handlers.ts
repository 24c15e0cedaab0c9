import type {
  AcceptedHandshake,
  AttestedEndpoint,
  AttestedMessage,
  DcapEvidence,
} from "@mobilecoin-ts/attestation";
import type {
  clientSessionCalls,
  evidenceCalls,
  peerSessionCalls,
  routerSessionCalls,
} from "../calls/session-calls.ts";
import type { Channel, NewReport, PeerAddress, PeerResponse } from "../calls/session-messages.ts";
import type { AnyCalls, EnclaveDeclaration, EnclaveHandlers } from "../declaration.ts";

type HandlersOf<Calls extends AnyCalls> = EnclaveHandlers<EnclaveDeclaration<Calls>>;

/** Returns the endpoint for a program's sessions. Throws if the endpoint has not been created yet. */
export type EndpointOf = () => AttestedEndpoint;

const NOTHING = {};

/** Returns the handlers for `evidenceCalls`. */
export function evidenceHandlers(endpoint: EndpointOf) {
  return {
    newReport: (): NewReport => endpoint().newReport(),
    cacheEvidence(evidence: DcapEvidence) {
      endpoint().cacheEvidence(evidence);
      return NOTHING;
    },
    evidence: (): DcapEvidence => endpoint().evidence(),
  } satisfies HandlersOf<typeof evidenceCalls>;
}

/** Returns the handlers for `clientSessionCalls`. */
export function clientSessionHandlers(endpoint: EndpointOf) {
  return {
    clientAccept: (request: Uint8Array): AcceptedHandshake => endpoint().clientAccept(request),
    clientClose({ channelId }: Channel) {
      endpoint().clientClose(channelId);
      return NOTHING;
    },
    clientDiscard(message: AttestedMessage) {
      endpoint().clientDiscard(message);
      return NOTHING;
    },
  } satisfies HandlersOf<typeof clientSessionCalls>;
}

/**
 * Returns the handlers for `peerSessionCalls`.
 *
 * @param nameOf Maps the responder id that is used to connect to a peer to the one that is used in the handshake.
 * Defaults to the identity function.
 */
export function peerSessionHandlers(
  endpoint: EndpointOf,
  nameOf: (responderId: string) => string = (responderId) => responderId,
) {
  return {
    peerInit: ({ responderId }: PeerAddress): Uint8Array => endpoint().peerInit(nameOf(responderId)),
    peerConnect({ responderId, response }: PeerResponse): Channel {
      const { channelId } = endpoint().peerConnect(nameOf(responderId), response);
      return { channelId };
    },
    peerAccept: (request: Uint8Array): AcceptedHandshake => endpoint().peerAccept(request),
    peerClose({ channelId }: Channel) {
      endpoint().peerClose(channelId);
      return NOTHING;
    },
  } satisfies HandlersOf<typeof peerSessionCalls>;
}

/** Returns the handlers for `routerSessionCalls`. */
export function routerSessionHandlers(endpoint: EndpointOf) {
  return {
    frontendAccept: (request: Uint8Array): AcceptedHandshake => endpoint().frontendAccept(request),
    frontendClose({ channelId }: Channel) {
      endpoint().frontendClose(channelId);
      return NOTHING;
    },
    backendInit: ({ responderId }: PeerAddress): Uint8Array => endpoint().backendInit(responderId),
    backendConnect({ responderId, response }: PeerResponse) {
      endpoint().backendConnect(responderId, response);
      return NOTHING;
    },
    backendClose({ responderId }: PeerAddress) {
      endpoint().backendClose(responderId);
      return NOTHING;
    },
  } satisfies HandlersOf<typeof routerSessionCalls>;
}
