import { mkdirSync, writeFileSync } from "node:fs";
import { mkdtempDisposable } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { PassThrough } from "node:stream";
import { AccountKey } from "@mobilecoin-ts/account";
import { VoteFiles } from "@mobilecoin-ts/consensus/internal";
import { bytesToHex } from "@mobilecoin-ts/crypto";
import { sampleLedger } from "@mobilecoin-ts/ledger";
import { LedgerStore } from "@mobilecoin-ts/ledger-store";
import { expect, test } from "vitest";
import { waiveLostVotes } from "./waive-lost-votes.ts";

async function createLedger(path: string): Promise<Uint8Array> {
  await using store = LedgerStore.open(path, { create: true });
  const recipients = [AccountKey.fromRootEntropy(new Uint8Array(32)).defaultSubaddress];
  for (const block of sampleLedger({ recipients, outputsPerRecipient: 16, blockCount: 1 }))
    store.appendBlock(block);
  return store.latestBlock().id;
}

test("fails with the node's objection, although the node applied an earlier waiver, and names silent peers", async () => {
  await using directory = await mkdtempDisposable(join(tmpdir(), "waive-lost-votes-"));
  const originId = await createLedger(directory.path);
  const sealedBlockSigningKey = join(directory.path, "key");
  const files = new VoteFiles(sealedBlockSigningKey, originId);
  files.mark();
  mkdirSync(files.directory);
  writeFileSync(join(files.directory, "votes.sqlite"), "");
  files.writeWaiverResult({ objection: undefined });

  const out = new PassThrough();
  const options = { blockId: bytesToHex(originId), ledgerPath: directory.path, sealedBlockSigningKey };
  const waiving = waiveLostVotes(options, { out, err: out });
  await expect.poll(() => files.takeWaiver()).toMatchObject({ blockId: options.blockId });
  files.writeWaiverResult({ objection: "peer b has a longer ledger" });
  await expect(waiving).rejects.toThrow("the node discarded the waiver: peer b has a longer ledger");
  expect(out.read()).toBeNull();

  const repeated = waiveLostVotes(options, { out, err: out });
  await expect.poll(() => files.takeWaiver()).toBeDefined();
  files.writeWaiverResult({ objection: undefined, silentPeers: ["b:1", "c:1"] });
  await repeated;
  expect(String(out.read())).toContain("warning: no response from b:1, c:1;");
});
