import { Code, ConnectError } from "@connectrpc/connect";
import { expect, test } from "vitest";
import { testBlockchainService } from "../../testing/test-blockchain-service.ts";

test("returns the last block index, all minimum fees, the legacy MOB fee field and the block version", async () => {
  expect(await testBlockchainService(10n).getLastBlockInfo({})).toMatchObject({
    index: 9n,
    mobMinimumFee: 400n,
    minimumFees: { 0: 400n, 1: 1024n },
    networkBlockVersion: 4,
  });
});

test("rejects an unauthenticated caller", async () => {
  const client = testBlockchainService(1n, () => {
    throw new ConnectError("no", Code.Unauthenticated);
  });
  await expect(client.getLastBlockInfo({})).rejects.toMatchObject({ code: Code.Unauthenticated });
});
