import { createClient } from "@connectrpc/connect";
import { bytesToHex } from "@mobilecoin-ts/crypto";
import { grpcBlockSource } from "@mobilecoin-ts/ledger-sync";
import { reasonOf } from "@mobilecoin-ts/runtime";
import { nodeKey, type QuorumSet } from "@mobilecoin-ts/scp";
import { type GrpcTransport, grpcTransport } from "@mobilecoin-ts/service";
import type { NodeId } from "@mobilecoin-ts/wire";
import { BlockchainAPI } from "@mobilecoin-ts/wire/gen/consensus_common_pb";
import { ConsensusPeerAPI } from "@mobilecoin-ts/wire/gen/consensus_peer_pb";
import type { NetworkPeer, ResolvedNetwork } from "../../config/network-config.ts";
import { NodeError } from "../error.ts";
import { readLatestMessage } from "../peers/latest-message.ts";
import { REPORT_REQUEST_HEADER, readVotingReport } from "./voting-report.ts";

const TIMEOUT_MS = 5_000;

/** A peer's direct responses to one poll. */
export interface PeerResponse {
  readonly blockCount: bigint;
  /** The requested block, or the peer's latest one if its ledger is shorter. The id is in hex. */
  readonly block: { readonly index: bigint; readonly id: string };
  /** The slot of the peer's latest signed statement, or 0 if it has none. */
  readonly signedSlot: bigint;
  readonly quorumSet: QuorumSet | undefined;
  /** The state in the peer's `VotingReport`, or undefined if it sends none. */
  readonly state: string | undefined;
  readonly cutOff: readonly string[];
  /** The keys of the quorum set members to which the node has no direct link. */
  readonly relayed?: readonly string[] | undefined;
}

/** The result of polling a peer, which is either a response or the reason why there is none. */
export interface PeerObservation {
  readonly node: NodeId;
  readonly response?: PeerResponse;
  readonly failure?: string;
}

/** Polls the peer port of every node in a network file. It caches no response, and connects on first use. */
export class PeerSurvey implements Disposable {
  readonly #peers: readonly NetworkPeer[];
  readonly #transports = new Map<NetworkPeer, GrpcTransport>();

  constructor({ broadcastPeers, knownPeers }: ResolvedNetwork) {
    this.#peers = [...broadcastPeers, ...knownPeers];
  }

  /** Returns an observation of each peer, with its block at `blockIndex`. Never rejects. */
  poll(blockIndex: bigint, signal: AbortSignal): Promise<readonly PeerObservation[]> {
    return Promise.all(
      this.#peers.map((peer) =>
        this.#query(peer, blockIndex, signal).then(
          (response) => ({ node: peer.nodeId, response }),
          (error: unknown) => ({ node: peer.nodeId, failure: reasonOf(error) }),
        ),
      ),
    );
  }

  [Symbol.dispose](): void {
    for (const transport of this.#transports.values()) transport.close();
    this.#transports.clear();
  }

  async #query(peer: NetworkPeer, blockIndex: bigint, signal: AbortSignal): Promise<PeerResponse> {
    const transport = this.#transports.get(peer) ?? grpcTransport(peer.uri, { timeoutMs: TIMEOUT_MS });
    this.#transports.set(peer, transport);
    let received = new Headers();
    const onHeader = (headers: Headers): void => {
      received = headers;
    };
    const headers = { [REPORT_REQUEST_HEADER]: "1" };
    const last = await createClient(BlockchainAPI, transport).getLastBlockInfo(
      {},
      { signal, headers, onHeader },
    );
    const index = last.index < blockIndex ? last.index : blockIndex;
    const [{ payload }, [block]] = await Promise.all([
      createClient(ConsensusPeerAPI, transport).getLatestMsg({}, { signal }),
      grpcBlockSource(peer.nodeId.responderId, transport).fetchBlocks(index, 1, signal),
    ]);

    const report = readVotingReport(received);
    const latest = readLatestMessage(payload)?.message;
    const keys = [report?.key, latest && nodeKey(latest.sender)];
    if (keys.some((key) => key !== undefined && key !== nodeKey(peer.nodeId)))
      throw new NodeError("Peer", "the peer's key does not match consensus-msg-key in the network file");
    if (block?.index !== index) throw new NodeError("Peer", `the peer did not return block ${index}`);
    return {
      blockCount: last.index + 1n,
      block: { index, id: bytesToHex(block.id) },
      signedSlot: latest?.slotIndex ?? 0n,
      quorumSet: report?.quorumSet ?? latest?.quorumSet,
      state: report?.state,
      cutOff: report?.cutOff ?? [],
      relayed: report?.relayed,
    };
  }
}
