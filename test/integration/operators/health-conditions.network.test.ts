/** Gives the same metrics to the shipped alert rules and to `doctor`, which must name the same conditions. */

import { once } from "node:events";
import { createServer } from "node:http";
import { fileURLToPath } from "node:url";
import { sleep, systemClock } from "@mobilecoin-ts/runtime";
import { afterAll, beforeAll, describe, expect, test, vi } from "vitest";
import { z } from "zod";
import { ALERTS, alertTests } from "../../../deploy/monitoring/alerts.ts";
import { CATCH_UP_MS } from "../../../packages/operations/src/doctor/compare-heights.ts";
import { readAdvice } from "../../../packages/operations/src/health/advice.ts";
import { COMPONENT_ACTIONS } from "../../../packages/operations/src/health/components.ts";
import { CONDITIONS, type ConditionName } from "../../../packages/operations/src/health/conditions.ts";
import { mobilecoinHere } from "../../testkit/cli/mobilecoin.ts";
import {
  listHostMetrics,
  listIngestMetrics,
  listRotatingHostMetrics,
} from "../../testkit/monitoring/ingest-metrics.ts";
import { AlertObserver, hasPromtool } from "../../testkit/monitoring/observer.ts";
import { findRuleTestFailures } from "../../testkit/monitoring/rule-tests.ts";

/** One server's metrics. */
type Server = readonly string[];

const gauge = (group: string, op: string, value: number, labels = "") =>
  `${group}_gauge{op="${op}"${labels}} ${value}`;
const fact = (name: string, role: string, value: number) => `chain_${name}_blocks{role="${role}"} ${value}`;
const at = (role: string, served: number, source = served) => [
  fact("served", role, served),
  fact("source", role, source),
];
const inRange = (role: string, served: number, end: number) => [
  ...at(role, served),
  fact("range_end", role, end),
];
const unready = (role: string, reason: string) => `chain_not_ready{role="${role}",reason="${reason}"} 1`;
const ledger = (blocks: number) => [gauge("ledger_db", "num_blocks", blocks)];
const archive = (name: string, op: string, value: number) =>
  gauge("watcher_peer", op, value, `,remote_responder_id="${name}"`);
const oldIngest = (blocks: number, expiry = 200) => [
  gauge("fog_ingest", "mode_is_active", 1),
  gauge("fog_ingest", "last_processed_block_index", blocks - 1),
  gauge("fog_ingest", "last_published_pubkey_expiry", expiry),
];
const oldView = (blocks: number) => [gauge("fog_view", "highest_processed_block_count", blocks)];
const oldNode = (blocks: number) => [gauge("consensus_scp", "cur_slot_num", blocks)];
const oldWallet = (blocks: number) => [
  "wallet_service_network_blocks 100",
  `wallet_service_local_blocks ${blocks}`,
];
const explorer = (indexed: number, blocks: number) => [
  `explorer_blocks ${indexed}`,
  `explorer_ledger_blocks ${blocks}`,
];
const NODE = ledger(100);
const cluster = (...reasons: string[]) => reasons.map((reason) => listIngestMetrics({ "01": reason }));

/** A condition, servers that meet it, and the closest servers that meet no condition. */
type Boundary = readonly [name: ConditionName, title: string, unhealthy: Server[], healthy: Server[]];

function atLimit(name: ConditionName, title: string, last: number, build: (n: number) => Server[]): Boundary {
  return [name, title, build(last - 1), build(last)];
}

const FOLLOWERS = [
  ["NodeIsBehind", "validator", 95],
  ["IngestIsBehind", "fog-ingest", 95],
  ["ViewIsStuck", "fog-view", 95],
  ["ViewIsStuck", "fog-view-router", 95],
  ["FogLedgerIsBehind", "fog-ledger", 95],
  ["FogLedgerIsBehind", "fog-ledger-router", 95],
  ["WatcherIsBehindOnAllArchives", "watcher", 95],
  ["LedgerSyncIsBehind", "ledger-sync", 90],
  ["DepositsAreSeenLate", "wallet-service", 90],
] as const;

const BOUNDARIES: readonly Boundary[] = [
  ...FOLLOWERS.flatMap(([name, role, last]) => [
    atLimit(name, `${role} behind its source`, last, (n) => [at(role, n, 100)]),
    atLimit(name, `${role} behind the network`, last, (n) => [NODE, at(role, n)]),
  ]),
  atLimit("ViewIsStuck", "the end of a range", 45, (n) => [
    NODE,
    [...inRange("fog-view", n, 50), ...oldView(n)],
  ]),
  atLimit("FogLedgerIsBehind", "the end of a range", 45, (n) => [NODE, inRange("fog-ledger", n, 50)]),
  atLimit("FogLedgerIsBehind", "inside a range", 95, (n) => [NODE, inRange("fog-ledger", n, 500)]),
  atLimit("FogLedgerIsBehind", "a height that only ledger sync knows", 95, (n) => [
    [...at("ledger-sync", n), fact("network", "ledger-sync", 100)],
    at("fog-ledger", n),
  ]),
  atLimit("NodeIsBehind", "a peer's claim counts only against the node", 95, (n) => [
    [...at("validator", n), fact("network", "validator", 100)],
    at("fog-view", n),
  ]),
  atLimit("NodeIsBehind", "an older node", 95, (n) => [oldNode(100), oldNode(n)]),
  atLimit("IngestIsBehind", "an older server", 95, (n) => [NODE, oldIngest(n)]),
  atLimit("ViewIsStuck", "an older server beside a newer one", 95, (n) => [at("fog-view", 100), oldView(n)]),
  atLimit("DepositsAreSeenLate", "an older service", 90, (n) => [oldWallet(n)]),
  atLimit("ArchiveIsBehind", "its ledger", 95, (n) => [at("distribution", n, 100)]),
  atLimit("ArchiveIsBehind", "an older server", 95, (n) => [
    [...NODE, gauge("ledger_distribution", "published_blocks", n)],
  ]),
  atLimit("WatcherIsBehind", "one archive", 89, (n) => [NODE, [archive("a", "watcher_blocks_synced", n)]]),
  atLimit("ExplorerIndexIsBehind", "its ledger", 90, (n) => [explorer(n, 100)]),
  atLimit("ExplorerLedgerStandsStill", "another server", 90, (n) => [NODE, explorer(n, n)]),
  atLimit("ExplorerLedgerStandsStill", "its nodes", 90, (n) => [
    [...explorer(n, n), fact("network", "explorer", 100)],
  ]),
  atLimit("ReportsRunOut", "ingest is current", 102, (n) => [NODE, oldIngest(100, n)]),
  atLimit("ReportsRunOut", "ingest follows a busy network", 102, (n) => [NODE, oldIngest(98, n)]),
  atLimit("ReportsRunOut", "ingest is late", 105, (n) => [NODE, oldIngest(97, n)]),
  atLimit("ServedReportHasExpired", "another database", 101, (n) => [
    NODE,
    oldIngest(100),
    [`fog_report_served_expiry ${n}`],
  ]),
  atLimit("LastBlockRangeEndsSoon", "a short chain", 401, (n) => [inRange("fog-view-router", 300, n)]),
  atLimit("LastBlockRangeEndsSoon", "a long chain", 4_020_001, (n) => [
    inRange("fog-ledger-router", 4_000_000, n),
  ]),
  [
    "LastBlockRangeHasEnded",
    "only a router has a last range",
    [NODE, inRange("fog-view-router", 99, 99)],
    [NODE, inRange("fog-view", 99, 99)],
  ],
  [
    "ViewIsStuck",
    "an older store",
    [NODE, oldView(3)],
    [NODE, [...oldView(3), gauge("fog_view", "range_is_complete", 1)]],
  ],
  [
    "DepositsAreSeenLate",
    "a rescan",
    [at("wallet-service", 3, 100)],
    [[...at("wallet-service", 3, 100), unready("wallet-service", "scanning")]],
  ],
  ["ServerIsNotReady", "a first sync", [[unready("fog-ledger", "firstSync")]], [at("fog-ledger", 8)]],
  [
    "ServerCannotAnswer",
    "no store",
    [[unready("fog-view-router", "storesUnavailable")]],
    [at("fog-view-router", 8)],
  ],
  [
    "NodeRefusesPayments",
    "not serving",
    [[gauge("consensus_scp", "is_serving", 0)]],
    [[gauge("consensus_scp", "is_serving", 1)]],
  ],
  atLimit("NoIngestServerIsActive", "two servers", 1, (n) => [
    [gauge("fog_ingest", "mode_is_active", 0)],
    [gauge("fog_ingest", "mode_is_active", n)],
  ]),
  [
    "NoIngestBackup",
    "one ready backup is enough",
    cluster("active", "ledger"),
    cluster("active", "ledger", "none"),
  ],
  atLimit("NoIngressKeyIsPublished", "a retired key", 1, (n) => [
    [`fog_ingest_publishable_keys{server="a"} ${n}`],
  ]),
  atLimit("RecoveryDatabaseArchivingFails", "the latest attempt", 1, (n) => [
    [`fog_recovery_db_archiving_failing ${1 - n}`],
  ]),
  atLimit("WalletServiceIsNotReady", "not ready", 1, (n) => [[`wallet_service_ready ${n}`]]),
  atLimit("ArchiveCannotBeRead", "one of two", 1, (n) => [
    [archive("a", "is_readable", n), archive("b", "is_readable", 1)],
  ]),
  atLimit("WatcherReadsNoArchive", "the only one", 1, (n) => [[archive("a", "is_readable", n)]]),
  atLimit("ArchivesBreakARule", "before the first scrape", 1, (n) => [[`watcher{op="violations"} ${1 - n}`]]),
  atLimit("ArchivesHaveTwoChains", "after a restart", 1, (n) => [
    [gauge("watcher", "has_block_mismatch", 1 - n)],
  ]),
];

const STALLS: readonly Boundary[] = [
  ...FOLLOWERS.map(([name, role]) => atLimit(name, role, 100, (n) => [NODE, at(role, n)])),
  atLimit("ViewIsStuck", "the end of a range", 50, (n) => [NODE, inRange("fog-view", n, 50)]),
  atLimit("ViewIsStuck", "an older server", 100, (n) => [NODE, oldView(n)]),
  atLimit("IngestIsBehind", "an older server", 100, (n) => [NODE, oldIngest(n)]),
  atLimit("DepositsAreSeenLate", "an older service", 100, (n) => [oldWallet(n)]),
  atLimit("ArchiveIsBehind", "its ledger", 100, (n) => [at("distribution", n, 100)]),
];

/** Target labels that collide with the servers' labels. The alerts' examples cover targets without them. */
const COMMON_LABELS = ["role", "component", "reason", "server"];
const RULES = fileURLToPath(new URL("../../../deploy/monitoring/alerts.yaml", import.meta.url));

function expectRuleTestsPass(tests: object): void {
  expect(findRuleTestFailures(tests)).toBeUndefined();
}

const Report = z.object({ findings: z.array(z.object({ what: z.string(), advice: z.string() })) });

const served: Server[] = [];
const http = createServer(({ url = "" }, response) => {
  const metrics = served[Number(/^\/(\d+)\/metrics$/.exec(url)?.[1])];
  response.writeHead(metrics === undefined ? 404 : 200, { connection: "close" }).end(metrics?.join("\n"));
});
beforeAll(async () => {
  await once(http.listen(0, "127.0.0.1"), "listening");
});
afterAll(() => http[Symbol.asyncDispose]());

/** Serves a server's metrics, and returns its URL. */
function serve(server: Server): string {
  const { port } = z.object({ port: z.number() }).parse(http.address());
  return `http://127.0.0.1:${port}/${served.push(server) - 1}/`;
}

/** The servers of one network, and the time after which its alerts are read. */
type Situation = readonly [servers: readonly Server[], minutes: number];

/** Returns each network's firing alerts. Networks share a run of promtool, whose cost depends mostly on the rules. */
async function evaluateAlerts(situations: readonly Situation[]): Promise<Map<readonly Server[], string[]>> {
  const alerts = new Map<readonly Server[], string[]>();
  for (const [minutes, group] of Map.groupBy(situations, ([, minutes]) => minutes)) {
    const observer = new AlertObserver(
      group.flatMap(([servers], i) =>
        servers.map((server) => ({
          job: "test",
          network: `${i}`,
          url: `${serve(server)}metrics`,
          extraLabels: COMMON_LABELS,
        })),
      ),
    );
    await observer.record(minutes);
    const firing = Map.groupBy(await observer.listFiring(), ({ network }) => network);
    expect(firing.get(undefined), "alerts without a network").toBeUndefined();
    for (const [i, [servers]] of group.entries())
      alerts.set(servers, [...new Set(firing.get(`${i}`)?.map(({ name }) => name))].sort());
  }
  return alerts;
}

async function diagnose(servers: readonly Server[]) {
  // The metrics never change, so doctor does not need to wait before its second check.
  using _sleep = vi
    .spyOn(systemClock, "sleep")
    .mockImplementation((ms, signal) => sleep(ms === CATCH_UP_MS ? 0 : ms, signal));
  const { status, out } = await mobilecoinHere([
    "doctor",
    "--json",
    "--timeout",
    "60",
    ...servers.map(serve),
  ]);
  return { status, findings: Report.parse(JSON.parse(out)).findings };
}

/** Returns the alerts that fire after `minutes`, and doctor's result. */
async function observe(servers: readonly Server[], minutes: number) {
  const alerts = await evaluateAlerts([[servers, minutes]]);
  return { alerts: alerts.get(servers), ...(await diagnose(servers)) };
}

test("every declared condition is an alert and has a test", () => {
  const names = Object.keys(CONDITIONS);
  expect(new Set(BOUNDARIES.map(([name]) => name))).toEqual(new Set(names));
  expect(ALERTS.flatMap(({ alerts }) => alerts.map(({ name }) => name))).toEqual(
    expect.arrayContaining(names),
  );
});

test("only the alert for a missing key leads to the lost-key procedure", () => {
  const leading = ALERTS.flatMap(({ alerts }) => alerts).filter(({ todo }) => todo.includes("lost-key"));
  expect(leading.map(({ name }) => name)).toEqual(["IngressKeyIsMissing"]);
});

/** The situations whose constant samples also show a stalled server, which `doctor` cannot detect without a history. */
const ALSO_STALLED: Readonly<Record<string, readonly ConditionName[]>> = {
  "a height that only ledger sync knows": ["LedgerSyncIsBehind"],
  "ingest follows a busy network": ["IngestIsBehind"],
  "ingest is late": ["IngestIsBehind"],
};

describe.skipIf(!hasPromtool())("alerts and doctor", () => {
  let firing: Map<readonly Server[], string[]>;

  beforeAll(async () => {
    firing = await evaluateAlerts([
      ...BOUNDARIES.flatMap(([name, , unhealthy, healthy]): Situation[] => [
        [unhealthy, name === "ArchivesBreakARule" ? 2 : 17],
        // The samples never advance, so a tolerated lag becomes a stall after five minutes.
        [healthy, Number.parseInt(CONDITIONS[name].lasting, 10) + 2],
      ]),
      ...STALLS.flatMap(([, , stalled, current]): Situation[] => [
        [stalled, 12],
        [current, 12],
      ]),
    ]);
  });

  test.for(BOUNDARIES)("agree on %s: %s", async ([name, situation, unhealthy, healthy]) => {
    const expected = name === "WatcherReadsNoArchive" ? ["ArchiveCannotBeRead", name] : [name];
    const { status, findings } = await diagnose(unhealthy);
    expect(firing.get(unhealthy)).toEqual([...expected, ...(ALSO_STALLED[situation] ?? [])].sort());
    expect(findings.map(({ advice }) => /see (\w+) in/.exec(advice)?.[1])).toEqual(expected);
    expect(status).toBe(CONDITIONS[name].finding === "warning" ? 0 : 3);

    expect(firing.get(healthy)).toEqual([]);
    expect(await diagnose(healthy)).toEqual({ status: 0, findings: [] });
  });

  test.for(STALLS)("%s fires for a stall one block behind: %s", ([name, , stalled, current]) => {
    expect(firing.get(stalled)).toEqual([name]);
    expect(firing.get(current)).toEqual([]);
  });

  test("NoIngestBackup: doctor names only the blocked backup of a rotation, with the reason and the fix", async () => {
    const servers = [
      { "01": "active", "02": "noKey" },
      { "01": "none", "02": "noKey" },
      { "01": "noKey", "02": "active" },
      { "01": "noKey", "02": "activeHasNoLease" },
    ];
    const { alerts, findings } = await observe(servers.map(listIngestMetrics), 12);
    expect(alerts).toEqual(["NoIngestBackup", "TwoIngestServersAreActive"]);
    expect(findings).toEqual([
      {
        what: expect.stringContaining("ingress key 02: the active server has no lease"),
        advice: expect.stringContaining("restart the active server with --automatic-failover"),
      },
    ]);
  });

  test("NoIngestBackup: doctor does not assume that it was given every server", async () => {
    expect(await observe(cluster("active"), 12)).toEqual({
      alerts: ["NoIngestBackup"],
      status: 0,
      findings: [],
    });
  });

  describe("hosts of fog run", () => {
    const active = listHostMetrics({ "01": "active" });
    const backup = listHostMetrics({ "01": "none" });
    const setToZero = (series: string) => backup.map((line) => line.replace(`${series} 1`, `${series} 0`));

    test("a healthy rotation raises nothing", async () => {
      const hosts = [listRotatingHostMetrics("active", "none"), listRotatingHostMetrics("none", "active")];
      expect(await observe(hosts, 12)).toEqual({ alerts: [], status: 0, findings: [] });
    });

    test("two hosts that scan with one key raise an alert", async () => {
      expect((await observe([active, active], 7)).alerts).toEqual(["TwoIngestServersAreActive"]);
    });

    test("the parts of a trial need no process metrics", async () => {
      const trial = active.filter((line) => !/recovery_db|build_info\{part="(view|ingest)"/.test(line));
      expect(await observe([trial], 4)).toEqual({ alerts: [], status: 0, findings: [] });
    });

    test.for([
      ["ServerIsDown", "the report part", setToZero('fog_part_up{part="report"}')],
      [
        "ServerIsDown",
        "the view part",
        backup.filter((line) => line.startsWith("fog_part") || !line.includes('"view"')),
      ],
      ["RecoveryDatabaseIsUnreachable", "fog.toml", setToZero('reachable{part="view"}')],
    ] as const)("%s fires, and doctor names %s", async ([alert, text, host]) => {
      const { alerts, status, findings } = await observe([active, host], 4);
      expect({ alerts, status }).toEqual({ alerts: [alert], status: 3 });
      expect(findings.map(({ what, advice }) => `${what}; ${advice}`)).toEqual([
        expect.stringContaining(text),
      ]);
    });
  });

  test("each alert fires on its example and not on its counterexample", () => {
    expectRuleTestsPass(alertTests(RULES));
  });

  test.for([
    ["watcher", [...at("fog-ledger", 50), 'chain_waiting{role="fog-ledger",component="watcher"} 1']],
    ["ledger", at("fog-ledger", 50)],
    [undefined, at("fog-ledger", 50, 51)],
  ] as const)("both name the component that a server is waiting for: %s", async ([component, lines]) => {
    const server = [...lines, ...NODE];
    const lag = "Fog ledger is 50 blocks behind, so wallets show old balances or cannot sync";
    const what = component === undefined ? lag : `${lag}; waiting for: ${component}`;
    const action =
      component === undefined ? CONDITIONS.FogLedgerIsBehind.advice : COMPONENT_ACTIONS[component];
    expect((await diagnose([server])).findings).toEqual([
      { what, advice: expect.stringContaining(readAdvice(action).text) },
    ]);

    const input = server.map((line) => {
      const [series, value] = line.replace("{", '{instance="a",').split(" ");
      return { series, values: `${value}x5` };
    });
    const alert = {
      exp_labels: { instance: "a", role: "fog-ledger", severity: "critical" },
      exp_annotations: {
        summary: `a: ${what}`,
        runbook_url: "docs/reference/fog-alerts.md#fogledgerisbehind",
      },
    };
    const check = { alertname: "FogLedgerIsBehind", eval_time: "5m", exp_alerts: [alert] };
    expectRuleTestsPass({
      rule_files: [RULES],
      tests: [{ interval: "1m", input_series: input, alert_rule_test: [check] }],
    });
  });
});
