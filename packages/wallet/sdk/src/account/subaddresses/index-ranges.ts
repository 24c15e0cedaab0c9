/** The integers from `from` to `to - 1`. */
export interface IndexRange {
  /** The first index in the range. */
  readonly from: bigint;
  /** The index after the last one in the range. */
  readonly to: bigint;
}

/** A set of integers that is stored compactly as ranges. */
export class IndexRanges {
  /** The ranges in ascending order. No two ranges overlap or are adjacent. */
  readonly #ranges: IndexRange[] = [];
  #revision = 0;

  /** A counter that increases whenever the set grows. */
  get revision(): number {
    return this.#revision;
  }

  get list(): readonly IndexRange[] {
    return this.#ranges;
  }

  has(index: bigint): boolean {
    const range = this.#ranges[this.#findFirst(({ to }) => to > index)];
    return range !== undefined && range.from <= index;
  }

  /** Adds a range to the set. Returns the subranges that were not already in the set, in order. */
  add({ from, to }: IndexRange): IndexRange[] {
    if (from >= to) return [];
    const first = this.#findFirst((range) => range.to >= from);
    const end = this.#findFirst((range) => range.from > to);
    const touching = this.#ranges.slice(first, end);
    const added: IndexRange[] = [];
    let next = from;
    for (const range of touching) {
      if (next < range.from) added.push({ from: next, to: range.from });
      if (next < range.to) next = range.to;
    }
    if (next < to) added.push({ from: next, to });
    if (added.length === 0) return added;
    const merged = {
      from: min(from, touching[0]?.from ?? from),
      to: next < to ? to : next,
    };
    this.#ranges.splice(first, touching.length, merged);
    this.#revision++;
    return added;
  }

  /** Returns the index of the first range that satisfies a monotonic predicate, using binary search. */
  #findFirst(holds: (range: IndexRange) => boolean): number {
    let low = 0;
    let high = this.#ranges.length;
    while (low < high) {
      const middle = (low + high) >> 1;
      if (holds(this.#ranges[middle]!)) high = middle;
      else low = middle + 1;
    }
    return low;
  }
}

function min(a: bigint, b: bigint): bigint {
  return a < b ? a : b;
}
