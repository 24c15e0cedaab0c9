import { compareTopics, type Message } from "@mobilecoin-ts/scp";
import type { NodeId } from "@mobilecoin-ts/wire";
import {
  type ConsensusMessage,
  type ConsensusValue,
  compareConsensusValues,
  signConsensusMessage,
} from "../../messages/index.ts";
import { endOfTurn } from "../end-of-turn.ts";
import type { NodeLog } from "../node-log.ts";
import type { PeerNetwork } from "../peers/peer-network.ts";
import type { BlockIds } from "./block-ids.ts";
import type { ScpLog } from "./scp-log.ts";

/** Turns of the event loop that a statement waits at most, while each brings messages that may make it needless. */
const MAX_HELD_TURNS = 4;

export interface IssuedMessagesOptions {
  readonly localNode: NodeId;
  /** Ed25519 seed, 32 bytes. */
  readonly messageSigningSeed: Uint8Array;
  readonly blockIds: BlockIds;
  readonly peers: Pick<PeerNetwork, "broadcast">;
  /** Whether messages have come that the worker has not looked at. */
  readonly hasNews: () => boolean;
  readonly log: NodeLog;
  readonly scpLog?: ScpLog;
}

/** A statement, which is signed when that is first asked for. */
interface Statement {
  readonly message: Message<ConsensusValue>;
  readonly signed: () => ConsensusMessage;
}

/**
 * What this node says in consensus: signed, and sent to all peers (04 section 2.11, "Issue a message"). It first hears out
 * what has arrived. That often takes it a step further, and as peers keep only the highest statement of a node about a slot,
 * the one before need not be signed, sent or verified. Nothing is waited for that has not arrived.
 */
export class IssuedMessages {
  readonly #options: IssuedMessagesOptions;
  #highest: Statement | undefined;
  /** The last statement about each slot, until it is sent. */
  readonly #unsent = new Map<bigint, Statement>();
  #sending: Promise<void> | undefined;
  /** The last slot whose outcome was told; none has the number 0. */
  #toldSlot = 0n;

  constructor(options: IssuedMessagesOptions) {
    this.#options = options;
  }

  /** The highest message, for peers that ask (04 section 2.9.3, `GetLatestMsg`). */
  get highest(): ConsensusMessage | undefined {
    return this.#highest?.signed();
  }

  issue(message: Message<ConsensusValue>): void {
    const { messageSigningSeed, blockIds, log, scpLog } = this.#options;
    const previousBlockId = blockIds.of(message.slotIndex - 1n);
    let signed: ConsensusMessage | undefined;
    const statement: Statement = {
      message,
      signed: () => {
        signed ??= signConsensusMessage(message, previousBlockId, messageSigningSeed);
        return signed;
      },
    };
    log.debug({ slotIndex: message.slotIndex, topic: message.topic.kind }, "message issued");
    scpLog?.write(message.slotIndex, { kind: "issued", message: statement.signed() });
    if (!this.#isTold(message)) {
      this.#unsent.set(message.slotIndex, statement);
      this.#sending ??= this.#send();
    }
    const highest = this.#highest?.message;
    // "Or": a higher topic counts, be its slot lower (04 section 4, item 18).
    if (
      highest === undefined ||
      message.slotIndex > highest.slotIndex ||
      compareTopics(message.topic, highest.topic, compareConsensusValues) > 0
    ) {
      this.#highest = statement;
    }
  }

  /** Resolves when the peers were given all that was issued. */
  async sent(): Promise<void> {
    await this.#sending;
  }

  async #send(): Promise<void> {
    const { peers, localNode, hasNews } = this.#options;
    await endOfTurn();
    for (let turn = 1; turn < MAX_HELD_TURNS && hasNews(); turn++) await endOfTurn();
    for (const { signed } of this.#unsent.values()) peers.broadcast(signed(), localNode.responderId);
    this.#unsent.clear();
    this.#sending = undefined;
  }

  /**
   * Whether the peers know what a message says. A node tells the outcome of a slot twice, the second time with a higher
   * ballot up to which it holds; nobody looks at that (04 section 2.3, "What a message states"). It is there for who asks.
   */
  #isTold({ slotIndex, topic }: Message<ConsensusValue>): boolean {
    if (topic.kind !== "externalize") return false;
    if (slotIndex <= this.#toldSlot) return true;
    this.#toldSlot = slotIndex;
    return false;
  }
}
