import { mkdtempDisposableSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { LedgerStore } from "@mobilecoin-ts/ledger-store";
import { expect, test } from "vitest";
import { FEE_VIEW_KEY, SampleNode, TOKEN } from "../testing/sample-chain.ts";
import { ScanThreads } from "./scan-threads.ts";

test("returns each batch's own burns and fees, and nothing once the threads have exited", async () => {
  using directory = mkdtempDisposableSync(join(tmpdir(), "scan-threads-"));
  await using ledger = LedgerStore.open(directory.path, { create: true });
  const node = await SampleNode.begin(ledger);
  const indices = [1n, 2n, 3n, 4n, 5n];
  for (const value of indices) node.burn({ value, tokenId: TOKEN }, "redeemed");

  await using threads = new ScanThreads(FEE_VIEW_KEY);
  const scan = (index: bigint) => threads.scan(ledger.blockContents(index).outputs);
  const results = await Promise.all(indices.map(scan));
  expect(results.map((found) => found && [...found.burnt.values(), ...found.fees.values()])).toEqual(
    indices.map((value) => [
      { value, tokenId: TOKEN },
      { value: 7n, tokenId: 0n },
    ]),
  );
  await threads[Symbol.asyncDispose]();
  expect(await scan(1n)).toBeUndefined();
});
