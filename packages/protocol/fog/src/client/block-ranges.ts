import type { BlockRange } from "../view-messages.ts";

/** A set of block indices, stored as a minimal list of ranges. */
export class BlockRanges {
  /** The ranges, sorted and non-adjacent. */
  #ranges: readonly BlockRange[] = [];

  constructor(ranges: Iterable<BlockRange> = []) {
    for (const range of ranges) this.add(range);
  }

  get list(): readonly BlockRange[] {
    return this.#ranges;
  }

  /** The lowest index in the set. */
  get first(): bigint | undefined {
    return this.#ranges[0]?.startBlock;
  }

  has(index: bigint): boolean {
    return this.#ranges.some(({ startBlock, endBlock }) => startBlock <= index && index < endBlock);
  }

  add(range: BlockRange): void {
    if (range.startBlock >= range.endBlock) return;
    const before = this.#ranges.filter(({ endBlock }) => endBlock < range.startBlock);
    const after = this.#ranges.filter(({ startBlock }) => startBlock > range.endBlock);
    const touching = this.#ranges.slice(before.length, this.#ranges.length - after.length);
    const merged = touching.reduce(
      (a, b) => ({
        startBlock: lesser(a.startBlock, b.startBlock),
        endBlock: greater(a.endBlock, b.endBlock),
      }),
      range,
    );
    this.#ranges = [...before, merged, ...after];
  }

  delete(index: bigint): void {
    this.#ranges = this.#ranges.flatMap(({ startBlock, endBlock }) => {
      if (index < startBlock || index >= endBlock) return [{ startBlock, endBlock }];
      const parts = [
        { startBlock, endBlock: index },
        { startBlock: index + 1n, endBlock },
      ];
      return parts.filter((part) => part.startBlock < part.endBlock);
    });
  }

  /** Returns the lowest `count` blocks of the set, or all of them if there are fewer. */
  lowest(count: bigint): readonly BlockRange[] {
    const lowest: BlockRange[] = [];
    let left = count;
    for (const { startBlock, endBlock } of this.#ranges) {
      if (left === 0n) break;
      const end = lesser(endBlock, startBlock + left);
      lowest.push({ startBlock, endBlock: end });
      left -= end - startBlock;
    }
    return lowest;
  }
}

export function lesser(a: bigint, b: bigint): bigint {
  return a < b ? a : b;
}

export function greater(a: bigint, b: bigint): bigint {
  return a > b ? a : b;
}
