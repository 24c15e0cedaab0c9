import { findLargestQuorum, type PeerObservation } from "@mobilecoin-ts/consensus/internal";
import { isSatisfied, nodeKey, nodesOf, type QuorumSet } from "@mobilecoin-ts/scp";

export type Condition = "voting" | "safe-to-stop" | "halted";

export interface Verdict {
  readonly answer: "yes" | "no" | "unknown";
  readonly reason: string;
}

/** The checked node and its peers at one time. */
export interface Sample {
  readonly node: {
    readonly key: string;
    readonly responderId: string;
    readonly state: string;
    readonly quorumSet: QuorumSet;
    readonly blockCount: bigint;
    readonly blockId: string;
  };
  readonly peers: readonly PeerObservation[];
}

interface AssessedPeer extends PeerObservation {
  readonly state: string;
}

export interface Assessment {
  readonly verdicts: Readonly<Record<Condition, Verdict>>;
  readonly peers: readonly AssessedPeer[];
}

/**
 * Returns the verdicts for two consecutive samples, whose peers were both polled for the node's latest block in the first.
 * A busy network has no single height, so a validator is current if it has reached the first sample's height in the second.
 */
export function assessValidator(first: Sample, second: Sample): Assessment {
  let height = first.node.blockCount;
  for (const { response } of first.peers)
    if (response?.block.id === first.node.blockId && response.blockCount > height)
      height = response.blockCount;
  const peers = second.peers.map((peer) => ({
    ...peer,
    state: findPeerState(peer, height, first.node.blockId),
  }));
  const state =
    first.node.state === "voting" || second.node.state !== "voting" ? second.node.state : first.node.state;
  return {
    verdicts: {
      voting: assessVoting({ ...second.node, state }, peers, height),
      "safe-to-stop": assessStop(second.node, peers),
      halted: assessHalt(first.node, peers),
    },
    peers,
  };
}

function findPeerState({ response }: PeerObservation, height: bigint, blockId: string): string {
  if (response === undefined) return "unreachable";
  if (response.blockCount < height) return "behind";
  if (response.block.id !== blockId) return "otherChain";
  // A peer that reports no state must have signed a statement for the latest block or a later one.
  const hasVoted = response.signedSlot > 0n && response.signedSlot >= height - 1n;
  const state = response.state ?? (hasVoted ? "voting" : "unknown");
  return state === "voting" && response.quorumSet === undefined ? "unknown" : state;
}

function assessVoting(node: Sample["node"], peers: readonly AssessedPeer[], height: bigint): Verdict {
  if (node.state !== "voting")
    return {
      answer: node.state === "unknown" ? "unknown" : "no",
      reason: `the node's state is ${node.state}`,
    };
  if (node.blockCount < height)
    return {
      answer: "no",
      reason: `the node is at block ${node.blockCount - 1n}, but a peer has block ${height - 1n}`,
    };

  // A joining node is not in any quorum set yet, and a peer that never depends on the node does not have to list it.
  const listPeers = (...listings: readonly Listing[]) =>
    peers.filter((peer) => listings.includes(findListing(peer, node)));
  const ignoring = listPeers("otherKey", "absent");
  const keyAdvice = `the node's key ${node.key} is not listed by ${formatNames(ignoring)}; restore its message-signing key, or correct their consensus-msg-key`;
  if (ignoring.length > 0 && listPeers("listed").length === 0)
    return { answer: ignoring.length === peers.length ? "no" : "unknown", reason: keyAdvice };

  const mismatched = listPeers("otherKey");
  const hasPeersIn = (...states: readonly string[]) =>
    isSatisfied(node.quorumSet, (key) =>
      peers.some(
        (peer) =>
          nodeKey(peer.node) === key &&
          states.includes(peer.state) &&
          !mismatched.includes(peer) &&
          !peer.response?.cutOff.includes(node.key),
      ),
    );
  if (hasPeersIn("voting", "unknown"))
    return { answer: "yes", reason: `the node is synced at block ${node.blockCount - 1n}` };
  if (hasPeersIn("voting", "unknown", "unreachable"))
    return { answer: "unknown", reason: "too few voting peers responded to confirm the network's height" };
  const reason = "too few of the node's peers are voting and can reach it";
  return { answer: "no", reason: mismatched.length > 0 ? `${reason}, and ${keyAdvice}` : reason };
}

type Listing = "listed" | "otherKey" | "absent" | "unknown";

/** Returns how a peer's configuration lists the node, according to the peer's quorum set and the keys that it reports. */
function findListing({ response }: PeerObservation, node: Sample["node"]): Listing {
  const members = response?.quorumSet === undefined ? [] : [...nodesOf(response.quorumSet).values()];
  const member = members.find(({ responderId }) => responderId === node.responderId);
  if (member !== undefined) return nodeKey(member) === node.key ? "listed" : "otherKey";
  if (response?.listedKeys === undefined) return "unknown";
  return response.listedKeys.includes(node.key) ? "listed" : "absent";
}

/** The states of peers that cannot support the others now, but will need a quorum again. */
const RETURNING = ["behind", "catchingUp", "waiting", "stalled", "enclaveUnresponsive", "unknown"];

function assessStop(node: Sample["node"], peers: readonly AssessedPeer[]): Verdict {
  if (peers.length > 0 && peers.every(({ response }) => response === undefined))
    return {
      answer: "unknown",
      reason: "no peer responded; run this command on the node's machine, in its directory",
    };

  // A certain answer relies on no unknown quorum set and on no relay, because the node that stops may be the only relay.
  const select = (states: readonly string[], isCertain: boolean) =>
    new Map(
      peers.flatMap(({ node, state, response }) => {
        if (response === undefined || !states.includes(state)) return [];
        const { quorumSet, cutOff, relayed = [] } = response;
        if (isCertain && quorumSet === undefined) return [];
        return [
          [nodeKey(node), { quorumSet, cutOff: isCertain ? [...cutOff, ...relayed] : cutOff }] as const,
        ];
      }),
    );
  const listStranded = (quorum: ReadonlySet<string>, isCertain: boolean) => {
    const rejoining = findLargestQuorum(select(RETURNING, isCertain), (key) => quorum.has(key));
    return peers
      .filter(({ state }) => state === "voting" || RETURNING.includes(state))
      .filter(({ node }) => !quorum.has(nodeKey(node)) && !rejoining.has(nodeKey(node)));
  };

  const certain = findLargestQuorum(select(["voting"], true));
  if (certain.size > 0 && listStranded(certain, true).length === 0)
    return { answer: "yes", reason: "the voting peers keep a quorum without this node" };

  const listed = new Set([node.key, ...peers.map((peer) => nodeKey(peer.node))]);
  const possible = findLargestQuorum(select(["voting", "unknown"], false), (key) => !listed.has(key));
  const stranded = listStranded(possible, false);
  if (stranded.length > 0) return { answer: "no", reason: `${formatNames(stranded)} would have no quorum` };
  if (possible.size === 0) return { answer: "no", reason: "no other validator would be voting" };
  return {
    answer: "unknown",
    reason:
      "the quorum depends on relays, or on validators whose state is unknown; send a payment or pass --peer-admin, and list every validator in the node's network file",
  };
}

function assessHalt(node: Sample["node"], peers: readonly AssessedPeer[]): Verdict {
  if (node.state !== "halted") return { answer: "no", reason: `the node's state is ${node.state}` };
  const block = `block ${node.blockCount - 1n} (${node.blockId})`;
  const others = peers.filter(
    ({ state, response }) => state !== "halted" || response?.blockCount !== node.blockCount,
  );
  return others.length === 0
    ? { answer: "yes", reason: `the node and all of its peers have halted at ${block}` }
    : { answer: "no", reason: `${formatNames(others)} did not report a halt at ${block}` };
}

function formatNames(peers: readonly AssessedPeer[]): string {
  return peers.map(({ node }) => node.responderId).join(", ");
}
