import { bytesToHex } from "@mobilecoin-ts/crypto";
import type { LedgerStore } from "@mobilecoin-ts/ledger-store";
import { type Progress, toProgressJson } from "@mobilecoin-ts/runtime/internal";
import { VERSION } from "@mobilecoin-ts/service";
import type { ResolvedNetwork } from "../../config/network-config.ts";
import type { ForkCheck } from "../peers/fork-check.ts";
import type { QuorumCheck } from "../peers/quorum-check.ts";
import type { ByzantineLedger } from "../worker/byzantine-ledger.ts";
import type { SignerCheck } from "../worker/signer-check.ts";

export interface NodeStatusParts {
  readonly store: Pick<LedgerStore, "blockCount" | "latestBlock" | "blockSignature">;
  readonly worker: {
    readonly isHalted?: boolean;
    readonly isStalled?: boolean;
    readonly waitReason?: string | undefined;
    readonly catchUpProgress?: Progress | undefined;
    readonly status: Pick<ByzantineLedger["status"], "behind" | "highestPeerBlock">;
  };
  readonly signerCheck: Pick<SignerCheck, "isIsolated" | "unknownKeyPeers">;
  readonly forkCheck: Pick<ForkCheck, "isForked" | "conflicts">;
  readonly quorum: Pick<QuorumCheck, "hasQuorum" | "unreachablePeers">;
  readonly network: Pick<ResolvedNetwork, "broadcastPeers" | "knownPeers">;
}

/**
 * Returns the `status` object in the admin service's configuration output (04 section 2.9.4). docs/reference/metrics.md
 * lists the fields that have a docstring.
 */
export function nodeStatus({
  store,
  worker,
  signerCheck,
  forkCheck,
  quorum,
  network,
}: NodeStatusParts): object {
  const { isIsolated, unknownKeyPeers } = signerCheck;
  const blockCount = store.blockCount();
  const latest = store.latestBlock();
  const { behind, highestPeerBlock = 0n } = worker.status;
  const networkBlocks = [
    highestPeerBlock,
    ...(isIsolated ? unknownKeyPeers.map(({ blockIndex }) => blockIndex) : []),
  ];
  const ahead = networkBlocks.map((index) => Number(index - blockCount));
  const idleStatus = quorum.hasQuorum ? (worker.isStalled ? "stalled" : "synced") : "no_quorum";
  const syncStatus = behind ? "catchup" : isIsolated ? "unknown_keys" : idleStatus;
  return {
    /** The number of blocks in the node's ledger. */
    block_height: Number(blockCount),
    /** The release of mobilecoin-ts. */
    version: VERSION,
    broadcast_peer_count: network.broadcastPeers.length,
    known_peer_count: network.knownPeers.length,
    /**
     * `forked` if the node has stopped voting because of a fork, and `halted` if it has reached `--halt-at-block`.
     * Otherwise `synced`, `catchup`, `stalled`, `no_quorum` or `unknown_keys`.
     */
    sync_status: forkCheck.isForked ? "forked" : worker.isHalted ? "halted" : syncStatus,
    /** The reason why the node waits instead of voting, and the remedy. It is absent otherwise. */
    waiting_reason: worker.waitReason,
    blocks_behind: Math.max(0, ...ahead),
    /** During a long catch-up: `block_count`, `target_block_count`, `blocks_per_second` and `remaining_seconds`. */
    sync_progress: toProgressJson(worker.catchUpProgress),
    latest_block_hash: bytesToHex(latest.id),
    /** For each peer that signs with an unexpected key: its `responder_id`, the `configured_key`, and its actual `key`. */
    peers_with_unknown_keys: unknownKeyPeers.map(({ configured, signer }) => ({
      responder_id: configured.responderId,
      configured_key: bytesToHex(configured.publicKey),
      key: bytesToHex(signer.publicKey),
    })),
    /** For each peer with a different block: `responder_id`, `block_index`, this node's `block_id`, and `peer_block_id`. */
    block_conflicts: forkCheck.conflicts.map(({ peer, blockIndex, blockId, peerBlockId }) => ({
      responder_id: peer,
      block_index: Number(blockIndex),
      block_id: blockId,
      peer_block_id: peerBlockId,
    })),
    unreachable_peers: quorum.unreachablePeers,
    latest_block_timestamp: store.blockSignature(latest.index)?.signedAt.toString() ?? "",
  };
}
