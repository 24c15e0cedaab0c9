import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { exportArchive, LedgerStore } from "@mobilecoin-ts/ledger-store";
import { archiveSource, Watcher, WatcherDb } from "@mobilecoin-ts/ledger-sync";
import { afterAll, beforeAll, expect, test, vi } from "vitest";
import type * as Api from "../api-types.ts";
import { Explorer } from "../explorer.ts";
import { NODE, SampleNode, SIGNER } from "../testing/sample-chain.ts";
import { type Served, serve } from "../testing/serve.ts";
import { watcherEvidence } from "./evidence-source.ts";

const directory = mkdtempSync(join(tmpdir(), "explorer-watched-"));
const archive = `${pathToFileURL(join(directory, "node0/archive")).href}/`;
let copy: LedgerStore;
let db: WatcherDb;
let explorer: Explorer;
let served: Served;

/** The explorer gets a watcher's database and a ledger copy without signatures, like one synced from a network. */
beforeAll(async () => {
  await using node = LedgerStore.open(join(directory, "node0/ledger"), { create: true });
  const sample = await SampleNode.begin(node);
  sample.pay();
  sample.pay();
  await exportArchive(node, join(directory, "node0/archive"));
  copy = LedgerStore.open(join(directory, "copy"), { create: true });
  for (let i = 0n; i < 3n; i++) copy.appendBlock({ ...node.blockData(i), signature: undefined });
  db = new WatcherDb(join(directory, "watcher"), [archive]);
  const judgeEvidence = () => new Uint8Array(32);
  await new Watcher({ db, sources: [archiveSource(archive)], judgeEvidence }).syncOnce();
  explorer = await Explorer.open({
    ledger: () => copy,
    folder: join(directory, "index"),
    sources: watcherEvidence(db),
    nodes: async () => [{ responderId: NODE, blockSigningKey: SIGNER }],
  });
  served = await serve(explorer.handle);
});

afterAll(async () => {
  await served.close();
  await Promise.all([explorer.close(), copy.close(), db.close()]);
  rmSync(directory, { recursive: true });
});

test("signatures, times and violations come from the watcher, per archive", async () => {
  const block = await served.ask<Api.Block>("/blocks/2");
  expect(block).toMatchObject({
    time: "1700000002",
    isComplete: true,
    signatures: [{ source: "node0/archive", isValid: true, node: NODE }],
    violations: [{ source: "node0/archive", kind: "SignerNotInEvidence" }],
  });
});

test("reports each signer's enclave from the watcher's stored evidence", async () => {
  await vi.waitFor(
    async () => {
      const { signers } = await served.ask<Api.Network>("/network");
      expect(signers).toMatchObject([
        {
          firstBlock: "1",
          lastBlock: "2",
          blockCount: "2",
          mrEnclave: expect.stringMatching(/^[0-9a-f]{64}$/),
        },
      ]);
    },
    { timeout: 60_000 },
  );
});
