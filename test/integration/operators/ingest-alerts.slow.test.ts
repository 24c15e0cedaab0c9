/** Follows ingest clusters through failures, and checks which of the shipped alerts fire at any time. */
import { fileURLToPath } from "node:url";
import { describe, expect, test } from "vitest";
import {
  listHostMetrics,
  listIngestMetrics,
  listRotatingHostMetrics,
} from "../../testkit/monitoring/ingest-metrics.ts";
import { hasPromtool } from "../../testkit/monitoring/observer.ts";
import { findRuleTestFailures } from "../../testkit/monitoring/rule-tests.ts";

const RULES = fileURLToPath(new URL("../../../deploy/monitoring/alerts.yaml", import.meta.url));
const WATCHED = "ServerIsDown|ServerIsMissing|NoIngestBackup|NoIngestServerIsActive|IngressKeyIsMissing";
const FAILURE_MINUTE = 16;
const LAST_MINUTE = 30;

/** A target's metrics, or the way in which it has failed. */
type State = readonly string[] | "down" | "gone";
/** A target's state at each minute, and its labels if they are not the default ones. */
type Target = readonly [stateAt: (minute: number) => State, labels?: string];

const stay = (state: State): Target => [() => state];
const change = (before: State, after: State, labels = ""): Target => [
  (minute) => (minute < FAILURE_MINUTE ? before : after),
  labels,
];
const cycle = (...states: State[]): Target => [(minute) => states[minute % states.length]!];

const ingest = (reason: string) => listIngestMetrics({ "01": reason });
const outgoing = (reason: string) => listIngestMetrics({ "01": reason, "02": "noKey" });
const incoming = (reason: string) => listIngestMetrics({ "01": "noKey", "02": reason });

const ACTIVE = ingest("active");
const READY = ingest("none");
const VIEW = ['chain_served_blocks{role="fog-view"} 9'];
const SUCCESSOR = change(READY, ACTIVE);
const NEW_CLUSTER = [stay(incoming("active")), stay(incoming("none"))];

function listSeries(targets: readonly Target[]) {
  const all = new Map<string, string[]>();
  for (const [i, [stateAt, labels]] of targets.entries()) {
    for (let minute = 0; minute <= LAST_MINUTE; minute++) {
      const state = stateAt(minute);
      if (state === "gone") continue;
      for (const line of state === "down" ? ["up{} 0"] : ["up{} 1", ...state]) {
        const [series = "", value = ""] = line
          .replace("{", `{job="fog",${labels || `instance="host${i}:8000"`},`)
          .split(" ");
        const values = all.get(series) ?? Array<string>(LAST_MINUTE + 1).fill("stale");
        all.set(series, values.with(minute, value));
      }
    }
  }
  return [...all].map(([series, values]) => ({ series, values: values.join(" ") }));
}

function expectRules(targets: readonly Target[], checks: object): void {
  const tests = [{ interval: "1m", input_series: listSeries(targets), ...checks }];
  expect(findRuleTestFailures({ rule_files: [RULES], tests })).toBeUndefined();
}

type Scenario = [title: string, targets: Target[], alerts: string[]];

function expectAlerts([, targets, alerts]: Scenario): void {
  const check = {
    expr: `max by (alertname) (max_over_time(ALERTS{alertname=~"${WATCHED}",alertstate="firing"}[1h]))`,
    eval_time: `${LAST_MINUTE}m`,
    exp_samples: alerts.map((name) => ({ labels: `{alertname="${name}"}`, value: 1 })),
  };
  expectRules(targets, { promql_expr_test: [check] });
}

describe.skipIf(!hasPromtool())("ingest alerts", () => {
  const warning = "NoIngestBackup";

  test.for<Scenario>([
    ["brief lags on a busy chain", [stay(ACTIVE), cycle(ingest("ledger"), ingest("ledger"), READY)], []],
    [
      "a backup that keeps restarting",
      [stay(ACTIVE), cycle(ingest("starting"), ingest("ledger"), "down")],
      [warning],
    ],
    ["a healthy rotation", [stay(outgoing("active")), stay(outgoing("none")), ...NEW_CLUSTER], []],
  ])("%s", expectAlerts);

  describe.for([
    ["down", "ServerIsDown"],
    ["gone", "ServerIsMissing"],
  ] as const)("a server is %s", ([dead, page]) => {
    const failed = change(ACTIVE, dead);
    const failSidecar = (host: string) =>
      change([], dead, `service="fog-ingest-watcher-metrics",instance="${host}:8003"`);

    test.for<Scenario>([
      ["after a takeover", [failed, SUCCESSOR], [warning]],
      ["as a backup", [stay(ACTIVE), change(READY, dead)], [warning]],
      ["without a takeover", [failed, stay(READY)], [page, warning, "NoIngestServerIsActive"]],
      ["with its backup", [failed, change(READY, dead)], [page]],
      [
        "after a takeover in a rotation",
        [change(outgoing("active"), dead), change(outgoing("none"), outgoing("active")), ...NEW_CLUSTER],
        [warning],
      ],
      [
        "while only the other cluster is active",
        [change(outgoing("active"), dead), stay(outgoing("none")), ...NEW_CLUSTER],
        [page, warning],
      ],
      [
        "while another network uses its key",
        [failed, change(ACTIVE, ACTIVE, 'network="other",instance="b"')],
        [page, warning],
      ],
      ["with a view server of the same job", [failed, SUCCESSOR, change(VIEW, dead)], [page, warning]],
      [
        "with Fog view behind the same target",
        [change([...ACTIVE, ...VIEW], dead), SUCCESSOR],
        [page, warning],
      ],
      ["with its sidecar", [failed, SUCCESSOR, failSidecar("host0")], [warning]],
      ["with its successor's sidecar", [failed, SUCCESSOR, failSidecar("host1")], [page, warning]],
    ])("%s", expectAlerts);
  });

  describe("hosts of fog run", () => {
    const page = "ServerIsDown";
    const active = listHostMetrics({ "01": "active" });
    const backup = listHostMetrics({ "01": "none" });
    const loading = [...active, 'chain_not_ready{part="view",role="fog-view",reason="loading"} 1'];
    const restart = (count: (minute: number) => number): Target => [
      (minute) => [...backup, `fog_part_restarts{part="view"} ${count(minute)}`],
    ];

    test.for<Scenario>([
      ["a dead host whose peer serves", [change(active, "down"), change(backup, active)], [warning]],
      ["a removed host whose peer serves", [change(active, "gone"), change(backup, active)], [warning]],
      [
        "a dead host whose peer is loading",
        [change(active, "down"), change(backup, loading)],
        [page, warning],
      ],
      ["a dead host whose peer is only ingest", [change(active, "down"), SUCCESSOR], [page, warning]],
      ["two dead hosts", [change(active, "down"), change(backup, "down")], [page]],
      ["a crash loop", [stay(active), restart((minute) => minute)], [page]],
      ["one restart", [stay(active), restart((minute) => Number(minute > FAILURE_MINUTE))], []],
      ["one host in a rotation", [stay(listRotatingHostMetrics("active", "none"))], [warning]],
    ])("%s", expectAlerts);
  });

  test("the summary gives each server's reason", () => {
    const alert = {
      exp_labels: { ingress_key: "01", severity: "warning" },
      exp_annotations: {
        summary:
          "a published ingress key has no backup that could take over now; host0:8000: active; host1:8000: ledger",
        runbook_url: "docs/reference/fog-alerts.md#noingestbackup",
      },
    };
    expectRules([stay(ACTIVE), stay(ingest("ledger"))], {
      alert_rule_test: [{ alertname: warning, eval_time: "11m", exp_alerts: [alert] }],
    });
  });
});
