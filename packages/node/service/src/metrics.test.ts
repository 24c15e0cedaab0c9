import { VERSION } from "@mobilecoin-ts/runtime/version";
import { expect, test } from "vitest";
import { MetricsRegistry } from "./metrics.ts";

test("a server process exports its version", async () => {
  const text = await new MetricsRegistry({ processMetrics: true }).text();
  expect(text.split("\n")).toContain(`mobilecoin_build_info{version="${VERSION}"} 1`);
});
