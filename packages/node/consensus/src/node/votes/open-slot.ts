import { bytesToHex } from "@mobilecoin-ts/crypto";
import type { LedgerStore } from "@mobilecoin-ts/ledger-store";
import { isSatisfied, nodeKey, type QuorumSet } from "@mobilecoin-ts/scp";
import { findLargestQuorum, type QuorumCandidate } from "../peers/largest-quorum.ts";
import type { PeerObservation } from "../survey/peer-survey.ts";

/** The states in which a peer's height covers all of its own votes. Peers that report no state have to be trusted. */
const CURRENT_STATES = [undefined, "voting", "halted", "stalled"];

/**
 * Returns the lowest slot that a quorum without the local node has not passed, or undefined if no such quorum responded.
 * That quorum intersects every quorum that has counted the node's votes, so none of them was in a later slot.
 */
export function findOpenSlot(
  observations: readonly PeerObservation[],
  quorumSet: QuorumSet,
  store: Pick<LedgerStore, "block">,
): bigint | undefined {
  const peers = observations.flatMap(({ node, response }) => {
    if (response?.quorumSet === undefined || !CURRENT_STATES.includes(response.state)) return [];
    const { block, blockCount, signedSlot } = response;
    if (block.id !== bytesToHex(store.block(block.index).id)) return [];
    let slot = blockCount;
    if (signedSlot > slot) slot = signedSlot;
    return [{ key: nodeKey(node), quorumSet: response.quorumSet, slot }];
  });

  const candidates = new Map<string, QuorumCandidate>();
  for (const peer of peers.sort((a, b) => Number(a.slot - b.slot))) {
    const quorum = findLargestQuorum(candidates.set(peer.key, peer));
    if (quorum.size > 0 && isSatisfied(quorumSet, (key) => quorum.has(key))) return peer.slot;
  }
  return undefined;
}
