import { addAttestedService } from "@mobilecoin-ts/enclave/grpc";
import {
  buildInfoRoutes,
  healthRoutes,
  type RunningServer,
  requestChecks,
  serviceMetrics,
  startAdminServer,
  startServer,
} from "@mobilecoin-ts/service";
import type { ServiceUri } from "@mobilecoin-ts/wire";
import { CONSENSUS_STREAM } from "../peers/consensus-stream.ts";
import { addBlockchainService } from "../services/blockchain/blockchain-service.ts";
import { addClientService } from "../services/client/client-service.ts";
import type { NodeIdentity } from "../services/client/options.ts";
import { messageIntake } from "../services/peer/message-intake.ts";
import { addPeerService } from "../services/peer/peer-service.ts";
import { streamedConsensusMsg } from "../services/peer/send-consensus-msg.ts";
import type { Consensus } from "./join-consensus.ts";
import type { NodeParts } from "./node-parts.ts";
import { nodeStatus } from "./node-status.ts";
import { findVotingState, reportVoting } from "./report-voting.ts";

/** The prefix of the node's RPC metric names. */
const SERVICE = "consensus_service";

/** The default number of client sessions to track, in order to identify clients that send invalid transactions. */
const DEFAULT_TRACKED_SESSIONS = 10_000;

export function listenForPeers(parts: NodeParts, consensus: Consensus): Promise<RunningServer> {
  const { worker, peers, intake } = consensus;
  const { options, txManager, signerCheck } = parts;
  const { enclave, store, chainId, logger } = options;
  const checks = requestChecks({ chainId });
  const messages = messageIntake({ worker, peers, signerCheck });
  return startServer({
    listen: options.peerListenUri,
    logger,
    limitMetrics: options.metrics,
    interceptors: [serviceMetrics(options.metrics, SERVICE)],
    messageStreams: new Map([[CONSENSUS_STREAM, streamedConsensusMsg(messages, parts.metrics)]]),
    routes: (router) => {
      addPeerService(
        router,
        {
          enclave,
          store,
          txManager,
          worker,
          peers,
          signerCheck,
          accept: (context, route) => intake.acceptFromPeer(context, route),
        },
        messages,
      );
      addBlockchainService(router, {
        ...blockchainOf(parts),
        authenticate: checks.authenticate,
        addHeaders: (call) => reportVoting(parts, consensus, call),
      });
      addAttestedService(router, {
        context: "peer_auth",
        ...checks,
        accept: async (message) => {
          const accepted = await enclave.peerAccept(message);
          // A peer attests as soon as it starts, so a network does not have to wait for the next poll.
          peers.retryUnreachable();
          return accepted;
        },
        log: logger,
      });
      // Peers must be able to reach a node that has no quorum, or a network could never start.
      healthRoutes(router, { status: () => "SERVING" });
      buildInfoRoutes(router);
    },
  });
}

export function listenForClients(
  parts: NodeParts,
  { worker, intake }: Consensus,
  identity: NodeIdentity,
): Promise<RunningServer> {
  const { options, txManager, mintManager, metrics } = parts;
  const { enclave, store, config, chainId, authenticator, cors, clientInterceptors, logger } = options;
  const checks = requestChecks({ chainId, ...(authenticator === undefined ? {} : { authenticator }) });
  return startServer({
    listen: options.clientListenUri,
    logger,
    limitMetrics: options.metrics,
    ...(cors === undefined ? {} : { cors }),
    interceptors: [serviceMetrics(options.metrics, SERVICE), ...(clientInterceptors ?? [])],
    routes: (router) => {
      addClientService(router, {
        enclave,
        store,
        txManager,
        mintManager,
        worker,
        config,
        identity,
        ...checks,
        submit: (value) => intake.submit(value),
        trackedSessions: options.trackedSessions ?? DEFAULT_TRACKED_SESSIONS,
        log: logger,
        metrics,
      });
      addBlockchainService(router, { ...blockchainOf(parts), authenticate: checks.authenticate });
      addAttestedService(router, {
        context: "client_auth",
        ...checks,
        accept: (message) => enclave.clientAccept(message),
        log: logger,
      });
      healthRoutes(router, { status: () => (worker.isServing ? "SERVING" : "NOT_SERVING") });
      buildInfoRoutes(router);
    },
  });
}

export function listenForOperators(
  listen: ServiceUri,
  parts: NodeParts,
  consensus: Consensus,
): Promise<RunningServer> {
  const { options, signerCheck, forkCheck, quorum } = parts;
  const { worker, peers } = consensus;
  const { store, network, metrics, logger } = options;
  return startAdminServer(listen, {
    name: "Consensus Service",
    id: options.peerResponderId,
    config: async () => {
      const isEnclaveResponsive = await parts.enclaveCheck.isResponsive();
      return {
        ...options.describeConfig?.(),
        status: {
          ...nodeStatus({ store, worker, signerCheck, forkCheck, quorum, network }),
          /** `voting`, or the reason why the node is not voting. */
          voting_state: findVotingState(parts, consensus, isEnclaveResponsive),
          /** The responder ids of the peers that reject this node's messages as `UnknownPeer`. */
          rejecting_peers: peers.rejectingPeers,
        },
      };
    },
    metrics,
    logger,
  });
}

function blockchainOf({ options: { store, config } }: NodeParts) {
  return { store, fees: config.fees, blockVersion: config.blockVersion };
}
