import { bytesToHex } from "@mobilecoin-ts/crypto";
import { compareTopics, nodeKey, nodesOf, type QuorumSet } from "@mobilecoin-ts/scp";
import { type ConsensusMessage, compareConsensusValues } from "../../messages/index.ts";

export interface ReceivedMessage {
  readonly message: ConsensusMessage;
  /** The `host:port` of the peer that delivered the message. */
  readonly from: string;
  /** The encoded size of the message, in bytes. */
  readonly length: number;
}

/** The maximum number of queued messages per issuer. */
const MAX_MESSAGES = 4_000;
/**
 * The maximum total size of the queued messages per issuer. An honest message is about 300 KB under full load, but a
 * Byzantine node can send 4 MiB.
 */
const MAX_BYTES = 32 * 1024 * 1024;

/**
 * Tracks per-issuer quotas for queued messages. Each quorum set member has its own quota, and all other issuers share a
 * single quota. This prevents an attacker, who can sign messages with any number of keys, from crowding out the
 * members' messages.
 */
export class MessageQuotas {
  readonly #members: ReadonlySet<string>;
  readonly #taken = new Map<string, { messages: number; bytes: number }>();

  constructor(quorumSet: QuorumSet) {
    this.#members = new Set(nodesOf(quorumSet).keys());
  }

  /** Charges a message to its issuer's quota. Returns false, without charging it, if the quota is exhausted. */
  take(received: ReceivedMessage): boolean {
    const taken = this.#takenBy(received);
    if (taken.messages >= MAX_MESSAGES || taken.bytes + received.length > MAX_BYTES) return false;
    taken.messages += 1;
    taken.bytes += received.length;
    return true;
  }

  /** Releases the quota of a message that is no longer queued. */
  release(received: ReceivedMessage): void {
    const taken = this.#takenBy(received);
    taken.messages -= 1;
    taken.bytes -= received.length;
  }

  #takenBy({ message }: ReceivedMessage): { messages: number; bytes: number } {
    const key = nodeKey(message.message.sender);
    const owner = this.#members.has(key) ? key : "others";
    const taken = this.#taken.get(owner) ?? { messages: 0, bytes: 0 };
    this.#taken.set(owner, taken);
    return taken;
  }
}

/**
 * Returns the future-slot messages to retain, which are each issuer's highest ones. If an issuer exceeds its quota, the
 * earliest slots take priority, so that a message for a distant slot cannot displace one for the next slot.
 */
export function retainFutureMessages(
  messages: readonly ReceivedMessage[],
  quorumSet: QuorumSet,
): readonly ReceivedMessage[] {
  // This runs on every worker iteration, and the list is almost always empty.
  if (messages.length === 0) return messages;
  const highest = new Map<string, ReceivedMessage>();
  for (const received of messages) {
    const { message, previousBlockId } = received.message;
    const key = `${nodeKey(message.sender)} ${message.slotIndex} ${bytesToHex(previousBlockId)}`;
    const known = highest.get(key)?.message.message.topic;
    if (known === undefined || compareTopics(message.topic, known, compareConsensusValues) > 0)
      highest.set(key, received);
  }
  const shares = new MessageQuotas(quorumSet);
  return [...highest.values()]
    .toSorted((a, b) => Number(a.message.message.slotIndex - b.message.message.slotIndex))
    .filter((received) => shares.take(received));
}
