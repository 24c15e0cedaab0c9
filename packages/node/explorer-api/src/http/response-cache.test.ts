import { expect, test, vi } from "vitest";
import type { ExplorerContext } from "../explorer-context.ts";
import { ResponseCache } from "./response-cache.ts";
import type { Answer } from "./routes.ts";

test("a response requested concurrently is built once per block", async () => {
  let count = 1n;
  const context: Pick<ExplorerContext, "blockCount" | "sources"> = { blockCount: () => count, sources: [] };
  const answers = new ResponseCache(8, context);
  const make = vi.fn(async (): Promise<Answer> => ({ body: { count: `${count}` }, isFinal: false }));
  const ask = () => answers.get("/status", true, make);
  const [first, second] = await Promise.all([ask(), ask()]);
  expect(second).toBe(first);
  expect(make).toHaveBeenCalledTimes(1);
  count = 2n;
  expect((await ask()).tag).not.toBe(first.tag);
});

test("a failed response is rebuilt on the next request", async () => {
  const answers = new ResponseCache(8, { blockCount: () => 1n, sources: [] });
  await expect(answers.get("/status", true, () => Promise.reject(new Error("failed")))).rejects.toThrow(
    "failed",
  );
  const answer = await answers.get("/status", true, async () => ({ body: {}, isFinal: false }));
  expect(answer.isFinal).toBe(false);
});
