import type { NetworkStateTracker } from "@mobilecoin-ts/ledger-sync";
import type { QuorumSet } from "@mobilecoin-ts/scp";
import type { SignerCheck } from "./signer-check.ts";
import { type MessageQuotas, type ReceivedMessage, retainFutureMessages } from "./waiting-messages.ts";

export interface InboxOptions {
  readonly quorumSet: QuorumSet;
  /** The per-issuer quotas, which also cover messages that are waiting for transactions. */
  readonly shares: MessageQuotas;
  readonly network: Pick<NetworkStateTracker, "observe">;
  readonly signerCheck: Pick<SignerCheck, "overhear">;
}

/** Holds messages until the node can process their slots (04 section 2.11, steps 1 and 4). */
export class Inbox {
  readonly #options: InboxOptions;
  #received: ReceivedMessage[] = [];
  #held: readonly ReceivedMessage[] = [];
  #mayExceedQuotas = false;

  constructor(options: InboxOptions) {
    this.#options = options;
  }

  /** The number of messages received since the last `collect`. */
  get newCount(): number {
    return this.#received.length;
  }

  /** The total number of queued messages. */
  get count(): number {
    return this.#received.length + this.#held.length;
  }

  /** Queues a message. Returns false if its issuer's message or size quota is exhausted. */
  put(received: ReceivedMessage): boolean {
    if (!this.#options.shares.take(received)) return false;
    this.#received.push(received);
    return true;
  }

  /** Returns the new messages, and holds them for `take`. Each one first updates the state tracked for its sender. */
  collect(): readonly ReceivedMessage[] {
    const received = this.#received;
    this.#received = [];
    for (const one of received) {
      this.#options.shares.release(one);
      this.#receive(one);
    }
    this.#held = [...this.#held, ...received];
    this.#mayExceedQuotas ||= received.length > 0;
    return received;
  }

  /** Removes and returns the held messages up to a slot, and limits the others to their issuers' quotas. */
  take(lastSlot: bigint): readonly ReceivedMessage[] {
    const taken = this.#held.filter(({ message }) => message.message.slotIndex <= lastSlot);
    this.dropBefore(lastSlot + 1n);
    if (this.#mayExceedQuotas) this.#held = retainFutureMessages(this.#held, this.#options.quorumSet);
    this.#mayExceedQuotas = false;
    return taken;
  }

  /** Returns a slot's held messages without removing them. */
  list(slotIndex: bigint): readonly ReceivedMessage[] {
    return this.#held.filter(({ message }) => message.message.slotIndex === slotIndex);
  }

  dropBefore(slotIndex: bigint): void {
    this.#held = this.#held.filter(({ message }) => message.message.slotIndex >= slotIndex);
  }

  /** Records the sender's progress (04 section 2.10) and the key that it signs with. */
  #receive({ message: { message } }: ReceivedMessage): void {
    const { sender, slotIndex, topic } = message;
    if (slotIndex > 0n) this.#options.network.observe(sender, slotIndex, topic.kind === "externalize");
    this.#options.signerCheck.overhear(message);
  }
}
