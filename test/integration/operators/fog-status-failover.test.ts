import { expect, test } from "vitest";
import { Findings } from "../../../packages/operations/src/doctor/findings.ts";
import { formatReport } from "../../../packages/operations/src/fog-host/health/health-report.ts";
import { checkFailover } from "../../../packages/operations/src/fog-host/status/check-failover.ts";
import { labelHost, THIS_HOST } from "../../../packages/operations/src/fog-host/status/check-host.ts";
import {
  checkImpairments,
  postponeRestore,
  qualifySync,
} from "../../../packages/operations/src/fog-host/status/check-impairments.ts";
import { parseSamples } from "../../../packages/operations/src/health/samples.ts";
import { listHostMetrics, listRotatingHostMetrics } from "../../testkit/monitoring/ingest-metrics.ts";

const host = (reason: string) => listHostMetrics({ "01": reason });
const rotating = listRotatingHostMetrics;
const IMPAIRED = formatReport({ impairment: "chain", serving: true });
const DEAD = undefined;

test.for<[title: string, own: string[], others: (string[] | undefined)[], ok: boolean, problems: string[]]>([
  ["a single host", host("active"), [], false, []],
  ["the active host of a pair", host("active"), [host("none")], true, []],
  ["the backup of a pair", host("none"), [host("active")], true, []],
  ["a pair with a long-gone third host", host("active"), [host("none"), DEAD], true, []],
  ["a dead backup", host("active"), [DEAD], false, ["host0"]],
  ["a dead active host", host("none"), [DEAD], false, ["ingress key 01", "host0"]],
  ["a backup that is behind", host("active"), [host("ledger")], false, []],
  ["an impaired backup", host("active"), [[...host("none"), IMPAIRED]], false, []],
  ["an impaired active host", host("none"), [[...host("active"), IMPAIRED]], false, []],
  ["a rotation", rotating("active", "none"), [rotating("none", "active")], true, []],
  ["a new key without a backup", rotating("active", "active"), [rotating("none", "noKey")], false, []],
  [
    "an old key that no host scans",
    rotating("none", "active"),
    [rotating("none", "none")],
    false,
    ["ingress key 01"],
  ],
])("failover with %s", ([, own, others, ok, problems]) => {
  const hosts = others.map((lines, i) => ({
    address: `host${i}`,
    isRunning: lines !== DEAD,
    metrics: lines?.join("\n"),
  }));
  const samples = [{ address: THIS_HOST, metrics: own.join("\n") }, ...hosts].flatMap(
    ({ address, metrics = "" }) => labelHost(parseSamples(metrics), address),
  );
  const keys = [...new Set(samples.flatMap(({ labels }) => labels.ingress_key ?? []))].map((key) => ({
    key,
    isActiveHere: false,
  }));
  const findings = new Findings();
  const result = { findings, state: { samples }, isServing: true, keyStatus: { keys, hosts, problems: [] } };

  const answer = checkFailover(findings, result, false);
  expect(answer.ok).toBe(ok);
  expect(answer.detail.includes("does not cover losing the database")).toBe(ok);
  expect(findings.all.map(({ about }) => about)).toEqual(problems);
});

test.for([
  { title: "ready", other: rotating("noKey", "none"), isExplained: true },
  { title: "without the new key", other: rotating("noKey", "noKey"), isExplained: false },
  { title: "impaired", other: [...rotating("noKey", "none"), IMPAIRED], isExplained: false },
])("a host that has joined during an upgrade, and is $title", ({ other, isExplained }) => {
  const metrics = other.join("\n");
  const samples = [
    ...labelHost(parseSamples(rotating("active", "active").join("\n")), THIS_HOST),
    ...labelHost(parseSamples(metrics), "other"),
  ];
  const keys = ["01", "02"].map((key) => ({ key, isActiveHere: true, isStranded: key === "01" }));
  const keyStatus = { keys, hosts: [{ address: "other", isRunning: true, metrics }], problems: [] };
  const findings = new Findings();

  const { ok, detail } = checkFailover(
    findings,
    { findings, state: { samples }, isServing: true, keyStatus },
    false,
  );
  expect(ok).toBe(false);
  expect(detail.includes("once that key is finished")).toBe(isExplained);
});

test.for([
  [THIS_HOST, true, false],
  [THIS_HOST, false, null],
  ["other", true, false],
  ["other", false, true],
] as const)(
  "if %s is impaired and in service is %s, a successful sync counts as %s",
  ([name, serving, ok]) => {
    const report = { impairment: "database", serving } as const;
    const hosts = [{ address: name, isRunning: false, metrics: formatReport(report) }];
    const reports =
      name === THIS_HOST ? { health: report } : { keyStatus: { keys: [], hosts, problems: [] } };
    const findings = new Findings();
    const impaired = checkImpairments(findings, { findings, state: {}, isServing: true, ...reports });

    expect(findings.all).toMatchObject([{ kind: "problem", about: name }]);
    expect(qualifySync({ ok: true, detail: "" }, true, impaired).ok).toBe(ok);
    const missingKey = {
      kind: "problem",
      about: "",
      what: "",
      advice: "run mobilecoin fog restore",
      code: "restoreKey",
    } as const;
    expect(postponeRestore(missingKey, impaired).advice).toContain(`repair ${name}`);
    expect(postponeRestore(missingKey, [])).toBe(missingKey);
    const other = { ...missingKey, code: undefined };
    expect(postponeRestore(other, impaired)).toBe(other);
  },
);
