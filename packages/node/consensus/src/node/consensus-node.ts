import { pause, systemClock } from "@mobilecoin-ts/runtime";
import { reportChainStatus } from "@mobilecoin-ts/service/internal";
import type { BlockCount } from "@mobilecoin-ts/transaction";
import type { NodeId } from "@mobilecoin-ts/wire";
import type { NodeLog } from "./node-log.ts";
import type { ConsensusNodeOptions } from "./node-options.ts";
import { readChainStatus } from "./start/chain-status.ts";
import { connectPeers } from "./start/connect-peers.ts";
import { type Consensus, joinConsensus } from "./start/join-consensus.ts";
import { listenForClients, listenForOperators, listenForPeers } from "./start/listen.ts";
import { createNodeParts, type NodeParts } from "./start/node-parts.ts";
import { initializeEnclave, startEvidenceRenewal } from "./start/prepare-enclave.ts";
import { requirePossibleHalt } from "./start/require-possible-halt.ts";
import { requireUsableLedger } from "./start/require-usable-ledger.ts";
import { openVotes } from "./votes/open-votes.ts";
import type { ConsensusStatus } from "./worker/byzantine-ledger.ts";

/** The time that in-flight calls have to finish when the node stops, in milliseconds. */
const GRACE_MS = 2_000;

/** The time that the node has to finish its slot when it stops, in milliseconds. Slots under full load take a few seconds. */
const DRAIN_MS = 10_000;

/** The status of a running node. */
export interface ConsensusNodeStatus extends ConsensusStatus {
  readonly blockCount: BlockCount;
  readonly lastBlockId: Uint8Array;
  readonly peers: { readonly connected: number; readonly dialled: number };
  readonly cachedTxs: number;
}

/** A consensus node, consisting of its enclave, worker, peer connections and gRPC services (protocol part 04). */
export class ConsensusNode implements AsyncDisposable {
  readonly #parts: NodeParts;
  readonly #consensus: Consensus;
  readonly #started: AsyncDisposableStack;

  private constructor(parts: NodeParts, consensus: Consensus, started: AsyncDisposableStack) {
    this.#parts = parts;
    this.#consensus = consensus;
    this.#started = started;
  }

  /**
   * Starts a node. When the promise resolves, the node has attestation evidence, is listening and participates in
   * consensus.
   *
   * @throws NodeError `Configuration` or `Votes`, and any error from the enclave, the ledger or a socket.
   */
  static async start(options: ConsensusNodeOptions): Promise<ConsensusNode> {
    const { adminListenUri, logger, peerResponderId: peer, clientResponderId: client } = options;
    // If a step fails, this stops everything already started, in reverse order.
    await using started = new AsyncDisposableStack();
    const listening = async (starting: ReturnType<typeof listenForPeers>): Promise<void> => {
      const server = await starting;
      started.defer(() => server.close({ graceMs: GRACE_MS }));
    };

    // The node's first slot follows the blocks that an interrupted sync has downloaded.
    const { deferred } = options.store;
    if (deferred.count() > 0n)
      logger.info({ blocks: `${deferred.count()}` }, "building the ledger's indexes");
    await deferred.publish({ signal: options.signal });
    requireUsableLedger(options);
    const identity = await initializeEnclave(options);
    const parts = createNodeParts(options);
    started.use(await startEvidenceRenewal(parts));
    const votes = await openVotes(parts, started);
    requirePossibleHalt(options, votes.database);
    const consensus = joinConsensus(parts, connectPeers(parts, started), votes, started);
    started.use(reportChainStatus(options.metrics, "validator", () => readChainStatus(parts, consensus)));
    await listening(listenForPeers(parts, consensus));
    await listening(listenForClients(parts, consensus, identity));
    if (adminListenUri !== undefined) await listening(listenForOperators(adminListenUri, parts, consensus));
    consensus.worker.start();
    consensus.peers.start();
    consensus.practice.begin();
    started.defer(() => drain(consensus, logger));

    logger.info({ peer, client }, "consensus node started");
    return new ConsensusNode(parts, consensus, started.move());
  }

  get nodeId(): NodeId {
    return this.#parts.nodeId;
  }

  get status(): ConsensusNodeStatus {
    const { worker, peers } = this.#consensus;
    const { options, txManager } = this.#parts;
    return {
      ...worker.status,
      blockCount: options.store.blockCount(),
      lastBlockId: options.store.latestBlock().id,
      peers: { connected: peers.connectedCount, dialled: peers.responderIds.length },
      cachedTxs: txManager.size,
    };
  }

  /** Simulates a network partition for tests. Blocks the specified peers (`host:port`) and unblocks all others. */
  cutOff(addresses: ReadonlySet<string>): void {
    this.#consensus.peers.block(addresses);
  }

  /** Simulates a stalled network for tests. While stalled, the node accepts transactions but does not propose them. */
  stall(isStalled: boolean): void {
    const { intake } = this.#consensus;
    if (isStalled) intake.hold();
    else intake.release();
  }

  /**
   * Stops accepting transactions, finishes the pending ones and the current slot within ten seconds, and stops the node.
   * The caller is responsible for closing the ledger and the enclave.
   */
  async close(): Promise<void> {
    await this.#started.disposeAsync();
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.close();
  }
}

/** Lets the node finish its slot, and its last statements reach the peers, until the deadline. */
async function drain({ worker, peers }: Consensus, log: NodeLog): Promise<void> {
  const finished = new AbortController();
  void worker
    .drain()
    .then(() => peers.sent())
    .finally(() => finished.abort());
  // A custom clock may be standing still, and a shutdown must not depend on it.
  await pause(systemClock, DRAIN_MS, finished.signal);
  const { slotIndex, phase, pendingValues } = worker.status;
  if (phase !== "idle" || pendingValues > 0 || worker.waitReason !== undefined)
    log.warn(
      { slotIndex, phase, pendingValues },
      "stopping with an open slot; the node keeps its votes, but loses its pending transactions",
    );
}
