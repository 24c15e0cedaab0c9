import { expect, test, vi } from "vitest";
import { MemoryLedger } from "../testing/memory-ledger.ts";
import { planScan } from "./plan-scan.ts";

const BLOCKS = 4_000_000n;
const ORIGIN_S = BigInt(Date.UTC(2020, 11, 7) / 1000);
const DAY_BLOCKS = 2880n;
const trueTime = (index: bigint) => ORIGIN_S + index * 30n;
const MONTHS = [2021, 2022, 2023].flatMap((year) => [1, 2, 3, 4, 5, 6, 7, 8, 9].map((m) => `${year}-0${m}`));

/** Returns the first block of a month in the earliest time zone. */
function findFirstBlock(month: string): bigint {
  return (BigInt(Date.parse(`${month}-01T00:00:00+14:00`) / 1000) - ORIGIN_S) / 30n;
}

function createChain(timeOf: (index: bigint) => bigint | undefined = trueTime) {
  const network = new MemoryLedger();
  const state = { blockCount: BLOCKS, txOutCount: 2n * BLOCKS, blockVersion: 4, minimumFees: new Map() };
  vi.spyOn(network, "networkState").mockResolvedValue(state);
  const reads = vi.spyOn(network, "blocks").mockImplementation(async function* (index) {
    yield { index, firstTxOutIndex: 2n * index, outputs: [], keyImages: [], signedAt: timeOf(index) };
  });
  return { network, reads };
}

test("finds a month among four million blocks with fewer than 100 reads", async () => {
  for (const since of MONTHS) {
    const { network, reads } = createChain();
    const { firstBlock, bytes } = await planScan({ network, since });
    expect(findFirstBlock(since) - firstBlock).toSatisfy((early) => early >= 0n && early < 2n * DAY_BLOCKS);
    expect(bytes).toBe(Number(BLOCKS - firstBlock) * 601);
    expect(reads.mock.calls.length).toBeLessThan(100);
  }
});

test.each<[string, (index: bigint) => bigint | undefined]>([
  ["all missing", () => undefined],
  ["mostly missing", (i) => (i % 7n === 0n ? trueTime(i) : undefined)],
  ["missing for a year", (i) => (i / 1_000_000n === 1n ? undefined : trueTime(i))],
  ["sometimes a month early", (i) => trueTime(i % 5n === 0n ? i - 30n * DAY_BLOCKS : i)],
  ["sometimes years late", (i) => trueTime(i % 5n === 0n ? i + BLOCKS : i)],
  ["reset to 1970", (i) => (i > 1_000_000n ? i : trueTime(i))],
  ["stuck", (i) => trueTime(i > 1_000_000n ? 1_000_000n : i)],
  ["counted from 1970", (i) => i + 1n],
])("does not start too late if timestamps are %s", async (_, timeOf) => {
  for (const since of MONTHS) {
    const { firstBlock } = await planScan({ network: createChain(timeOf).network, since });
    expect(firstBlock, since).toBeLessThanOrEqual(findFirstBlock(since));
  }
});

test.each([
  ["new", BLOCKS - 100n],
  ["all", 0n],
  ["2019-01", 0n],
  [17n, 17n],
])("starts %s at block %s", async (since, firstBlock) => {
  expect(await planScan({ network: createChain().network, since })).toMatchObject({ firstBlock });
});

test.each(["", "2024-13", "March", "9999-01", -1n, BLOCKS + 1n])("rejects the start '%s'", async (since) => {
  await expect(planScan({ network: createChain().network, since })).rejects.toThrow("invalid scan start");
});
