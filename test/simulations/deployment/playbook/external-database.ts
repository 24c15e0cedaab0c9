/** The scenarios of a Fog whose database is a Patroni cluster, and whose domain has a record for each machine. */
import assert from "node:assert/strict";
import type { Checks, Sandbox } from "../sandbox/sandbox.ts";
import { Ansible } from "./ansible.ts";
import { listUpgradeChecks } from "./enclave-upgrade.ts";
import { FogUser } from "./fog-user.ts";
import { checkAlerts, checkLogs, repeatRun, withoutChanges } from "./inspection.ts";
import { type Machine, STORAGE_MOUNT } from "./machine.ts";
import { Patroni } from "./patroni.ts";
import { PaymentFlow } from "./payment-flow.ts";
import type { Site } from "./site.ts";

const MAX_PAYING_SECONDS = 30;
const MAX_ARRIVAL_SECONDS = 90;

/** Goes live on Patroni, and loses one machine at a time without any intervention. */
export async function listPatroniChecks(sandbox: Sandbox, site: Site): Promise<Checks> {
  const { first, second } = site;
  const machines = [first, second];
  const patroni = await Patroni.start(sandbox, site);
  const ansible = new Ansible(site, sandbox.logs);
  const user = new FogUser(sandbox, site);
  const flow = new PaymentFlow(sandbox, user);
  site.pointDomainAt(first, second);
  site.changeSettings(patroni.settings);

  const expectShortOutage = async (event: string, run: () => Promise<void>) => {
    const { payments, payingSeconds, arrivalSeconds } = await flow.measure(run);
    const summary = `${event}: of ${payments} payments, the slowest took ${payingSeconds} s to send, and ${arrivalSeconds} s to arrive`;
    sandbox.progress(summary);
    assert.ok(payingSeconds <= MAX_PAYING_SECONDS && arrivalSeconds <= MAX_ARRIVAL_SECONDS, summary);
  };
  const loseAndReturn = async (machine: Machine, description: string) => {
    await expectShortOutage(`${description} is lost`, () => machine.vanish());
    await expectShortOutage(`${description} returns`, async () => {
      await machine.boot();
      await patroni.waitUntilComplete();
      await waitForStatus(sandbox, machines);
    });
  };

  return Object.entries({
    "Patroni's default settings are rejected before any change": () =>
      withoutChanges(machines, () =>
        ansible.expectRejection("synchronous_standby_names is empty", "fog_create"),
      ),

    "with the published settings, fog_create takes Fog live, and installs no database": async () => {
      await patroni.applyPublishedSettings();
      await ansible.complete("fog_create");
      await checkNoDatabase(machines);
      for (const machine of machines) await machine.run("test ! -e /usr/lib/postgresql");
      await user.receive(1);
      await flow.prepare();
    },

    "payments continue while Patroni's leader is lost, and while it returns": async () =>
      loseAndReturn(await patroni.findLeader(), "the leader"),

    "payments continue while the first machine is lost, and while it returns": () =>
      loseAndReturn(first, "the first machine"),

    "payments continue while the second machine is lost, and while it returns": () =>
      loseAndReturn(second, "the second machine"),

    "each machine's alerts reach the webhook": () => checkAlerts(sandbox, site),

    "a second run changes and restarts nothing": () => repeatRun(ansible, machines),

    ...Object.fromEntries(
      listUpgradeChecks(sandbox, { site, machines, ansible, user, whilePaying: expectShortOutage }),
    ),

    "Ansible printed no secret": () => checkLogs(ansible.logs, listSecrets(patroni)),
  });
}

/** Moves a Fog from the built-in database to Patroni, and then replaces a machine. */
export async function listMoveChecks(sandbox: Sandbox, site: Site): Promise<Checks> {
  const { first, second } = site;
  const machines = [first, second];
  const patroni = await Patroni.start(sandbox, site);
  const ansible = new Ansible(site, sandbox.logs);
  const user = new FogUser(sandbox, site);

  return Object.entries({
    "a Fog runs on the built-in database": async () => {
      await Promise.all([ansible.complete("fog_create"), patroni.applyPublishedSettings()]);
      await user.receive(2);
    },

    "fog_database_url alone does not replace the built-in database": async () => {
      site.changeSettings(patroni.settings);
      await withoutChanges(machines, () => ansible.expectRejection("Move to an external database"));
    },

    "after a failed move, Fog continues on the built-in database": async () => {
      // The copy cannot create the table whose name this type has.
      const leader = await patroni.findLeader();
      await leader.query("CREATE TYPE ingress_keys AS (id int)", "fog");
      await assert.rejects(ansible.complete("fog_move_database"), /still use the built-in database/);
      await leader.query("DROP TYPE ingress_keys", "fog");
      await user.receive(1);
    },

    "the database moves during payments, and loses none": async () => {
      const { count, longestGapSeconds } = await user.receiveDuring(async () => {
        await ansible.complete("fog_move_database");
      });
      sandbox.progress(`found all ${count} payments; users could not be paid for ${longestGapSeconds} s`);
      await checkNoDatabase(machines);
      site.pointDomainAt(first, second);
    },

    "a blank first machine joins the second": async () => {
      await first.replace();
      await ansible.complete();
      await user.receive(1);
    },

    "Ansible printed no secret": () => checkLogs(ansible.logs, listSecrets(patroni)),
  });
}

/** Checks that the machines run no database, database backup or fog-primary, and that their hosts are backed up. */
async function checkNoDatabase(machines: readonly Machine[]): Promise<void> {
  for (const machine of machines) {
    assert.doesNotMatch(await machine.run("ps -eo args="), /postgres|fog-primary/);
    await machine.run(`test ! -e /etc/cron.d/fog-backup && test ! -e /usr/local/sbin/fog-primary &&
      tar -xOf ${STORAGE_MOUNT}/host-${machine.address}.tar ./fog.toml | grep -q @db1,`);
  }
}

/** Waits until no host's status has a problem, which includes that either could take over. */
async function waitForStatus(sandbox: Sandbox, machines: readonly Machine[]): Promise<void> {
  const status = "runuser -u mobilecoin -- mobilecoin fog status --dir /var/lib/mobilecoin-fog";
  for (const machine of machines) await sandbox.eventually(() => machine.run(`cd / && ${status} >&2`));
}

function listSecrets({ password }: Patroni): Record<string, string> {
  return { "database password": password.replace(/\W+$/, "") };
}
