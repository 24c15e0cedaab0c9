import { readFileSync } from "node:fs";
import { MetricsRegistry } from "@mobilecoin-ts/service";
import { reportChainStatus } from "@mobilecoin-ts/service/internal";
import { expect, test } from "vitest";
import { ALERTS } from "../../deploy/monitoring/alerts.ts";
import { READINESS_REASONS } from "../../deploy/monitoring/readiness-reasons.ts";
import { readProductSources } from "../checks/name-uses.ts";
import { listMetrics, readMetrics } from "./metric-declarations.ts";
import { buildMetricsPage, METRICS_PAGE } from "./metrics-page.ts";

const metrics = listMetrics();
const names = new Set(metrics.map(({ name }) => name));

const findFiles = (pattern: RegExp) =>
  readProductSources()
    .filter(([, source]) => pattern.test(source))
    .map(([path]) => path);

test("the page is up to date", () => {
  const committed = readFileSync(METRICS_PAGE, "utf8");
  expect(committed, "the page is out of date; run: npm run generate").toBe(buildMetricsPage());
});

test("no module exports a metric in a way that the generator does not read", () => {
  expect(findFiles(/["']prom-client["']/)).toEqual(["packages/node/service/src/metrics.ts"]);
  const paths = new Set(metrics.map(({ path }) => path));
  expect(findFiles(/# TYPE /).filter((path) => !paths.has(path))).toEqual([]);
});

test("each metric is declared once", () => {
  expect(names.size).toBe(metrics.length);
});

test("a running process exports only listed metrics and those of prom-client", async () => {
  const registry = new MetricsRegistry({ processMetrics: true });
  using _status = reportChainStatus(registry, "validator", () => undefined);
  const exported = (await registry.text()).match(/(?<=^# TYPE )(?!process_|nodejs_)\w+/gm) ?? [];
  expect(exported).toContain("chain_served_blocks");
  expect(exported.filter((name) => !names.has(name))).toEqual([]);
});

test("every metric in an alert's example is listed", () => {
  const used = ALERTS.flatMap(({ alerts }) => alerts)
    .flatMap(({ example }) => Object.keys(example))
    .map((series) => series.replace(/(?:_bucket)?\{.*/, "").replace(/^\w+_grpc_/, "PREFIX_"));
  expect(used.filter((name) => name !== "up" && !names.has(name))).toEqual([]);
});

test("every listed readiness reason appears in a server's source code", () => {
  const isUnused = (reason: string) =>
    !findFiles(new RegExp(`"${reason}"`)).some((path) => /^packages\/(?:fog|node)\//.test(path));
  expect(Object.keys(READINESS_REASONS).filter(isUnused)).toEqual([]);
});

test("a declaration may use constants, and setting a gauge is not one", () => {
  const source = `const NAME = "jobs"; const labels = ["state"] as const;
    registry?.counter({ name: \`\${NAME}_total\`, help: "Jobs", labels });
    group.gauge("height", 1);`;
  expect(readMetrics("a.ts", source)).toEqual([
    { name: "jobs_total", type: "counter", labels: ["state"], help: "Jobs", path: "a.ts" },
  ]);
});

test.each([
  "registry.gauge(options)",
  'registry.gauge({ name, help: "Jobs" })',
  'registry.counter({ name: "jobs", help: describe() })',
  'registry.histogram({ name: "jobs", help: "Jobs", ...rest })',
  'registry.gauge({ name: "jobs", help: "Jobs", labels: listLabels() })',
  'new OpMetrics(registry, group, "Jobs", "Jobs")',
  "`# TYPE jobs gauge`",
])("a declaration that cannot be read is rejected: %s", (source) => {
  expect(() => readMetrics("a.ts", source)).toThrow("a.ts: cannot read a metric's declaration");
});
