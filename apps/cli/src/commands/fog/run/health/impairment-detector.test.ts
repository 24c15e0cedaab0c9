import { CHAIN_METRICS } from "@mobilecoin-ts/service/internal";
import { expect, test } from "vitest";
import { parseSamples } from "../../../../health/samples.ts";
import { ImpairmentDetector } from "./impairment-detector.ts";

const heights = (own: number, network: number) =>
  `${CHAIN_METRICS.sourceBlocks.name}{role="ledger-sync"} ${own}\n${CHAIN_METRICS.networkBlocks.name}{role="ledger-sync"} ${network}\n`;

test.for<[string, (step: number) => string, string]>([
  ["an idle chain", () => heights(5, 5), "none"],
  ["a new block after a long pause", (step) => heights(5, step === 5 ? 6 : 5), "none"],
  ["a lagging ledger that advances", (step) => heights(step, 50 + step), "none"],
  ["a hanging download", () => heights(5, 6), "chain"],
  ["a dead sync", () => "", "chain"],
  ["silent nodes", () => `${heights(5, 5)}ledger_sync_stalled{cause="noQuorum"} 1`, "chain"],
  ["another network", () => 'ledger_sync_stalled{cause="ledgerMismatch"} 1', "wrongChain"],
  ["another chain's database", () => 'fog_ingest_can_take_over{reason="wrongChain"} 0', "wrongChain"],
  ["a lost database", () => "fog_recovery_db_reachable 0", "database"],
])("the impairment with %s", ([, readMetrics, expected]) => {
  const detector = new ImpairmentDetector();
  const results = [0, 1, 2, 3, 4, 5].map((step) =>
    detector.observe(parseSamples(readMetrics(step)), step * 10_000),
  );
  expect(results.at(-1)).toBe(expected);
});

test.for([
  [5, "none"],
  [6, "chain"],
] as const)("the impairment if the nodes stay at 5 blocks and the database has %i", ([scanned, expected]) => {
  const detector = new ImpairmentDetector();
  const results = [0, 20_000].map((now) => detector.observe(parseSamples(heights(5, 5)), now, scanned));
  expect(results).toEqual(["none", expected]);
});
