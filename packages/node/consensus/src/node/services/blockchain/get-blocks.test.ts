import { Code, ConnectError } from "@connectrpc/connect";
import { expect, test } from "vitest";
import { testBlockchainService } from "../../testing/test-blockchain-service.ts";

test.each([
  ["the requested number", 10n, 3n, 2, [3n, 4n]],
  ["only those that exist", 10n, 8n, 5, [8n, 9n]],
  ["none at the end of the chain", 10n, 10n, 5, []],
  ["none far beyond the end", 10n, 2n ** 64n - 1n, 2 ** 32 - 1, []],
])("returns headers: %s", async (_, blockCount, offset, limit, expected) => {
  const { blocks } = await testBlockchainService(blockCount).getBlocks({ offset, limit });
  expect(blocks.map(({ index }) => index)).toEqual(expected);
});

test("returns at most 2000 headers", async () => {
  const { blocks } = await testBlockchainService(5000n).getBlocks({ offset: 1n, limit: 4000 });
  expect([blocks.length, blocks.at(-1)?.index]).toEqual([2000, 2000n]);
});

test("rejects an unauthenticated caller", async () => {
  const client = testBlockchainService(1n, () => {
    throw new ConnectError("no", Code.Unauthenticated);
  });
  await expect(client.getBlocks({ limit: 1 })).rejects.toMatchObject({ code: Code.Unauthenticated });
});
