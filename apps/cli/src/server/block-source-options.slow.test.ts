import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { LedgerStore } from "@mobilecoin-ts/ledger-store";
import { WatcherDb } from "@mobilecoin-ts/ledger-sync";
import { MetricsRegistry, silentLogger } from "@mobilecoin-ts/service";
import { TimestampResultCode } from "@mobilecoin-ts/wire/gen/watcher_pb";
import { expect, onTestFinished, test } from "vitest";
import { openBlockSource } from "./block-source-options.ts";

function createSource() {
  const directory = mkdtempSync(join(tmpdir(), "block-source-"));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  const options = { ledgerDb: join(directory, "ledger"), watcherDb: join(directory, "watcher") };
  const stopping = new AbortController();
  const parts = { metrics: new MetricsRegistry(), logger: silentLogger, stop: stopping.signal };
  return {
    options,
    stopping,
    open: () => openBlockSource(options, parts),
    create: {
      ledger: () => LedgerStore.open(options.ledgerDb, { create: true }).close(),
      watcher: () => new WatcherDb(options.watcherDb, ["https://archive.example/"]).close(),
    },
  };
}

test.each([
  ["watcher", "ledger"],
  ["ledger", "watcher"],
] as const)("waits for a %s database that does not exist yet", async (missing, existing) => {
  const { open, create } = createSource();
  await create[existing]();
  const [provider] = await Promise.all([open(), create[missing]()]);
  onTestFinished(() => provider.close());
  expect(await provider.timestamp(1n)).toMatchObject({ code: TimestampResultCode.WatcherBehind });
});

test("stops waiting when the server is stopped", async () => {
  const { open, stopping } = createSource();
  const opening = open();
  stopping.abort(new Error("stopped"));
  await expect(opening).rejects.toThrow("stopped");
});

test("does not wait if the directory contains another database", async () => {
  const { options, open } = createSource();
  await LedgerStore.open(options.watcherDb, { create: true }).close();
  await expect(open()).rejects.toMatchObject({ code: "ForeignDatabase" });
});
