/** Passes the metrics of two Fog hosts through the shipped rules and a real Alertmanager, and checks who is notified. */
import { spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { mkdirSync, readFileSync } from "node:fs";
import { createServer } from "node:http";
import { json } from "node:stream/consumers";
import { setTimeout } from "node:timers/promises";
import { isDeepStrictEqual } from "node:util";
import { describe, expect, test } from "vitest";
import { parse } from "yaml";
import { z } from "zod";
import { freePorts } from "../../../packages/node/service/src/run/free-ports.ts";
import { MINUTES, OUTAGES, type Outage } from "./fog-outages.ts";
import { ScriptedMachine } from "./scripted-machine.ts";

const isInstalled = (program: string) => spawnSync(program, ["--version"]).status === 0;
const CONFIGURATION = "etc/prometheus/alertmanager.yml";
const DEFAULT_WAIT_SECONDS = 30;

type Labels = Record<string, string>;
/** An alert, and the first and last second at which it fires. */
interface Firing {
  readonly labels: Labels;
  readonly start: number;
  readonly end: number;
}

const routesSchema = z.object({
  route: z.object({
    routes: z.array(z.object({ matchers: z.tuple([z.string()]), group_wait: z.string().optional() })),
  }),
});
const SHIPPED = readFileSync(new URL("../../../deploy/fog/alertmanager.yaml", import.meta.url), "utf8");
const { routes } = routesSchema.parse(parse(SHIPPED)).route;
const alertsSchema = z.array(z.object({ labels: z.record(z.string(), z.string()) }));

/** Configures a machine with the shipped script, and starts its Alertmanager and a receiver for its webhooks. */
async function startMachine(hasHeartbeat: boolean) {
  await using parts = new AsyncDisposableStack();
  const [port, hookPort] = await freePorts(2);
  const received: string[] = [];
  const hooks = createServer(async (request, response) => {
    const { commonLabels } = z
      .object({ commonLabels: z.object({ alertname: z.string() }) })
      .parse(await json(request));
    received.push(`${request.url} ${commonLabels.alertname}`);
    response.end();
  });
  await once(parts.use(hooks).listen(hookPort, "127.0.0.1"), "listening");

  // Only root can select the group.
  const install = '[ "$3" != -g ] || set -- "$1" "$2" "$5" "$6"; PATH=$SYSTEM_PATH exec install "$@"';
  const machine = parts.use(new ScriptedMachine({ install, envsubst: 'sed "s/[$]{[A-Z]*}/127.0.0.1/g"' }));
  for (const name of ["default", "prometheus"]) mkdirSync(machine.locate(`etc/${name}`), { recursive: true });
  const { status, stderr } = machine.run(["deploy/fog/configure-alerts.sh"], {
    FIRST: "127.0.0.1",
    SECOND: "127.0.0.1",
    ALERT_WEBHOOK: `http://127.0.0.1:${hookPort}/pager`,
    HEARTBEAT_WEBHOOK: hasHeartbeat ? `http://127.0.0.1:${hookPort}/beat` : "",
  });
  expect(status, stderr).toBe(0);

  const flags = [
    `--config.file=${machine.locate(CONFIGURATION)}`,
    `--storage.path=${machine.locate("home")}`,
  ];
  const addresses = [`--web.listen-address=127.0.0.1:${port}`, "--cluster.listen-address="];
  const child = spawn("prometheus-alertmanager", [...flags, ...addresses], { stdio: "ignore" });
  const exited = once(child, "exit");
  parts.defer(async () => {
    child.kill("SIGKILL");
    await exited;
  });
  const url = `http://127.0.0.1:${port}/api/v2/alerts`;
  await expect.poll(async () => child.exitCode !== null || (await fetch(url)).ok).toBe(true);
  expect(child.exitCode, "Alertmanager's exit code").toBeNull();

  const running = parts.move();
  return {
    machine,
    received,
    async send(labels: Labels, isResolved = false) {
      const body = JSON.stringify([{ labels, ...(isResolved && { endsAt: new Date().toISOString() }) }]);
      const headers = { "content-type": "application/json" };
      expect((await fetch(url, { method: "POST", headers, body })).status).toBe(200);
    },
    /** Returns those of the alerts that are routed to the operator, and not muted. */
    async keepPages(candidates: readonly Labels[]) {
      const alerts = alertsSchema.parse(
        await (await fetch(`${url}?inhibited=false&receiver=operator`)).json(),
      );
      return candidates.filter((labels) => alerts.some((alert) => isDeepStrictEqual(alert.labels, labels)));
    },
    [Symbol.asyncDispose]: () => running.disposeAsync(),
  };
}

/** Returns the alerts that a machine's rules raise. Promtool prints them, because its test file expects none. */
function evaluateRules(machine: ScriptedMachine, series: Outage["series"]): Firing[] {
  const evaluate = (bound: string) =>
    `label_replace(${bound}_over_time(timestamp(ALERTS{alertstate="firing"})[1h:1m]), "bound", "${bound}", "", "")`;
  const expr = `${evaluate("min")} or ${evaluate("max")}`;
  const input = {
    rule_files: ["alerts.yaml", "paging-rules.yaml"],
    tests: [
      {
        interval: "1m",
        input_series: Object.entries(series).map(([name, values]) => ({ series: name, values })),
        promql_expr_test: [{ expr, eval_time: `${MINUTES}m`, exp_samples: [] }],
      },
    ],
  };
  machine.write("etc/prometheus/test.json", JSON.stringify(input));
  const words = ["test", "rules", machine.locate("etc/prometheus/test.json")];
  const { stdout, stderr } = spawnSync("promtool", words, { encoding: "utf8" });
  const samples = [...(`${stdout}${stderr}`.split("got:")[1] ?? "").matchAll(/\{(.*?)\} ([\dE+.]+)/g)].map(
    ([, text = "", value]) => {
      const pairs = [...text.matchAll(/(\w+)="(.*?)"/g)].map(
        ([, name = "", label = ""]) => [name, label] as const,
      );
      const { bound, alertstate: _, ...labels } = Object.fromEntries(pairs);
      return { labels, value: Number(value) };
    },
  );
  expect(samples, stdout + stderr).not.toEqual([]);
  return [...Map.groupBy(samples, ({ labels }) => JSON.stringify(labels)).values()].map((bounds) => {
    const times = bounds.map(({ value }) => value);
    return { labels: bounds[0]?.labels ?? {}, start: Math.min(...times), end: Math.max(...times) };
  });
}

/** Returns the number of seconds for which Alertmanager holds back an alert's first notification. */
function findWait(name = ""): number {
  const wait = routes.find(({ matchers }) => matchers[0].split(/\W+/).includes(name))?.group_wait;
  return wait === undefined
    ? DEFAULT_WAIT_SECONDS
    : Number.parseInt(wait, 10) * (wait.endsWith("m") ? 60 : 1);
}

describe.runIf(["promtool", "prometheus-alertmanager"].every(isInstalled))("a Fog machine", () => {
  test.for(OUTAGES)("notifies $pages if $name", async ({ series, pages, backupFailsAt }) => {
    await using site = await startMachine(false);
    const alerts = evaluateRules(site.machine, series);
    if (backupFailsAt !== undefined)
      alerts.push({ labels: { alertname: "FogBackupFailed" }, start: backupFailsAt * 60, end: MINUTES * 60 });

    // Replays the alerts in steps of 30 seconds, and checks each one whose wait has passed.
    const paged = new Set<string | undefined>();
    for (let now = 0; now <= MINUTES * 60; now += 30) {
      for (const { labels, start, end } of alerts) {
        if (now === start || now === end + 60) await site.send(labels, now !== start);
      }
      const due = alerts
        .filter(({ labels, start, end }) => now >= start + findWait(labels.alertname) && now <= end)
        .map(({ labels }) => labels)
        .filter(({ alertname }) => !paged.has(alertname));
      if ((await site.keepPages(due)).length === 0) continue;
      // Alertmanager indexes a new cause in the background.
      await setTimeout(300);
      for (const { alertname } of await site.keepPages(due)) paged.add(alertname);
    }
    expect([...paged], JSON.stringify(alerts)).toEqual(pages);
  });

  test.for([true, false])("never pages for its heartbeat, whose webhook is set: %s", async (hasHeartbeat) => {
    await using site = await startMachine(hasHeartbeat);
    const failures = { 'alertmanager_notifications_failed_total{integration="webhook"}': "0x9 1+1x40" };
    const alerts = evaluateRules(site.machine, failures);
    const labels = { alertname: "Heartbeat", severity: "none" };
    expect(alerts, "it stops once a notification is lost").toEqual([{ labels, start: 0, end: 9 * 60 }]);

    const helper = { alertname: "FiredRecently", cause: "ViewIsStuck" };
    for (const alert of [labels, helper]) {
      await site.send(alert);
      expect(await site.keepPages([alert])).toEqual([]);
    }
    await expect.poll(() => site.received).toEqual(hasHeartbeat ? ["/beat Heartbeat"] : []);
  });
});
