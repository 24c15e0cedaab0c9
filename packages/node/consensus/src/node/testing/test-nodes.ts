import { ed25519PublicKey } from "@mobilecoin-ts/crypto";
import type { QuorumSet, Topic } from "@mobilecoin-ts/scp";
import type { NodeId } from "@mobilecoin-ts/wire";
import { type ConsensusMessage, type ConsensusValue, signConsensusMessage } from "../../messages/index.ts";

/** A test node with its signing key, identified by a single letter. */
export interface TestNode extends NodeId {
  readonly seed: Uint8Array;
}

export function testNode(name: string): TestNode {
  const seed = new Uint8Array(32).fill(name.charCodeAt(0));
  return { responderId: `${name}.test:8443`, publicKey: ed25519PublicKey(seed), seed };
}

/** Returns a quorum set that requires all of the nodes. */
export function reliesOn(...nodes: readonly TestNode[]): QuorumSet {
  return {
    threshold: nodes.length,
    members: nodes.map(({ responderId, publicKey }) => ({ kind: "node", node: { responderId, publicKey } })),
  };
}

/** Returns a node's signed statement about a slot. Its quorum set defaults to node `a`. */
export function statement(
  { seed, responderId, publicKey }: TestNode,
  slotIndex: bigint,
  topic: Topic<ConsensusValue>,
  previousBlockId: Uint8Array = new Uint8Array(32),
  quorumSet: QuorumSet = reliesOn(testNode("a")),
): ConsensusMessage {
  const sender = { responderId, publicKey };
  const message = { sender, slotIndex, quorumSet, topic };
  return signConsensusMessage(message, previousBlockId, seed);
}

/** Returns a node's signed vote to nominate values. */
export function nomination(
  node: TestNode,
  slotIndex: bigint,
  x: readonly ConsensusValue[] = [],
  previousBlockId?: Uint8Array,
): ConsensusMessage {
  return statement(node, slotIndex, { kind: "nominate", x, y: [] }, previousBlockId);
}
