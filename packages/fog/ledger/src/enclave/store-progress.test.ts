import { expect, test } from "vitest";
import { mergeStandings } from "./store-progress.ts";

// 07 section 2.9.3.
test.each<[readonly [start: number, end: number, txOuts: number][], number, number]>([
  [
    [
      [0, 5, 15],
      [5, 8, 24],
    ],
    8,
    24,
  ],
  [
    [
      [5, 8, 24],
      [0, 5, 15],
    ],
    8,
    24,
  ],
  [[[1, 8, 24]], 0, 0],
  [
    [
      [0, 5, 15],
      [8, 10, 24],
    ],
    5,
    15,
  ],
  [
    [
      [0, 10, 30],
      [5, 8, 24],
      [7, 12, 36],
    ],
    12,
    36,
  ],
  [
    [
      [0, 5, 15],
      [0, 0, 0],
      [0, 7, 21],
    ],
    7,
    21,
  ],
  [[], 0, 0],
])("stores at %j have a combined height of %i", (stores, end, txOutCount) => {
  const merged = mergeStandings(
    stores.map(([start, storeEnd, txOuts]) => ({
      start: BigInt(start),
      end: BigInt(storeEnd),
      txOutCount: BigInt(txOuts),
      latestBlockVersion: 3,
    })),
  );
  expect(merged).toMatchObject({ start: 0n, end: BigInt(end), txOutCount: BigInt(txOutCount) });
  expect(merged.latestBlockVersion).toBe(end === 0 ? 0 : 3);
});
