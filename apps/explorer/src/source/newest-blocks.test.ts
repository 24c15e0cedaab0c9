import type { BlockSummary } from "@mobilecoin-ts/explorer-api/types";
import { expect, test } from "vitest";
import { ChainWatch } from "./chain-watch.ts";
import type { ExplorerApi, LiveListener } from "./explorer-api.ts";
import { NewestBlocks } from "./newest-blocks.ts";

function block(index: number): BlockSummary {
  const counts = { outputCount: 1, keyImageCount: 1, mintCount: 0, mintConfigCount: 0, burnCount: 0 };
  return { index: `${index}`, id: "00", version: 3, time: null, ...counts };
}

/** A fake chain that emits new blocks on demand. */
function chain() {
  let listener: LiveListener | undefined;
  const newest = { blocks: [block(90), block(89)], next: "89" };
  const api: ExplorerApi = {
    address: "",
    get: async (path) =>
      (path.includes("before") ? { blocks: [block(1), block(0)], next: null } : newest) as never,
    bytes: async () => new Uint8Array(0),
    listen: (_after, heard) => {
      listener = heard;
      return () => {
        listener = undefined;
      };
    },
  };
  return {
    api,
    tell: (index: number) => listener?.onBlock(block(index)),
    isHeard: () => listener !== undefined,
  };
}

const first = { blocks: [block(3), block(2)], next: "2" };
const createList = (api: ExplorerApi) =>
  new NewestBlocks(api, new ChainWatch(api, { onGrow() {}, onReplace() {} }), first);
const shown = ({ rows }: NewestBlocks) => rows.value.map(({ index }) => Number(index));

test("prepends new blocks, and holds them back while the user is reading", () => {
  const { api, tell, isHeard } = chain();
  const newest = createList(api);
  const stop = newest.listen();
  tell(4);
  expect(shown(newest)).toEqual([4, 3, 2]);
  newest.isRead = true;
  tell(5);
  tell(6);
  tell(6);
  expect([shown(newest), newest.waitingCount.value, newest.newestIndex.value]).toEqual([[4, 3, 2], 2, "6"]);
  newest.isRead = false;
  expect(shown(newest)).toEqual([6, 5, 4, 3, 2]);
  stop();
  expect(isHeard()).toBe(false);
});

test("appends older blocks, and reloads the list after a gap", async () => {
  const { api, tell } = chain();
  const newest = createList(api);
  newest.listen();
  await newest.more();
  expect([shown(newest), newest.hasMore.value]).toEqual([[3, 2, 1, 0], false]);
  tell(90);
  await expect.poll(() => shown(newest)).toEqual([90, 89]);
  expect(newest.hasMore.value).toBe(true);
});

test("keeps the rows that the user is reading, however many blocks it has missed", () => {
  const newest = createList(chain().api);
  newest.isRead = true;
  newest.add([block(4), block(3)]);
  newest.add([block(90), block(89)]);
  expect([shown(newest), newest.waitingCount.value]).toEqual([[3, 2], 87]);
  newest.showWaiting();
  expect([shown(newest), newest.waitingCount.value]).toEqual([[90, 89], 0]);
});
