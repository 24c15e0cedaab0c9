import { AccountKey } from "@mobilecoin-ts/account";
import * as fc from "fast-check";
import { expect, test, vi } from "vitest";
import { KeyIndex } from "../../store/key-index.ts";
import { memoryStore } from "../../store/memory-store.ts";
import { SealedStore } from "../../store/sealed-store.ts";
import { MemoryLedger } from "../../testing/memory-ledger.ts";
import { syntheticHistory } from "../../testing/synthetic-history.ts";
import type { WalletTxOut } from "../outputs/wallet-tx-out.ts";
import { WalletState } from "../state/wallet-state.ts";
import { readAccountBlocks } from "./account-blocks.ts";
import { HistoryArchive } from "./history-archive.ts";
import { SpentHistory } from "./spent-history.ts";

const account = AccountKey.fromRootEntropy(new Uint8Array(32).fill(7));
const ledger = new MemoryLedger();
const state = new WalletState(account);
ledger.fund(account.defaultSubaddress, [5n]);
for await (const block of ledger.blocks(0n, 1n)) state.apply(block);
const { spent } = syntheticHistory(state.outputs[0]!, 24);
const keyImages = spent.map(({ keyImage }) => keyImage);

const createRecords = () => new SealedStore({ store: memoryStore(), secret: new Uint8Array(32) });
const find = (history: SpentHistory, key: Uint8Array) => history.findSpent(key, ({ keyImage }) => keyImage);

function createHistory(records: SealedStore, outputs: readonly WalletTxOut[], chunkSize = 3): SpentHistory {
  const history = new SpentHistory([]);
  history.startPaging(new HistoryArchive(records), chunkSize);
  for (const output of outputs) history.addSpent(output, output.spentIn!);
  return history;
}

async function findAll(history: SpentHistory) {
  await history.load(keyImages, () => false);
  return keyImages.map((key) => find(history, key));
}

test("a key or block is never reported as absent unless it was loaded", async () => {
  const history = createHistory(createRecords(), spent);
  await history.pageOut();
  const blocks = [spent[0]!.blockIndex, spent[3]!.spentIn!];
  expect(() => find(history, keyImages[0]!)).toThrow("must be loaded");
  expect(() => history.hasSpendIn(blocks[0]!)).toThrow("must be loaded");
  await history.load(blocks, () => false);
  expect(blocks.map((block) => history.hasSpendIn(block))).toEqual([false, true]);
});

test("a key that was loaded while it was absent is found after it is archived", async () => {
  const history = createHistory(createRecords(), []);
  await findAll(history);
  for (const output of spent) history.addSpent(output, output.spentIn!);
  await history.pageOut();
  expect(keyImages.map((key) => find(history, key))).toEqual(spent);
});

test("archiving a chunk does not look up the earlier chunks again", async () => {
  const history = createHistory(createRecords(), spent.slice(0, 21));
  await history.pageOut();
  for (const output of spent.slice(21)) history.addSpent(output, output.spentIn!);
  using lookups = vi.spyOn(KeyIndex.prototype, "find");
  await history.pageOut();
  expect(Math.max(...lookups.mock.calls.map(([keys]) => keys.length))).toBeLessThan(3);
  expect(await findAll(history)).toEqual(spent);
});

test("a key that is archived during its load is found", async () => {
  const records = createRecords();
  const history = createHistory(records, spent.slice(0, 3));
  await history.pageOut();
  for (const output of spent.slice(3)) history.addSpent(output, output.spentIn!);
  vi.spyOn(records, "get").mockImplementationOnce((kind, id) =>
    history.pageOut().then(() => records.get(kind, id)),
  );
  expect(await findAll(history)).toEqual(spent);
});

test("processes with different chunks share an index, and each finds only its own entries", async () => {
  const records = createRecords();
  const ahead = createHistory(records, spent, 4);
  const behind = createHistory(records, spent.slice(0, 9));
  await Promise.all([ahead.pageOut(), behind.pageOut()]);
  await new KeyIndex(records, "history-keys").drop();
  expect(await findAll(ahead)).toEqual(spent);
  expect(await findAll(behind)).toEqual(spent.map((output, i) => (i < 9 ? output : undefined)));
});

test.each([2, 3, 4])(
  "an index that is dropped before write %i of a rebuild is not trusted",
  async (dropAt) => {
    const records = createRecords();
    const update = records.update.bind(records);
    let writes = 0;
    vi.spyOn(records, "update").mockImplementation(async (kind, id, change) => {
      if (kind === "history-keys" && ++writes === dropAt) await new KeyIndex(records, kind).drop();
      return update(kind, id, change);
    });
    const history = createHistory(records, spent);
    await history.pageOut();
    expect(writes).toBeGreaterThan(dropAt);
    expect(await findAll(history)).toEqual(spent);
  },
);

test("a page of blocks equals the same page of the ungrouped outputs", async () => {
  const block = fc.bigInt(0n, 12n);
  const lifetimes = fc.array(fc.tuple(block, block), { minLength: 12, maxLength: 24 });
  const query = fc.record({
    from: block,
    to: fc.bigInt(0n, 30n),
    limit: fc.nat(6),
    oldestFirst: fc.boolean(),
  });
  const property = fc.property(lifetimes, fc.array(query, { minLength: 8 }), async (lives, queries) => {
    const outputs = lives.map(([blockIndex, age], i) => ({
      ...spent[i]!,
      blockIndex,
      spentIn: age === 0n ? undefined : blockIndex + age,
    }));
    const unspent = outputs.filter(({ spentIn }) => spentIn === undefined);
    const history = createHistory(
      createRecords(),
      outputs.filter(({ spentIn }) => spentIn !== undefined),
    );
    const inMemory = history.parts;
    await history.pageOut();
    const listIndexes = (some: readonly { globalIndex: bigint }[]) =>
      some.map(({ globalIndex }) => globalIndex);
    for (const one of queries) {
      const expected = [];
      for (let index = one.from; index < one.to; index++) {
        const received = listIndexes(outputs.filter(({ blockIndex }) => blockIndex === index));
        const inputs = listIndexes(outputs.filter(({ spentIn }) => spentIn === index));
        if (received.length + inputs.length > 0) expected.push([index, received, inputs]);
      }
      if (!one.oldestFirst) expected.reverse();
      const withoutSpans = inMemory.map((part) => ({ ...part, span: undefined }));
      for (const parts of [history.parts, inMemory, withoutSpans]) {
        const page = await readAccountBlocks(unspent, parts, one);
        expect(
          page.map((read) => [read.blockIndex, listIndexes(read.received), listIndexes(read.spent)]),
        ).toEqual(expected.slice(0, one.limit));
      }
    }
  });
  await fc.assert(property, { numRuns: 12, seed: 1 });
});

test("the first page reads only the newest chunk", async () => {
  const records = createRecords();
  const history = createHistory(records, spent);
  await history.pageOut();
  const get = vi.spyOn(records, "get");
  expect(await readAccountBlocks([], history.parts, { limit: 2 })).toHaveLength(2);
  expect(get.mock.calls.map(([kind]) => kind)).toEqual(["history-blocks", "history-chunk"]);
});
