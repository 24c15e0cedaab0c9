import { once } from "node:events";
import { mkdtempSync, rmSync } from "node:fs";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { numberedBlock } from "@mobilecoin-ts/ledger/testing";
import { LedgerStore } from "@mobilecoin-ts/ledger-store";
import { prepareBlock } from "@mobilecoin-ts/ledger-store/internal";
import { MetricsRegistry } from "@mobilecoin-ts/service";
import { expect, onTestFinished, test } from "vitest";
import { Explorer } from "../explorer.ts";

test("reports an unfinished sync as behind, even if no node responds", async () => {
  const directory = mkdtempSync(join(tmpdir(), "deferred-"));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  await using store = LedgerStore.open(join(directory, "ledger"), { create: true });
  store.appendBlock(numberedBlock(undefined));
  await store.appendPrepared([prepareBlock(numberedBlock(store.latestBlock()))], () => {}, undefined, true);
  const metrics = new MetricsRegistry();
  await using explorer = await Explorer.open({
    ledger: () => store,
    metrics,
    folder: join(directory, "index"),
  });
  await using server = createServer(explorer.handle);
  await once(server.listen(0, "127.0.0.1"), "listening");
  const { port } = server.address() as AddressInfo;
  const readStatus = async () => (await fetch(`http://127.0.0.1:${port}/api/v1/status`)).json();
  expect(await readStatus()).toMatchObject({ freshness: { state: "behind" } });
  await expect
    .poll(async () => (await metrics.text()).match(/^chain_.*/gm), { timeout: 10_000 })
    .toEqual([
      'chain_served_blocks{role="explorer"} 1',
      'chain_source_blocks{role="explorer"} 2',
      'chain_waiting{role="explorer",component="ledger"} 1',
    ]);
  await store.deferred.publish();
  await expect.poll(readStatus, { timeout: 10_000 }).toMatchObject({ freshness: { state: "current" } });
});
