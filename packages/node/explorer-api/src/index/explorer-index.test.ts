import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { numberedBlock, sampleChain } from "@mobilecoin-ts/ledger/testing";
import { LedgerStore } from "@mobilecoin-ts/ledger-store";
import { afterEach, beforeEach, expect, test } from "vitest";
import { ExplorerIndex, type IndexedBlock } from "./explorer-index.ts";
import { extendIndex, isOfChain, subjectOf } from "./indexer.ts";

let directory: string;
beforeEach(() => {
  directory = mkdtempSync(join(tmpdir(), "explorer-index-"));
});
afterEach(() => rmSync(directory, { recursive: true }));

const never = new AbortController().signal;
const ledgerOf = (name: string, blocks: ReturnType<typeof sampleChain>) => {
  const ledger = LedgerStore.open(join(directory, name), { create: true });
  for (const data of blocks) ledger.appendBlock(data);
  return ledger;
};
const openFor = (ledger: LedgerStore) =>
  ExplorerIndex.open(join(directory, "index"), subjectOf(ledger, undefined), (index) =>
    isOfChain(index, ledger),
  );

test("an index resumes where it stopped, and is rebuilt for a different chain with the same origin", async () => {
  const chain = sampleChain({ blockCount: 4 });
  await using ledger = ledgerOf("ledger", chain);
  {
    await using index = await openFor(ledger);
    await extendIndex(index, () => ledger, undefined, never);
    expect(index.blockCount()).toBe(4n);
  }
  {
    await using reopened = await openFor(ledger);
    expect(reopened.blockCount()).toBe(4n);
    expect(reopened.places(chain[2]!.block.id, 9)).toEqual([{ kind: "blockId", index: 2n }]);
  }
  await using shorter = ledgerOf("shorter", chain.slice(0, 2));
  {
    await using same = await openFor(shorter);
    expect(same.blockCount()).toBe(4n);
  }
  await using other = ledgerOf("other", [chain[0]!, numberedBlock(chain[0]!.block)]);
  await using fresh = await openFor(other);
  expect(fresh.blockCount()).toBe(0n);
});

test("the error for a corrupt index says to delete it, because it has no backup", async () => {
  writeFileSync(join(directory, "data.mdb"), new Uint8Array(65_536));
  await expect(ExplorerIndex.open(directory, new Uint8Array(32))).rejects.toMatchObject({
    code: "Corrupt",
    message: expect.stringContaining("delete its data.mdb"),
  });
});

test("two processes that extend one index do not count anything twice", async () => {
  await using index = await ExplorerIndex.open(join(directory, "index"), new Uint8Array(32));
  const block: IndexedBlock = {
    row: {
      ...{ outputCount: 1, keyImageCount: 1, mintCount: 1, mintConfigCount: 0 },
      ...{ cumulativeKeyImageCount: 1n, cumulativeHiddenFeeCount: 0n, opened: [] },
    },
    places: [],
    events: [{ tokenId: 7n, kind: "mint", amount: 2n ** 63n }],
  };
  expect(index.append(0n, [block])).toBe(true);
  expect(index.append(0n, [block])).toBe(false);
  expect(index.append(1n, [block, block])).toBe(true);
  expect(index.lastEvent(7n)).toMatchObject({ minted: 3n * 2n ** 63n, mintCount: 3n });
  expect([index.tokenIds(), index.eventCount(6n), index.eventCount(8n)]).toEqual([[7n], 0n, 0n]);
});
