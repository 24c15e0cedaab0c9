import { expect, test } from "vitest";
import { MetricsRegistry } from "../metrics.ts";
import { type ChainStatus, reportChainStatus } from "./chain-status.ts";

test("publishes each role's current facts, and drops those that no longer hold", async () => {
  const metrics = new MetricsRegistry();
  const scrape = async () => (await metrics.text()).match(/^chain_.*/gm);
  let status: ChainStatus = {
    servedBlocks: 8n,
    sourceBlocks: 900n,
    waitingFor: "ledger",
    notReadyReason: "firstSync",
  };
  const view = reportChainStatus(metrics, "fog-view", () => status);
  reportChainStatus(metrics, "watcher", () => ({ servedBlocks: 3n }));
  expect(await scrape()).toEqual([
    'chain_served_blocks{role="fog-view"} 8',
    'chain_served_blocks{role="watcher"} 3',
    'chain_source_blocks{role="fog-view"} 900',
    'chain_waiting{role="fog-view",component="ledger"} 1',
    'chain_not_ready{role="fog-view",reason="firstSync"} 1',
  ]);
  status = { servedBlocks: 900n, rangeEnd: 900n };
  expect(await scrape()).toEqual([
    'chain_served_blocks{role="fog-view"} 900',
    'chain_served_blocks{role="watcher"} 3',
    'chain_range_end_blocks{role="fog-view"} 900',
  ]);
  view[Symbol.dispose]();
  expect(await scrape()).toEqual(['chain_served_blocks{role="watcher"} 3']);
});

test("omits a role whose status cannot be read, instead of failing the scrape", async () => {
  const metrics = new MetricsRegistry();
  reportChainStatus(metrics, "distribution", () => {
    throw new Error("the ledger is closed");
  });
  reportChainStatus(metrics, "watcher", () => ({ servedBlocks: 3n }));
  expect((await metrics.text()).match(/^chain_.*/gm)).toEqual(['chain_served_blocks{role="watcher"} 3']);
});
