import { Code, ConnectError, type ConnectRouter } from "@connectrpc/connect";
import { addAttestedService } from "@mobilecoin-ts/enclave/grpc";
import { reasonOf } from "@mobilecoin-ts/runtime";
import type { Logger } from "@mobilecoin-ts/service";
import { AttestedApi } from "@mobilecoin-ts/wire/gen/attest_pb";
import { AccountIngestPeerAPI } from "@mobilecoin-ts/wire/gen/ingest_peer_pb";
import { STATUS_HEADERS } from "../status-headers.ts";
import type { TrustedHalf } from "./enclave-handle.ts";
import type { IngestController } from "./ingest-controller.ts";
import type { LeaseKeeper } from "./lease-keeper.ts";
import { PeerSet } from "./peer-set.ts";
import { answer } from "./rpc-errors.ts";
import type { ServerState } from "./server-state.ts";

export interface PeerServiceOptions {
  readonly enclave: TrustedHalf;
  readonly controller: IngestController;
  readonly state: ServerState;
  readonly lease: Pick<LeaseKeeper, "isEnabled">;
  readonly localNodeId: string;
  readonly logger: Logger;
}

/** The methods that need no admin token. Copying the ingress key needs one, because anyone can run an attested enclave. */
export const READ_ONLY_PEER_METHODS = [AttestedApi.method.auth, AccountIngestPeerAPI.method.getStatus];

/** Registers `ingest_peer.AccountIngestPeerAPI` and the handshake for calls that transfer keys (06 section 2.7.3). */
export function addPeerService(router: ConnectRouter, options: PeerServiceOptions): void {
  const { enclave, controller, state, lease, localNodeId, logger } = options;
  addAttestedService(router, {
    context: "peer_auth",
    // Check only the measurement. This port is private to the cluster, and the enclaves attest each other.
    checkChainId: () => undefined,
    authenticate: () => undefined,
    accept: (message) => enclave.calls.peerAccept(message),
    log: logger,
  });
  router.service(AccountIngestPeerAPI, {
    getStatus(_request, { responseHeader }) {
      if (lease.isEnabled) responseHeader.set(STATUS_HEADERS.lease, "1");
      return state.summary;
    },

    async getIngressPrivateKey({ channelId }) {
      try {
        return (await enclave.calls.ingressKeyFor({ channelId })).message;
      } catch (error) {
        const reason = reasonOf(error);
        throw new ConnectError(`get_ingress_private_key: ${reason}`, Code.Internal);
      }
    },

    setIngressPrivateKey: ({ aad, channelId, data }) =>
      answer("set_ingress_private_key", async () => {
        await controller.installIngressKey({ aad, channelId, data });
        return state.summary;
      }),

    setPeers: ({ ingestPeerUris }) =>
      answer("set_peers", () => {
        state.peers = new PeerSet(localNodeId, ingestPeerUris);
        return state.summary;
      }),
  });
}
