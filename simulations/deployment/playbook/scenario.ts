/** Takes Fog live with the playbook, loses its machines, and checks that a wallet still finds every payment. */
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import type { Checks, Sandbox } from "../sandbox/sandbox.ts";
import { Ansible } from "./ansible.ts";
import { FogUser } from "./fog-user.ts";
import type { Handover } from "./handover.ts";
import { keepSite } from "./keep.ts";
import { type Machine, STORAGE_MOUNT } from "./machine.ts";
import { createSite, type Site } from "./site.ts";

const SERVICES = "mobilecoin-fog haproxy postgresql@15-main cron prometheus prometheus-alertmanager";
const HOST_DIRECTORY = "/var/lib/mobilecoin-fog";

/** Boots the machines, and returns the checks. If the site is kept for manual use, it never returns. */
export async function playbookScenario(sandbox: Sandbox, handover: Handover): Promise<Checks> {
  const site = await sandbox.supervise(() => createSite(sandbox, handover));
  return handover.isKept ? keepSite(site, handover.pidFile) : listChecks(sandbox, site);
}

function listChecks(sandbox: Sandbox, site: Site): Checks {
  const { first, second } = site;
  const ansible = new Ansible(site, sandbox.logs);
  const user = new FogUser(sandbox, site);
  let secrets: Record<string, string> = {};

  const withoutChanges = async (run: () => Promise<void>) => {
    const before = await Promise.all([first, second].map(describeMachine));
    await run();
    assert.deepEqual(await Promise.all([first, second].map(describeMachine)), before);
  };
  const repeatRun = () =>
    withoutChanges(async () => {
      const changes = await ansible.complete();
      assert.equal(changes, 0, `expected no change, got ${changes}: see ${ansible.logs.at(-1)}`);
    });

  return Object.entries({
    "a run on blank machines without fog_create fails, and changes nothing": () =>
      withoutChanges(() => ansible.expectRejection("add -e fog_create=true")),

    "fog_create takes Fog live": async () => {
      await ansible.complete("fog_create");
      secrets = await readSecrets(site);
    },

    "a Fog wallet finds its payments": () => user.receive(2),

    "each machine's alerts reach the webhook": () => checkAlerts(sandbox, site),

    "a second run changes and restarts nothing": repeatRun,

    "fog_create is rejected once the Fog exists": () =>
      withoutChanges(() => ansible.expectRejection("shows that a Fog exists", "fog_create")),

    "a blank second machine rejoins": async () => {
      await second.replace();
      await ansible.complete();
      await user.receive(2);
    },

    "the database archives its WAL": () => waitForArchive(sandbox, first),

    "after both machines are lost, a rebuild without the confirmation is rejected": async () => {
      await Promise.all([first.replace(), second.replace()]);
      await withoutChanges(() =>
        ansible.expectRejection("add -e fog_old_machines_are_off=true", "fog_rebuild"),
      );
    },

    "both machines are rebuilt with the same secrets": async () => {
      await ansible.complete("fog_rebuild", "fog_old_machines_are_off");
      assert.deepEqual(await readSecrets(site), secrets);
    },

    "a new wallet finds every payment": () => user.checkBalance(),

    "the wallet receives and sends again": async () => {
      await user.receive(1);
      await user.spend();
    },

    "a run after the rebuild changes and restarts nothing": repeatRun,

    "Ansible printed no secret": () => checkLogs(ansible.logs, secrets),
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

async function checkAlerts(sandbox: Sandbox, { first, second, directory }: Site): Promise<void> {
  const alerts = new Map([first, second].map((machine) => [machine, `TestFrom_${machine.name}`]));
  for (const [machine, alert] of alerts) {
    await machine.run(`amtool --alertmanager.url=http://127.0.0.1:9093 alert add ${alert}`);
  }
  await sandbox.eventually(() => {
    const received = readFileSync(join(directory, "alerts.log"), "utf8");
    for (const alert of alerts.values()) assert.ok(received.includes(alert), `${alert} has not arrived`);
  });
}

/** Waits until every earlier commit is archived. It forces no WAL switch, because a real outage would not. */
async function waitForArchive(sandbox: Sandbox, machine: Machine): Promise<void> {
  const query = (sql: string) => machine.run(`cd / && runuser -u postgres -- psql -XAtc '${sql}'`);
  const current = await query("SELECT pg_walfile_name(pg_current_wal_insert_lsn())");
  await sandbox.eventually(async () => {
    const archived = await query("SELECT last_archived_wal FROM pg_stat_archiver");
    assert.ok(archived >= current, `expected ${current} to be archived, got ${archived}`);
  });
}

/** Returns each secret by its name. Ansible transfers files in base64, so that form of each file is included. */
async function readSecrets({ first, directory, webhookSecret }: Site): Promise<Record<string, string>> {
  const url = "/etc/mobilecoin/database.url";
  const token = `${HOST_DIRECTORY}/token`;
  return {
    "database password": new URL(await first.run(`cat ${url}`)).password,
    "encoded database URL": await first.run(`base64 --wrap 0 ${url}`),
    token: await first.run(`cat ${token}`),
    "encoded token": await first.run(`base64 --wrap 0 ${token}`),
    "TLS key": readFileSync(join(directory, "privkey.pem"), "utf8").split("\n")[1] ?? "",
    webhook: webhookSecret,
  };
}

function checkLogs(logs: readonly string[], secrets: Readonly<Record<string, string>>): void {
  const leaks = logs.flatMap((log) => {
    const output = readFileSync(log, "utf8");
    const names = Object.entries(secrets).filter(([, secret]) => output.includes(secret));
    return names.map(([name]) => `${log} has the ${name}`);
  });
  assert.deepEqual(leaks, []);
}
