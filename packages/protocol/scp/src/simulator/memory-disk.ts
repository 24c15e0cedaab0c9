import type { SlotVotes, VoteDisk } from "../stored-votes.ts";

/** A simulated disk. Its blocks have no content, because a list of values determines its block. */
export class MemoryDisk implements VoteDisk<number, true> {
  readonly #losesVotes: boolean;
  #slots: readonly SlotVotes<number, true>[] = [];

  /** @param losesVotes Whether a restarted host finds the disk empty. */
  constructor(losesVotes = false) {
    this.#losesVotes = losesVotes;
  }

  read(): readonly SlotVotes<number, true>[] {
    return this.#losesVotes ? [] : structuredClone(this.#slots);
  }

  write(votes: SlotVotes<number, true>, oldestSlot: bigint): void {
    const others = this.#slots.filter(
      ({ slotIndex }) => slotIndex >= oldestSlot && slotIndex !== votes.slotIndex,
    );
    this.#slots = [...others, votes];
  }
}
