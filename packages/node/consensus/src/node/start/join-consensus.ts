import {
  type Block,
  type BlockMetadata,
  quorumSetToMetadata,
  signBlockMetadata,
} from "@mobilecoin-ts/ledger";
import { LedgerSync } from "@mobilecoin-ts/ledger-sync";
import { type ConsensusMessage, encodeConsensusMessage } from "../../messages/index.ts";
import type { Peer } from "../peers/peer.ts";
import { PeerBlockSource } from "../peers/peer-block-source.ts";
import { Peers } from "../peers/peers.ts";
import { ValueIntake } from "../value-intake.ts";
import { identifyBlockRules } from "../votes/block-rules.ts";
import type { OpenVotes } from "../votes/open-votes.ts";
import { WarmUp } from "../warm-up/warm-up.ts";
import { ByzantineLedger } from "../worker/byzantine-ledger.ts";
import { ScpLog } from "../worker/scp-log.ts";
import type { Evidence } from "./current-evidence.ts";
import type { NodeParts } from "./node-parts.ts";

/** The components that participate in consensus. */
export interface Consensus {
  readonly worker: ByzantineLedger;
  readonly peers: Peers;
  readonly intake: ValueIntake;
  readonly practice: WarmUp;
}

/**
 * Creates and connects the worker, peers, value intake and warm-up. Call `worker.start`, `peers.start` and
 * `practice.begin` to run them.
 */
export function joinConsensus(
  parts: NodeParts,
  connections: readonly Peer[],
  votes: OpenVotes,
  started: AsyncDisposableStack,
): Consensus {
  const { options, nodeId, clock, metrics, txManager, mintManager, network, signerCheck, quorum } = parts;
  const { forkCheck, evidence } = parts;
  const { store, enclave, logger: log } = options;
  const onMessage = (message: ConsensusMessage, from: string): void => {
    signerCheck.hear(from, message.message);
    const { length } = encodeConsensusMessage(message);
    if (!worker.receive(message, from, length))
      log.warn(
        { from },
        "dropped a consensus message: the queue is full; check the machine's load, and whether the sender is flooding it",
      );
  };
  const peers = new Peers({
    localNode: nodeId,
    peers: connections,
    clock,
    log,
    quorum,
    network,
    forkCheck,
    signerCheck,
    onMessage,
  });
  started.defer(() => peers.close());

  const metadataOf = metadataMaker(parts);
  const ledgerSync = new LedgerSync({
    store,
    network,
    peers: connections.map((peer) => new PeerBlockSource(peer)),
    archives: options.txSourceUrls,
    metadataFor: async (block) => metadataOf(block, await evidence.get()),
    // A sync that stops at the halt must not leave its blocks deferred.
    isRepeated: options.haltAtBlock === undefined,
    log,
  });
  const warmUp = new WarmUp(log);
  started.defer(() => warmUp.close());
  const worker = new ByzantineLedger({
    localNode: nodeId,
    quorumSet: options.network.quorumSet,
    messageSigningSeed: options.messageSigningSeed,
    store,
    voteDisk: votes.database,
    lostVotes: votes.lostVotes,
    haltAtBlock: options.haltAtBlock,
    blockRules: identifyBlockRules(options),
    enclave,
    evidence,
    txManager,
    mintManager,
    network,
    signerCheck,
    forkCheck,
    quorum,
    ledgerSync,
    peers,
    metadataOf,
    clock,
    log,
    metrics,
    ...(options.behindGraceMs === undefined ? {} : { behindGraceMs: options.behindGraceMs }),
    ...(options.scpLogFolder === undefined ? {} : { scpLog: new ScpLog(options.scpLogFolder, log) }),
    takeEarlyTx: (txHash) => intake.takeEarly(txHash),
    onWork: () => warmUp.end(),
    onBlock: (block) => {
      intake.retryEarly();
      options.onBlock?.(block);
    },
    onFatal: options.onFatal,
  });
  started.defer(() => worker.close());
  const intake = new ValueIntake({ txManager, worker, peers, clock, log, metrics });
  return { worker, peers, intake, practice: warmUp };
}

/** Returns a function that signs this node's metadata for a block, with its configured quorum set. */
function metadataMaker({ options, nodeId }: NodeParts) {
  const { network, messageSigningSeed } = options;
  return (block: Block, value: Evidence): BlockMetadata => {
    return signBlockMetadata(
      {
        blockId: block.id,
        quorumSet: quorumSetToMetadata(network.quorumSet),
        attestationEvidence: { case: "dcapEvidence", value },
        responderId: nodeId.responderId,
      },
      messageSigningSeed,
    );
  };
}
