import { ed25519PublicKey } from "@mobilecoin-ts/crypto";
import { NetworkStateTracker, observeLedger } from "@mobilecoin-ts/ledger-sync";
import { createSteadyClock, type SteadyClock } from "@mobilecoin-ts/runtime";
import type { NodeId } from "@mobilecoin-ts/wire";
import { EnclaveCheck } from "../enclave-check.ts";
import { MintManager } from "../mint-manager.ts";
import { NodeMetrics } from "../node-metrics.ts";
import type { ConsensusNodeOptions } from "../node-options.ts";
import { ForkCheck } from "../peers/fork-check.ts";
import { QuorumCheck } from "../peers/quorum-check.ts";
import { TxManager } from "../tx-manager.ts";
import { DEFAULT_BEHIND_GRACE_MS } from "../worker/catching-up.ts";
import { SignerCheck } from "../worker/signer-check.ts";
import { CurrentEvidence } from "./current-evidence.ts";

/** The components that several startup steps share. */
export interface NodeParts {
  readonly options: ConsensusNodeOptions;
  readonly nodeId: NodeId;
  readonly clock: SteadyClock;
  readonly metrics: NodeMetrics;
  readonly txManager: TxManager;
  readonly mintManager: MintManager;
  readonly network: NetworkStateTracker;
  readonly signerCheck: SignerCheck;
  readonly enclaveCheck: EnclaveCheck;
  readonly forkCheck: ForkCheck;
  readonly quorum: QuorumCheck;
  readonly evidence: CurrentEvidence;
}

/** Creates the shared components without starting them. */
export function createNodeParts(options: ConsensusNodeOptions): NodeParts {
  const { store, enclave, config, peerResponderId, messageSigningSeed } = options;
  const { quorumSet, broadcastPeers } = options.network;
  const nodeId = { responderId: peerResponderId, publicKey: ed25519PublicKey(messageSigningSeed) };
  const metrics = new NodeMetrics(options.metrics);
  observeLedger(options.metrics, store);
  const network = new NetworkStateTracker({ localNode: nodeId, quorumSet });
  return {
    options,
    nodeId,
    clock: createSteadyClock(options.clock),
    metrics,
    txManager: new TxManager(enclave, store, metrics, options.enclaveWorkers),
    evidence: new CurrentEvidence(enclave),
    mintManager: new MintManager(store, config.governors, config.blockVersion),
    network,
    enclaveCheck: new EnclaveCheck(enclave),
    forkCheck: new ForkCheck({ store, quorumSet, log: options.logger, metrics }),
    quorum: new QuorumCheck({
      localNode: nodeId,
      quorumSet,
      dialled: broadcastPeers.map((peer) => peer.nodeId),
      log: options.logger,
      metrics,
    }),
    signerCheck: new SignerCheck({
      dialled: new Set(broadcastPeers.map((peer) => peer.nodeId.responderId)),
      quorumSet,
      network,
      graceMs: options.behindGraceMs ?? DEFAULT_BEHIND_GRACE_MS,
      log: options.logger,
      metrics,
    }),
  };
}
