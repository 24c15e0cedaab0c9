/** Takes Fog live with the playbook, loses its machines, and checks that a wallet still finds every payment. */
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import type { Checks, Sandbox } from "../sandbox/sandbox.ts";
import { Ansible } from "./ansible.ts";
import { checkTimelines } from "./archive.ts";
import { listMoveChecks, listPatroniChecks } from "./external-database.ts";
import { FogUser } from "./fog-user.ts";
import type { Handover } from "./handover.ts";
import { checkAlerts, checkLogs, repeatRun, waitForSilence, withoutChanges } from "./inspection.ts";
import { keepSite } from "./keep.ts";
import { HOST_DIRECTORY, type Machine, STORAGE_MOUNT } from "./machine.ts";
import { createSite, type Site } from "./site.ts";

const CHECKS = { playbook: listChecks, patroni: listPatroniChecks, move: listMoveChecks };

/** Boots the machines, and returns the checks. If the site is kept for manual use, it never returns. */
export async function playbookScenario(sandbox: Sandbox, handover: Handover): Promise<Checks> {
  const site = await sandbox.supervise(() => createSite(sandbox, handover));
  if (handover.isKept) return keepSite(site, handover.pidFile);
  return sandbox.supervise(() => CHECKS[handover.scenario](sandbox, site));
}

function listChecks(sandbox: Sandbox, site: Site): Checks {
  const { first, second, spare } = site;
  const ansible = new Ansible(site, sandbox.logs);
  const user = new FogUser(sandbox, site);
  let machines = [first, second];
  let secrets: Record<string, string> = {};

  return Object.entries({
    "a run on blank machines without fog_create fails, and changes nothing": () =>
      withoutChanges(machines, () => ansible.expectRejection("add -e fog_create=true")),

    "fog_create takes Fog live": async () => {
      await ansible.complete("fog_create");
      secrets = await readSecrets(site, first);
    },

    "a Fog wallet finds its payments": () => user.receive(2),

    "each machine's alerts reach the webhook": () => checkAlerts(sandbox, site),

    "a second run changes and restarts nothing": () => repeatRun(ansible, machines),

    "fog_create is rejected once the Fog exists": () =>
      withoutChanges(machines, () => ansible.expectRejection("shows that a Fog exists", "fog_create")),

    "a blank second machine rejoins": async () => {
      await second.replace();
      await ansible.complete();
      await user.receive(2);
    },

    "the second machine does not continue without the confirmation, or while the first runs the database":
      () =>
        withoutChanges(machines, async () => {
          await ansible.expectRejection("add -e fog_old_machines_are_off=true", "fog_continue_on=second");
          await ansible.expectRejection(
            "is running the database",
            "fog_continue_on=second",
            "fog_old_machines_are_off",
          );
        }),

    "the first machine is lost during payments, and Fog continues on the second": async () => {
      const { count, longestGapSeconds } = await user.receiveDuring(async () => {
        await first.powerOff();
        site.pointDomainAt(second);
        await ansible.complete("fog_continue_on=second", "fog_old_machines_are_off");
      });
      sandbox.progress(`found all ${count} payments; users could not be paid for ${longestGapSeconds} s`);
      await second.run("test -f /etc/cron.d/fog-backup");
    },

    "the old machine boots again, but starts no database and does not write to the archive": async () => {
      await first.boot();
      await waitForRetirement(sandbox, first);
      const log = await first.run("cat /var/log/postgresql/postgresql-15-main.log");
      assert.doesNotMatch(log, /database system was interrupted/);
      await user.receive(1);
      await waitForArchive(sandbox, second);
      checkTimelines(site.storage, 2);
      await first.powerOff();
    },

    "an ordinary run joins a blank machine at another address, and the database stays": async () => {
      await spare.boot();
      machines = [spare, second];
      site.writeInventory(spare, second);
      await ansible.complete();
      await spare.run("test ! -e /var/lib/postgresql/15/main");
      const rules = await second.query("SELECT address FROM pg_hba_file_rules WHERE type = $$hostssl$$");
      assert.deepEqual(rules.split("\n"), [spare.address, second.address]);
      await user.receive(1);
    },

    "the lost machine leaves no alert": () => waitForSilence(sandbox, machines),

    "with emptied storage, the database restarts, and a run sets the storage up again": async () => {
      await second.run(`find ${STORAGE_MOUNT} -mindepth 1 -delete && systemctl restart postgresql@15-main`);
      await user.receive(1);
      await ansible.complete();
    },

    "the second machine freezes, and Fog continues on the first": async () => {
      // Without its watchdog, the old database keeps running after the freeze, and tries to archive its WAL.
      await second.run("systemctl stop fog-primary");
      second.setFrozen(true);
      site.pointDomainAt(spare);
      await ansible.complete("fog_continue_on=first", "fog_old_machines_are_off");
      await user.receive(1);
    },

    "the frozen machine returns, cannot write to the archive, and stops its database and its host":
      async () => {
        second.setFrozen(false);
        await second.query("SELECT pg_stat_reset_shared($$archiver$$), txid_current(), pg_switch_wal()");
        await sandbox.eventually(async () =>
          assert.equal(await second.query("SELECT failed_count > 0 FROM pg_stat_archiver"), "t"),
        );
        await assert.rejects(
          second.run(`runuser -u postgres -- sh ${STORAGE_MOUNT}/back-up.sh`),
          /Nothing was written/,
        );
        await second.run("systemctl start fog-primary");
        await waitForRetirement(sandbox, second);
        checkTimelines(site.storage, 3);
      },

    "an ordinary run joins the returned machine again": async () => {
      await ansible.complete();
      await user.receive(1);
    },

    "the database archives its WAL": () => waitForArchive(sandbox, spare),

    "after both machines are lost, a rebuild without the confirmation is rejected": async () => {
      await Promise.all(machines.map((machine) => machine.replace()));
      await withoutChanges(machines, () =>
        ansible.expectRejection("add -e fog_old_machines_are_off=true", "fog_rebuild"),
      );
    },

    "both machines are rebuilt with the same secrets": async () => {
      await ansible.complete("fog_rebuild", "fog_old_machines_are_off");
      const rebuilt = await readSecrets(site, spare);
      // The URL has the database's new address.
      assert.deepEqual(rebuilt, { ...secrets, "encoded database URL": rebuilt["encoded database URL"] });
      secrets["encoded URL of the moved database"] = rebuilt["encoded database URL"] ?? "";
      checkTimelines(site.storage, 4);
    },

    "a new wallet finds every payment": () => user.checkBalance(),

    "the wallet receives and sends again": async () => {
      await user.receive(1);
      await user.spend();
    },

    "a run after the rebuild changes and restarts nothing": () => repeatRun(ansible, machines),

    "Ansible printed no secret": () => checkLogs(ansible.logs, secrets),
  });
}

/** Waits until a superseded machine has stopped its database, its host and its alerts, and has kept its data. */
function waitForRetirement(sandbox: Sandbox, machine: Machine): Promise<void> {
  return sandbox.eventually(async () => {
    await machine.run(
      "ls /var/lib/postgresql/superseded/*/data/PG_VERSION && test ! -e /etc/cron.d/fog-backup",
    );
    const processes = await machine.run("ps -eo user:20=");
    assert.doesNotMatch(processes, /postgres|mobilecoin|prometheus/);
  });
}

/** Waits until every earlier commit is archived. It forces no WAL switch, because a real outage would not. */
async function waitForArchive(sandbox: Sandbox, machine: Machine): Promise<void> {
  const current = await machine.query("SELECT pg_walfile_name(pg_current_wal_insert_lsn())");
  await sandbox.eventually(async () => {
    const archived = await machine.query("SELECT last_archived_wal FROM pg_stat_archiver");
    assert.ok(archived >= current, `expected ${current} to be archived, got ${archived}`);
  });
}

/** Returns each secret by its name. Ansible transfers files in base64, so that form of each file is included. */
async function readSecrets(
  { directory, webhookSecret }: Site,
  machine: Machine,
): Promise<Record<string, string>> {
  const url = "/etc/mobilecoin/database.url";
  const token = `${HOST_DIRECTORY}/token`;
  return {
    "database password": new URL(await machine.run(`cat ${url}`)).password,
    "encoded database URL": await machine.run(`base64 --wrap 0 ${url}`),
    token: await machine.run(`cat ${token}`),
    "encoded token": await machine.run(`base64 --wrap 0 ${token}`),
    "TLS key": readFileSync(join(directory, "privkey.pem"), "utf8").split("\n")[1] ?? "",
    webhook: webhookSecret,
  };
}
