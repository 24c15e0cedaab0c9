import { responses } from "@mobilecoin-ts/explorer-api/schemas";
import type { BlockSummary } from "@mobilecoin-ts/explorer-api/types";
import { expect, test } from "vitest";
import { startLocalWorker } from "../testing/local-worker.ts";
import { Verifier } from "../verify/verifier.ts";
import { openExplorer } from "./explorer.ts";
import { ApiFailure, type ExplorerApi, type LiveListener } from "./explorer-api.ts";
import { NewestBlocks } from "./newest-blocks.ts";

/** A server whose chain is a string with one letter per block. As in a ledger, an ID depends on all earlier blocks. */
class Server implements ExplorerApi {
  readonly address = "";
  chain = "abcd";
  isDown = false;
  listener: LiveListener | undefined;
  requestCount = 0;

  blocks(): BlockSummary[] {
    const counts = { outputCount: 1, keyImageCount: 1, mintCount: 0, mintConfigCount: 0, burnCount: 0 };
    return [...this.chain]
      .map((_, i) => ({ index: `${i}`, id: this.chain.slice(0, i + 1), version: 3, time: null, ...counts }))
      .reverse();
  }

  async get(path: string): Promise<never> {
    this.requestCount += 1;
    if (this.isDown) throw new ApiFailure("Unreachable", "down");
    const { pathname, searchParams } = new URL(path, "http://explorer.test");
    const older = this.blocks().filter(
      ({ index }) => Number(index) < Number(searchParams.get("before") ?? 99),
    );
    if (pathname === "/blocks") return { blocks: older.slice(0, Number(searchParams.get("limit"))) } as never;
    if (pathname === "/search")
      return { results: older.filter(({ index }) => index === searchParams.get("q")) } as never;
    const block = older.find(({ index }) => pathname === `/blocks/${index}`);
    if (block === undefined) throw new ApiFailure("NotFound", path);
    return block as never;
  }

  async bytes(): Promise<Uint8Array> {
    return new Uint8Array(0);
  }

  listen(_after: string, listener: LiveListener): () => void {
    this.listener = listener;
    return () => {};
  }
}

async function open() {
  const server = new Server();
  const explorer = openExplorer(server, new Verifier(startLocalWorker));
  await explorer.value.chain.check();
  return { server, explorer, ...explorer.value };
}

test.each(["", "ab", "abcX", "aXcd", "abcXe", "abcXefghijklm", "Xbcd"])(
  "discards every cached response if the chain abcd becomes %j",
  async (replacement) => {
    const { server, explorer, answers, chain } = await open();
    const block = answers.at("/blocks/3", responses.block);
    answers.watch("/blocks/3")();
    await expect.poll(() => block.value.state).toBe("here");

    server.chain = replacement;
    expect(await chain.check()).toBe(true);
    expect(chain.wasReplaced.value).toBe(true);
    expect(explorer.value.answers.at("/blocks/3", responses.block).value.state).toBe("waiting");
  },
);

test.each(["abcd", "abcde", "abcdefghijklm"])(
  "keeps its cache if the chain abcd becomes %j",
  async (longer) => {
    const { server, explorer, answers, chain } = await open();
    server.isDown = true;
    expect(await chain.check()).toBe(false);
    Object.assign(server, { isDown: false, chain: longer });
    expect(await chain.check()).toBe(false);
    expect(explorer.value.answers).toBe(answers);
  },
);

test("notices a revert to the last checked block, if a page has shown a later one", async () => {
  const { server, answers, chain } = await open();
  server.chain = "abcde";
  const block = answers.at("/blocks/4", responses.block);
  answers.watch("/blocks/4");
  await expect.poll(() => block.value.state).toBe("here");
  await new Promise((resolve) => setTimeout(resolve));
  server.chain = "abcd";
  expect(await chain.check()).toBe(true);
});

test("requests a missing block and an empty search again once the chain grows", async () => {
  const { server, answers, chain } = await open();
  const block = answers.at("/blocks/4", responses.block);
  const search = answers.at("/search?q=4", responses.search, ({ results }) => results.length === 0);
  for (const path of ["/blocks/4", "/search?q=4"]) answers.watch(path);
  await expect.poll(() => [block.value.state, search.value.state]).toEqual(["failed", "here"]);

  server.chain = "abcde";
  await chain.check();
  await expect.poll(() => block.value.state).toBe("here");
  await expect.poll(() => search.value).toMatchObject({ value: { results: [{ index: "4" }] } });
});

test("concurrent checks share one request", async () => {
  const { server, chain } = await open();
  await Promise.all([chain.check(), chain.check(), chain.check()]);
  expect(server.requestCount).toBe(2);
});

test.each([
  ["abcdef", true],
  ["abcd", false],
  ["abcdX", false],
  ["abcdXfghijklm", false],
])("a list of abcde that reconnects to %j is live: %s", async (next, isLive) => {
  const { server, chain } = await open();
  server.chain = "abcde";
  const newest = new NewestBlocks(server, chain, { blocks: server.blocks(), next: null });
  newest.listen();
  server.listener?.onChange(false);

  Object.assign(server, { isDown: true, chain: next });
  server.listener?.onChange(true);
  await chain.check();
  expect(newest.isLive.value).toBe(false);

  server.isDown = false;
  await chain.check();
  expect([newest.isLive.value, chain.wasReplaced.value]).toEqual([isLive, !isLive]);
});

test("a list is not live if its connection drops during the check", async () => {
  const { server, chain } = await open();
  const newest = new NewestBlocks(server, chain, { blocks: server.blocks(), next: null });
  newest.listen();
  server.listener?.onChange(true);
  server.listener?.onChange(false);
  await chain.check();
  expect(newest.isLive.value).toBe(false);
});
