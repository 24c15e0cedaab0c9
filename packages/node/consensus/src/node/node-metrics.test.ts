import { MetricsRegistry } from "@mobilecoin-ts/service";
import { expect, test } from "vitest";
import { NodeMetrics } from "./node-metrics.ts";

test("counts rejected transactions by reason, under the reference's metric name", async () => {
  const registry = new MetricsRegistry();
  const metrics = new NodeMetrics(registry);
  metrics.countRejection("TxFeeError");
  metrics.countRejection("TxFeeError");
  expect(await registry.text()).toContain('consensus_service_tx_validation_errors{err="TxFeeError"} 2');
});
