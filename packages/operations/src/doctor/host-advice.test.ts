import { expect, test } from "vitest";
import type { Advice } from "../health/advice.ts";
import { COMPONENT_ACTIONS } from "../health/components.ts";
import { CONDITIONS } from "../health/conditions.ts";
import { TAKEOVER_OBSTACLES } from "../health/ingest-backups.ts";
import { checkMetrics } from "./check-metrics.ts";
import { Findings } from "./findings.ts";
import { adviseHost, RESTORE_CODES } from "./host-advice.ts";

const { stores: _routersOnly, ...actions } = COMPONENT_ACTIONS;

const SEPARATE_TERMS = /--|DATABASE_URL|fog-ingest-client|ledger-sync|rotation/;

function record(advice: Advice): Findings {
  const findings = new Findings();
  findings.problem("host", "a fault", advice);
  return findings;
}

test.for<Advice>([
  ...Object.values(actions),
  ...Object.values(TAKEOVER_OBSTACLES).map(([, advice]) => advice),
  ...Object.entries(CONDITIONS).flatMap(([name, { advice }]) =>
    /Ing|Report|View|Fog|Sync|Watcher/.test(name) ? advice : [],
  ),
])("a host's advice names nothing that only separate servers have: %j", (original) => {
  const { advice, code } = adviseHost(record(original).all[0]!);
  expect(advice).not.toMatch(SEPARATE_TERMS);
  expect(RESTORE_CODES.some((known) => known === code)).toBe(advice.includes("fog restore"));
});

test.for([
  "fog_recovery_db_reachable 0",
  "fog_recovery_db_replication_unsafe 1",
  'fog_view_gauge{op="loading_has_stopped"} 1',
  'fog_ledger_gauge{op="output_loading_has_stopped"} 1',
  'fog_ingest_key_held{ingress_key="01"} 0',
  'ledger_sync_stalled{cause="noQuorum"} 1',
  'ledger_sync_stalled{cause="archivesUnreadable"} 1',
])("a host gets its own advice for %s", (metric) => {
  const findings = new Findings();
  checkMetrics({ findings, about: "host", timeoutMs: 0 }, metric);
  expect(findings.all.map(adviseHost)).toMatchObject([{ advice: expect.not.stringMatching(SEPARATE_TERMS) }]);
});

test("only the code selects a remedy, and the report omits it", () => {
  const text = "check /srv/ledger-sync";
  expect(record(text).all.map(adviseHost)).toMatchObject([{ advice: text }]);

  const coded = record({ code: "renewReportChain", text });
  expect(coded.all.map(adviseHost)).toMatchObject([{ advice: expect.stringContaining("fog renew") }]);
  expect(coded.toReport().findings).toEqual([
    { kind: "problem", about: "host", what: "a fault", advice: text },
  ]);
});
