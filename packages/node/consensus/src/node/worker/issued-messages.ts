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

/**
 * The maximum number of event loop turns for which a statement is held back, in case incoming messages lead to a higher
 * statement.
 */
const MAX_HELD_TURNS = 4;

export interface IssuedMessagesOptions {
  readonly localNode: NodeId;
  /** The Ed25519 seed (32 bytes) of the message-signing key. */
  readonly messageSigningSeed: Uint8Array;
  readonly blockIds: BlockIds;
  readonly peers: Pick<PeerNetwork, "broadcast">;
  /** Returns whether there are messages that the worker has not processed yet. */
  readonly hasUnprocessedMessages: () => boolean;
  /** Resolves when the votes behind a statement are durable. */
  readonly storeVotes: (message: Message<ConsensusValue>) => Promise<void>;
  /** Called if `storeVotes` fails, after which no statement is sent. */
  readonly onFailure: (error: unknown) => void;
  readonly log: NodeLog;
  readonly scpLog?: ScpLog;
}

/** A statement that is signed lazily. */
interface Statement {
  readonly message: Message<ConsensusValue>;
  readonly signed: () => ConsensusMessage;
  /** Whether the statement is available only on request. */
  readonly isRepeat: boolean;
}

/**
 * Signs this node's statements and broadcasts them (04 section 2.11, "Issue a message"). This is the only way in which a
 * statement leaves the node, and none does before its votes are stored.
 *
 * A statement is held until the messages already received have been processed, since they often lead to a higher
 * statement. Peers store only a node's highest statement per slot, so a superseded statement never needs to be stored,
 * signed, sent or verified. The node does not wait for messages that have not arrived yet.
 */
export class IssuedMessages {
  readonly #options: IssuedMessagesOptions;
  #highest: Statement | undefined;
  #unsent: Statement[] = [];
  #sending: Promise<void> | undefined;
  /** The last slot for which an externalize message was broadcast, or 0 if there is none. */
  #lastBroadcastSlot = 0n;

  constructor(options: IssuedMessagesOptions) {
    this.#options = options;
  }

  /** The highest message issued, which peers can request (04 section 2.9.3, `GetLatestMsg`). */
  get highest(): ConsensusMessage | undefined {
    return this.#highest?.signed();
  }

  issue(message: Message<ConsensusValue>): void {
    const { messageSigningSeed, blockIds, log, scpLog } = this.#options;
    const previousBlockId = blockIds.of(message.slotIndex - 1n);
    let signed: ConsensusMessage | undefined;
    const statement: Statement = {
      message,
      isRepeat: this.#isAlreadyExternalized(message),
      signed: () => {
        signed ??= signConsensusMessage(message, previousBlockId, messageSigningSeed);
        return signed;
      },
    };
    log.debug({ slotIndex: message.slotIndex, topic: message.topic.kind }, "message issued");
    scpLog?.write(message.slotIndex, { kind: "issued", message: statement.signed() });
    if (!statement.isRepeat)
      this.#unsent = this.#unsent.filter((unsent) => unsent.message.slotIndex !== message.slotIndex);
    this.#unsent.push(statement);
    if (this.#sending !== undefined) return;
    this.#sending = this.#send();
    this.#sending.catch(this.#options.onFailure);
  }

  /** Resolves when all issued messages have been stored and queued for the peers. Rejects if `storeVotes` has failed. */
  async sent(): Promise<void> {
    await this.#sending;
  }

  async #send(): Promise<void> {
    const { peers, localNode, hasUnprocessedMessages, storeVotes } = this.#options;
    await endOfTurn();
    for (let turn = 1; turn < MAX_HELD_TURNS && hasUnprocessedMessages(); turn++) await endOfTurn();
    for (let next = this.#unsent.shift(); next !== undefined; next = this.#unsent.shift()) {
      await storeVotes(next.message);
      this.#raiseHighest(next);
      if (!next.isRepeat) peers.broadcast(next.signed(), localNode.responderId);
    }
    this.#sending = undefined;
  }

  #raiseHighest(statement: Statement): void {
    const [{ message }, highest] = [statement, this.#highest?.message];
    // The "or" is deliberate: a higher topic wins even if its slot is lower (04 section 4, item 18).
    if (
      highest === undefined ||
      message.slotIndex > highest.slotIndex ||
      compareTopics(message.topic, highest.topic, compareConsensusValues) > 0
    ) {
      this.#highest = statement;
    }
  }

  /**
   * Returns whether a message repeats an externalize statement that was already broadcast. A node externalizes each
   * slot twice, the second time with a higher ballot counter that receivers ignore (04 section 2.3, "What a message
   * states"). The second message is available only on request.
   */
  #isAlreadyExternalized({ slotIndex, topic }: Message<ConsensusValue>): boolean {
    if (topic.kind !== "externalize") return false;
    if (slotIndex <= this.#lastBroadcastSlot) return true;
    this.#lastBroadcastSlot = slotIndex;
    return false;
  }
}
