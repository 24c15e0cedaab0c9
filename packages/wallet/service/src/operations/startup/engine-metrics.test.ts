import { MetricsRegistry, silentLogger } from "@mobilecoin-ts/service";
import { expect, test } from "vitest";
import { ledgerOfStrangers, testEngine } from "../../testing/test-engine.ts";
import { observeEngine } from "./engine-metrics.ts";

test("the source height includes deferred blocks", async () => {
  const ledger = ledgerOfStrangers(1);
  const state = await ledger.networkState();
  let deferred: { storedBlockCount?: bigint } = { storedBlockCount: 500n };
  const network = Object.assign(ledger, { heights: async () => ({ ...state, ...deferred }) });
  await using engine = await testEngine({ network });
  const metrics = new MetricsRegistry();
  observeEngine(engine, metrics, silentLogger);
  const readSource = async () => /^chain_source_blocks\S* (\d+)$/m.exec(await metrics.text())?.[1];
  await expect.poll(readSource).toBe("500");
  deferred = {};
  await expect.poll(readSource).toBe(`${state.blockCount}`);
});
