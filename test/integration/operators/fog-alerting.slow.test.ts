import { mkdirSync, statSync, utimesSync } from "node:fs";
import { describe, expect, test } from "vitest";
import { parse } from "yaml";
import { ScriptedMachine } from "./scripted-machine.ts";

describe.runIf(process.platform === "linux")("configure-alerts.sh", () => {
  const CONFIGURATION = "etc/prometheus/alertmanager.yml";

  function createMachine(): ScriptedMachine {
    const machine = new ScriptedMachine({
      amtool: 'grep -q "url: .https:" "$2"',
      promtool: ":",
      envsubst: "cat",
      // Only root can select the group.
      install: '[ "$3" != -g ] || set -- "$1" "$2" "$5" "$6"; PATH=$SYSTEM_PATH exec install "$@"',
    });
    for (const name of ["default", "prometheus"])
      mkdirSync(machine.locate(`etc/${name}`), { recursive: true });
    return machine;
  }

  function configure(machine: ScriptedMachine, webhook: string) {
    const addresses = { FIRST: "192.0.2.11", SECOND: "192.0.2.12", ADDRESS: "192.0.2.11" };
    return machine.run(["deploy/fog/configure-alerts.sh"], { ...addresses, ALERT_WEBHOOK: webhook });
  }

  test("Alertmanager binds only loopback, so it starts before the private address exists", () => {
    using machine = createMachine();
    expect(configure(machine, "https://pager.invalid/hook").status).toBe(0);
    const flags = machine.read("etc/default/prometheus-alertmanager").match(/--[^ "]+/g);
    expect(flags).toEqual(["--web.listen-address=127.0.0.1:9093", "--cluster.listen-address="]);
  });

  test("stores the webhook unchanged and privately, and keeps it if its replacement is invalid", () => {
    using machine = createMachine();
    const url = "https://pager.invalid/a'b\"c\\n$(d)`e`&f#g";
    expect(configure(machine, url).status).toBe(0);
    expect(parse(machine.read(CONFIGURATION)).receivers).toEqual([
      { name: "operator", webhook_configs: [{ url }] },
      { name: "heartbeat", webhook_configs: [] },
      { name: "nobody" },
    ]);
    expect(statSync(machine.locate(CONFIGURATION)).mode & 0o777).toBe(0o640);

    const before = machine.readTree("etc");
    for (const invalid of ["https://pager.invalid/secret\nb", "secret"]) {
      const { status, stdout, stderr } = configure(machine, invalid);
      expect(status).toBe(1);
      expect(stdout + stderr).not.toContain("secret");
      expect(machine.readTree("etc")).toEqual(before);
    }
  });
});

describe.runIf(process.platform === "linux")("backup.cron", () => {
  const WEEKLY = /^0 3 \* \* 0$/;
  const HOURLY = /^\d+ \* \* \* \*$/;
  const BOOT = /^@reboot$/;

  function createMachine(): ScriptedMachine {
    const machine = new ScriptedMachine({
      amtool: ":",
      pgbackrest: '[ -z "$HANG" ] || exec sleep infinity; [ -z "$FAIL" ]',
      // This shortens the time limit of a job that hangs.
      timeout:
        'shift 3; [ -z "$HANG" ] || exec env PATH="$SYSTEM_PATH" timeout -s KILL 0.1 env PATH="$PATH" "$@"; exec "$@"',
    });
    machine.write("mnt/fog-backup/back-up.sh", '[ -z "$KILL" ] || kill -KILL $PPID; pgbackrest backup');
    machine.write("mnt/fog-backup/check-archive.sh", '[ -z "$GAP" ] || exit 10; pgbackrest check');
    return machine;
  }

  /** Runs the jobs whose schedule matches, as cron does, and returns their calls. */
  function runJobs(machine: ScriptedMachine, schedule: RegExp, variables: Record<string, string> = {}) {
    const table = machine.read("deploy/fog/backup.cron");
    const settings = Object.fromEntries(
      [...table.matchAll(/^(\w+)=(.*)$/gm)].map(([, name, value]) => [name, value]),
    );
    return [...table.matchAll(/^([\d*@].*?) postgres (.*)$/gm)]
      .filter(([, times = ""]) => schedule.test(times))
      .flatMap(([, , command = ""]) => {
        // Cron ends a command at a percent sign.
        expect(command).not.toContain("%");
        return machine.run(["-c", command], { ...settings, ...variables }).calls;
      });
  }

  const sendAlerts = (machine: ScriptedMachine) => runJobs(machine, /^\* \* \* \* \*$/);

  test("a failed backup's alert is sent every minute until a backup succeeds", () => {
    using machine = createMachine();
    runJobs(machine, WEEKLY);
    runJobs(machine, BOOT);
    expect(sendAlerts(machine)).toEqual([]);

    runJobs(machine, WEEKLY, { FAIL: "1" });
    runJobs(machine, HOURLY);
    runJobs(machine, BOOT);
    const [, start = "", end = ""] =
      /add FogBackupFailed .*--start=(\S+) --end=(\S+)$/.exec(sendAlerts(machine).join()) ?? [];
    expect(Date.parse(end) - Date.parse(start)).toBeGreaterThanOrEqual(600_000);

    runJobs(machine, WEEKLY);
    expect(sendAlerts(machine)).toEqual([]);
  });

  test("only a complete, later backup by an operator clears the alert", () => {
    using machine = createMachine();
    const addFile = (name: string, offsetSeconds: number) => {
      const path = `mnt/fog-backup/repository/backup/fog/${name}`;
      const time = statSync(machine.locate("home/fog-backup.full.failed")).mtimeMs / 1000 + offsetSeconds;
      machine.write(path, "");
      utimesSync(machine.locate(path), time, time);
      runJobs(machine, HOURLY);
    };
    runJobs(machine, WEEKLY, { FAIL: "1" });
    addFile("earlier/backup.manifest", -60);
    addFile("later/backup.manifest.copy", 60);
    expect(sendAlerts(machine)).toHaveLength(1);
    addFile("later/backup.manifest", 60);
    expect(sendAlerts(machine)).toEqual([]);
  });

  test("a backup that a restart has interrupted raises the alert", () => {
    using machine = createMachine();
    runJobs(machine, WEEKLY, { KILL: "1" });
    expect(sendAlerts(machine)).toEqual([]);
    runJobs(machine, BOOT);
    expect(sendAlerts(machine)).toHaveLength(1);
  });

  test.for([WEEKLY, HOURLY])("a job at %s raises the alert if the storage hangs", (schedule) => {
    using machine = createMachine();
    runJobs(machine, schedule, { HANG: "1" });
    expect(sendAlerts(machine)).toHaveLength(1);
  });

  test("only a gap starts a backup, and raises the alert until one succeeds", () => {
    using machine = createMachine();
    expect(runJobs(machine, HOURLY)).not.toContain("pgbackrest backup");
    expect(runJobs(machine, HOURLY, { FAIL: "1" })).not.toContain("pgbackrest backup");
    runJobs(machine, HOURLY);

    expect(runJobs(machine, HOURLY, { GAP: "1", FAIL: "1" })).toContain("pgbackrest backup");
    expect(sendAlerts(machine)).toHaveLength(1);
    expect(runJobs(machine, HOURLY, { GAP: "1" })).toContain("pgbackrest backup");
    expect(sendAlerts(machine)).toEqual([]);
  });

  test("a failed check raises the alert until a check passes", () => {
    using machine = createMachine();
    runJobs(machine, HOURLY, { FAIL: "1" });
    expect(sendAlerts(machine)).toHaveLength(1);
    runJobs(machine, HOURLY);
    expect(sendAlerts(machine)).toEqual([]);
  });
});
