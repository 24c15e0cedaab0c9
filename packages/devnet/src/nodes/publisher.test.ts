import { existsSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { AccountKey } from "@mobilecoin-ts/account";
import { Hc128Rng } from "@mobilecoin-ts/crypto";
import { archiveBlockPath, sampleBlocks } from "@mobilecoin-ts/ledger";
import { LedgerStore } from "@mobilecoin-ts/ledger-store";
import { blockVersion } from "@mobilecoin-ts/transaction";
import { expect, onTestFinished, test, vi } from "vitest";
import { Publisher } from "./publisher.ts";

test("blocks are published without a timer, including those that arrive during an export", async () => {
  const directory = mkdtempSync(join(tmpdir(), "publisher-"));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  const archive = join(directory, "archive");
  await using store = LedgerStore.open(join(directory, "ledger"), { create: true });
  const random = new Hc128Rng(new Uint8Array(32));
  const blocks = sampleBlocks({
    blockVersion: blockVersion(0),
    blockCount: 3,
    recipients: [AccountKey.random((length) => random.bytes(length)).defaultSubaddress],
    tokenCount: 1,
    outputsPerRecipient: 1,
    amount: 1000n,
    random,
  });
  const onError = vi.fn();
  await using publisher = new Publisher(store, archive, onError);
  vi.useFakeTimers({ toFake: ["setTimeout"] });
  onTestFinished(() => void vi.useRealTimers());

  for (const block of blocks) {
    store.appendBlock(block);
    publisher.publish();
  }
  while (!existsSync(join(archive, archiveBlockPath(2n)))) await new Promise(setImmediate);
  expect(onError).not.toHaveBeenCalled();
});
