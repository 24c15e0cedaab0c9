import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { AccountKey } from "@mobilecoin-ts/account";
import { sampleChain } from "@mobilecoin-ts/ledger/testing";
import { LedgerStore } from "@mobilecoin-ts/ledger-store";
import { prepareBlock } from "@mobilecoin-ts/ledger-store/internal";
import { memoryStore, openWallet } from "@mobilecoin-ts/sdk";
import { expect, onTestFinished, test } from "vitest";
import { OfflineLedger } from "./offline-ledger.ts";

test("a reader is behind until the downloaded blocks are indexed", async () => {
  const directory = mkdtempSync(join(tmpdir(), "offline-ledger-"));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  const chain = sampleChain({ blockCount: 6 });
  await using store = LedgerStore.open(directory, { create: true });
  store.appendBlock(chain[0]!);
  await store.appendPrepared(chain.slice(1).map(prepareBlock), () => {}, undefined, true);
  const network = new OfflineLedger(directory);
  try {
    await using wallet = await openWallet({ account: AccountKey.random(), network, store: memoryStore() });
    expect((await network.networkState()).blockCount).toBe(6n);
    expect((await wallet.sync()).freshness).toMatchObject({ ledger: 1n, behind: 5n, isLagging: true });
    await store.deferred.publish();
    await expect.poll(async () => (await wallet.sync()).freshness).toMatchObject({ ledger: 6n, behind: 0n });
  } finally {
    await network.close();
  }
});
