import { AccountKey } from "@mobilecoin-ts/account";
import { expect, test } from "vitest";
import { SkippedChange } from "./skipped-change.ts";

function createSearch(missing?: bigint) {
  const ranges: string[] = [];
  async function* blocks(from: bigint, to: bigint) {
    ranges.push(`${from} to ${to}`);
    for (let index = from; index < to; index++)
      if (index !== missing)
        yield { index, firstTxOutIndex: 0n, outputs: [], keyImages: [], signedAt: undefined };
  }
  return { ranges, search: new SkippedChange({ blocks }, AccountKey.random().viewPrivateKey) };
}

test("a long search continues at the next call, and reads each block once", async () => {
  const { ranges, search } = createSearch();
  await expect(search.findSpendKeys(20_001n)).rejects.toMatchObject({
    code: "OutcomeUnknown",
    retryable: true,
  });
  expect(await Promise.all([search.findSpendKeys(20_001n), search.findSpendKeys(20_001n)])).toEqual([[], []]);
  expect(ranges).toEqual(["0 to 20000", "20000 to 20001"]);
});

test.each([1n, 2n])("the search fails if the ledger lacks block %s", async (missing) => {
  await expect(createSearch(missing).search.findSpendKeys(3n)).rejects.toMatchObject({
    code: "NodeUnavailable",
  });
});
