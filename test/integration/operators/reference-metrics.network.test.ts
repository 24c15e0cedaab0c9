import { readFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { expect, test } from "vitest";
import { REFERENCE_METRICS, type ReferenceMetric } from "./reference-metrics.ts";

const root = fileURLToPath(new URL("../../..", import.meta.url));

test("metrics that the test network does not produce are covered by the listed tests", () => {
  const metrics: readonly ReferenceMetric[] = Object.values(REFERENCE_METRICS).flat();
  const missing = metrics.filter(({ name, op, shownBy }) => {
    if (shownBy === undefined) return false;
    const source = readFileSync(join(root, shownBy), "utf8");
    return !source.includes(op ?? name.replace(/^fog_[a-z]+/, ""));
  });
  expect(missing).toEqual([]);
});
