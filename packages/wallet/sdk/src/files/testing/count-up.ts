import type { Store } from "../../store/store.ts";

const NUMBERS = 25_000;

/** Increments a counter that is stored as many copies of the same number. */
export async function countUp(store: Store): Promise<void> {
  await store.update(
    "count",
    (current) => new Uint8Array(new Uint32Array(NUMBERS).fill(countIn(current) + 1).buffer),
  );
}

/**
 * Returns the counter in a record.
 *
 * @throws Error if the record was only partly written.
 */
export function countIn(record: Uint8Array | undefined): number {
  if (record === undefined) return 0;
  const numbers = new Uint32Array(record.slice().buffer);
  const count = numbers[0] ?? 0;
  if (numbers.length === NUMBERS && numbers.every((number) => number === count)) return count;
  throw new Error(`the record of step ${count} was only partly written`);
}
