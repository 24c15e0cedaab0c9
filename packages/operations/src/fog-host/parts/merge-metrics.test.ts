import { MetricsRegistry } from "@mobilecoin-ts/service";
import { expect, test } from "vitest";
import { mergeMetrics } from "./merge-metrics.ts";

test("each metric has one group, with the series of all parts", async () => {
  const texts = ["view", "ledger"].map((part) => {
    const metrics = new MetricsRegistry({ labels: { part } });
    for (const name of ["shared", part]) metrics.gauge({ name, help: "Help" }).set(1);
    return metrics.text();
  });
  const lines = mergeMetrics([...(await Promise.all(texts)), ""]).split("\n");
  expect(lines.filter((line) => !line.startsWith("# HELP"))).toEqual([
    "# TYPE shared gauge",
    'shared{part="view"} 1',
    'shared{part="ledger"} 1',
    "# TYPE view gauge",
    'view{part="view"} 1',
    "# TYPE ledger gauge",
    'ledger{part="ledger"} 1',
    "",
  ]);
});
