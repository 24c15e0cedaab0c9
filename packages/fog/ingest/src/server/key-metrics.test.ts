import { MetricsRegistry } from "@mobilecoin-ts/service";
import { expect, test } from "vitest";
import { exportKeyMetrics } from "./key-metrics.ts";

test("a server reports its own key until the database lists the published ones", async () => {
  const registry = new MetricsRegistry();
  const state: { outstandingKeys: ReadonlySet<string> | undefined } = { outstandingKeys: undefined };
  using _ = exportKeyMetrics(registry, "a", state, { keys: { ingressPublicKey: Uint8Array.of(1) } });
  const readSeries = async () => (await registry.text()).match(/^fog_ingest_key_held.*$/gm);
  expect(await readSeries()).toEqual(['fog_ingest_key_held{ingress_key="01",server="a"} 1']);
  state.outstandingKeys = new Set(["02"]);
  expect(await readSeries()).toEqual(['fog_ingest_key_held{ingress_key="02",server="a"} 0']);
});
