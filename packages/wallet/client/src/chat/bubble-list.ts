/** Keeps a conversation's bubbles in order, so that a few changes need no sort. */
import type { Drawn } from "./bubbles.ts";
import { compare } from "./topics.ts";
import type { Bubble } from "./types.ts";

/** The number of changes between two reads above which one sort is cheaper than moving the elements for each. */
const MAX_MOVES = 64;

export class BubbleList {
  readonly #drawn = new Map<string, Drawn>();
  /** The bubbles in order, or undefined if they must be sorted again. */
  #sorted: Bubble[] | undefined;
  /** The sort key of each element of `#sorted`. */
  #keys: Drawn[] = [];
  #moves = 0;
  #result: readonly Bubble[] | undefined = [];

  find(id: string): Drawn | undefined {
    return this.#drawn.get(id);
  }

  /** Adds, replaces or removes the bubble of a message or a draft. */
  set(id: string, drawn: Drawn | undefined): void {
    const known = this.#drawn.get(id);
    if (drawn === undefined) this.#drawn.delete(id);
    else this.#drawn.set(id, drawn);
    this.#result = undefined;
    if (++this.#moves > MAX_MOVES) this.#sorted = undefined;
    if (this.#sorted === undefined) return;

    if (known !== undefined) {
      const position = this.#sorted.indexOf(known.bubble, this.#locate(known));
      this.#sorted.splice(position, 1);
      this.#keys.splice(position, 1);
    }
    if (drawn !== undefined) {
      const position = this.#locate(drawn);
      this.#sorted.splice(position, 0, drawn.bubble);
      this.#keys.splice(position, 0, drawn);
    }
  }

  /** The bubbles, oldest first. The array is the same object until a bubble changes, and is never changed afterwards. */
  get bubbles(): readonly Bubble[] {
    if (this.#sorted === undefined) {
      this.#keys = [...this.#drawn.values()].sort(compareDrawn);
      this.#sorted = this.#keys.map(({ bubble }) => bubble);
    }
    this.#moves = 0;
    this.#result ??= this.#sorted.slice();
    return this.#result;
  }

  /** Returns the first position whose bubble does not come before this one. */
  #locate(drawn: Drawn): number {
    let low = 0;
    let high = this.#keys.length;
    while (low < high) {
      const middle = (low + high) >>> 1;
      if (compareDrawn(this.#keys[middle]!, drawn) < 0) low = middle + 1;
      else high = middle;
    }
    return low;
  }
}

function compareDrawn(a: Drawn, b: Drawn): number {
  return a.order - b.order || compare(a.bubble.id, b.bubble.id);
}
