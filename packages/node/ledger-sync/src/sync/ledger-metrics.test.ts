import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { numberedBlock } from "@mobilecoin-ts/ledger/testing";
import { LedgerStore } from "@mobilecoin-ts/ledger-store";
import { prepareBlock } from "@mobilecoin-ts/ledger-store/internal";
import { MetricsRegistry } from "@mobilecoin-ts/service";
import { expect, onTestFinished, test } from "vitest";
import { observeLedger } from "./ledger-metrics.ts";

test("counts deferred blocks until they are visible", async () => {
  const directory = mkdtempSync(join(tmpdir(), "deferred-"));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  await using store = LedgerStore.open(join(directory, "ledger"), { create: true });
  store.appendBlock(numberedBlock(undefined));
  await store.appendPrepared([prepareBlock(numberedBlock(store.latestBlock()))], () => {}, undefined, true);
  const metrics = new MetricsRegistry();
  observeLedger(metrics, store);
  expect(await metrics.text()).toMatch(/op="num_deferred_blocks".* 1$/m);
  await store.deferred.publish();
  expect(await metrics.text()).toMatch(/op="num_deferred_blocks".* 0$/m);
});
