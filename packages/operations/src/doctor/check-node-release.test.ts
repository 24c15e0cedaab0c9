import { expect, test } from "vitest";
import { checkMetrics } from "./check-metrics.ts";
import { checkNodeRelease } from "./check-node-release.ts";
import { Findings } from "./findings.ts";

test.for([
  ["26.0.0", 1],
  ["v26.9.0", 1],
  ["26.13.0", 1],
  ["26.13.1", 0],
  ["v26.13.10", 0],
  ["26.100.0", 0],
  ["v27.0.0-nightly2027", 0],
  ["unknown", 0],
] as const)("Node.js %s causes %i warnings, and never a problem", ([version, count]) => {
  const findings = new Findings();
  checkNodeRelease(findings, "server", version);
  expect(findings.all).toHaveLength(count);
  expect(findings.isHealthy).toBe(true);
});

test("a running server's release is read from its metrics, once for all of its parts", () => {
  const findings = new Findings();
  const lines = ["view", "ledger"].map((part) => `nodejs_version_info{version="v26.2.0",part="${part}"} 1`);
  checkMetrics({ findings, about: "host", timeoutMs: 0 }, lines.join("\n"));
  expect(findings.all).toMatchObject([
    {
      about: "host",
      what: expect.stringContaining("Node.js 26.2.0"),
      advice: expect.stringContaining("at least 26.13.1"),
    },
  ]);
});
