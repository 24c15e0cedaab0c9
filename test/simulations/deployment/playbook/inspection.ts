/** The checks that several of the playbook's scenarios share. */
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { z } from "zod";
import type { Sandbox } from "../sandbox/sandbox.ts";
import type { Ansible } from "./ansible.ts";
import { HOST_DIRECTORY, type Machine, STORAGE_MOUNT } from "./machine.ts";
import type { Site } from "./site.ts";

const SERVICES = "mobilecoin-fog haproxy postgresql@15-main cron prometheus prometheus-alertmanager";
const ALERTS = z.object({
  data: z.object({
    alerts: z.array(z.object({ labels: z.object({ alertname: z.string(), severity: z.string() }) })),
  }),
});

/** Calls `run`. Throws if it changes one of the machines. */
export async function withoutChanges(machines: readonly Machine[], run: () => Promise<void>): Promise<void> {
  const before = await Promise.all(machines.map(describeMachine));
  await run();
  assert.deepEqual(await Promise.all(machines.map(describeMachine)), before);
}

/** Runs the playbook. Throws if it makes or reports a change. */
export function repeatRun(ansible: Ansible, machines: readonly Machine[]): Promise<void> {
  return withoutChanges(machines, async () => {
    const changes = await ansible.complete();
    assert.equal(changes, 0, `expected no change, got ${changes}: see ${ansible.logs.at(-1)}`);
  });
}

/** Returns lines that differ after a service restarts, or after a change to a setting, a package or a host's backup. */
async function describeMachine(machine: Machine): Promise<string[]> {
  const listing = await machine.run(`set -e
    systemctl show --property Id,InvocationID ${SERVICES}
    find /etc /usr/local/bin /var/lib/dpkg/status ! -type d -printf '%p %C@\\n'
    find ${STORAGE_MOUNT} -mindepth 1 -maxdepth 1 -printf '%p %T@\\n'
    [ ! -d ${HOST_DIRECTORY} ] || stat --format '%n %y' ${HOST_DIRECTORY}/fog.toml`);
  return listing.split("\n");
}

export async function checkAlerts(sandbox: Sandbox, { first, second, directory }: Site): Promise<void> {
  const alerts = new Map([first, second].map((machine) => [machine, `TestFrom_${machine.name}`]));
  for (const [machine, alert] of alerts) {
    await machine.run(`amtool --alertmanager.url=http://127.0.0.1:9093 alert add ${alert}`);
  }
  await sandbox.eventually(() => {
    const received = readFileSync(join(directory, "alerts.log"), "utf8");
    for (const alert of alerts.values()) assert.ok(received.includes(alert), `${alert} has not arrived`);
  });
}

/** Waits until no alert is firing or pending, except for those that page no one, such as the heartbeat. */
export function waitForSilence(sandbox: Sandbox, machines: readonly Machine[]): Promise<void> {
  return sandbox.eventually(async () => {
    for (const machine of machines) {
      const { data } = ALERTS.parse(JSON.parse(await machine.run("curl -fsS 127.0.0.1:9090/api/v1/alerts")));
      const names = data.alerts
        .filter(({ labels }) => labels.severity !== "none")
        .map(({ labels }) => labels.alertname);
      assert.ok(names.length === 0, `${machine.name} has the alerts ${names.join(", ")}`);
    }
  });
}

export function checkLogs(logs: readonly string[], secrets: Readonly<Record<string, string>>): void {
  const leaks = logs.flatMap((log) => {
    const output = readFileSync(log, "utf8");
    const names = Object.entries(secrets).filter(([, secret]) => output.includes(secret));
    return names.map(([name]) => `${log} has the ${name}`);
  });
  assert.deepEqual(leaks, []);
}
