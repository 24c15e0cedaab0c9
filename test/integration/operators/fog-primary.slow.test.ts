/** Runs `fog-primary.sh` on machines that share their storage. Stand-ins replace systemd, PostgreSQL and the network. */
import { execFileSync } from "node:child_process";
import { existsSync, mkdirSync, renameSync, rmSync, symlinkSync } from "node:fs";
import { describe, expect, test } from "vitest";
import { ScriptedMachine } from "./scripted-machine.ts";

const DATA = "var/lib/postgresql/15/main/PG_VERSION";
const RECORD = "mnt/fog-backup/primary";

class Machine extends ScriptedMachine {
  constructor(address: string, storageOwner?: Machine) {
    super({
      // This is the query to the other machine.
      bash: 'ROOT=$(cat "$ROOT/other") && exec sh "$ROOT/deploy/fog/fog-primary.sh" respond',
      pgrep: '[ -e "$ROOT/running" ]',
      pg_ctlcluster: '[ -n "$IS_STUCK" ] || rm "$ROOT/running"',
      mountpoint: '[ -z "$IS_UNMOUNTED" ]',
      pgbackrest: ":",
      systemctl: ":",
    });
    this.write("etc/mobilecoin/primary/settings", `DOMAIN=fog.test ADDRESS=${address} OTHER=other PORT=0`);
    this.write("var/lib/mobilecoin-fog/fog.toml", "");
    for (const path of ["run/postgresql", "mnt"]) mkdirSync(this.locate(path), { recursive: true });
    if (storageOwner === undefined) mkdirSync(this.locate("mnt/fog-backup"));
    else symlinkSync(storageOwner.locate("mnt/fog-backup"), this.locate("mnt/fog-backup"));
  }

  primary(command: string, variables: Record<string, string> = {}) {
    return this.run(["deploy/fog/fog-primary.sh", ...command.split(" ")], variables);
  }

  /** Sets the machine that responds at the other address. */
  connect(other: Machine | undefined): void {
    this.write("other", other?.root ?? this.locate("off"));
  }

  /** Claims the database and then creates it, as a restore does. */
  takeOver(): void {
    expect(this.primary("claim --other-is-off").status).toBe(0);
    this.write(DATA, "15");
  }

  mayStart(): boolean {
    return this.primary("check-start").status === 0;
  }

  mayWrite(): boolean {
    const write = `pgbackrest --repo1-path=${this.locate("mnt/fog-backup/repository")} archive-push`;
    return this.primary("pgbackrest archive-push").calls.includes(write);
  }
}

/** Returns two hosts without a record, of which the first has the database, and a third machine. */
function createSite() {
  const machines = new DisposableStack();
  const first = machines.use(new Machine("10.0.0.11"));
  const second = machines.use(new Machine("10.0.0.12", first));
  const third = machines.use(new Machine("10.0.0.11", first));
  first.write(DATA, "15");
  first.connect(second);
  return {
    first,
    second,
    third,
    recordFirst() {
      expect(first.primary("claim").stderr).toBe("");
      expect(second.primary("apply").status).toBe(0);
    },
    loseRecord: () => renameSync(first.locate(RECORD), first.locate("lost-record")),
    restoreRecord: () => renameSync(first.locate("lost-record"), first.locate(RECORD)),
    [Symbol.dispose]: () => machines.dispose(),
  };
}

describe.runIf(process.platform === "linux")("fog-primary", () => {
  test("only the recorded machine starts and writes, even if another has its address", () => {
    using site = createSite();
    const { first, third } = site;
    expect([first.mayStart(), first.mayWrite()]).toEqual([false, false]);
    site.recordFirst();
    expect([first.mayStart(), first.mayWrite()]).toEqual([true, true]);
    expect(first.primary("claim").stdout).toBe("unchanged\n");

    third.takeOver();
    expect([first.mayStart(), first.mayWrite()]).toEqual([false, false]);
    expect([third.mayStart(), third.mayWrite()]).toEqual([true, true]);
    for (const command of ["check-start", "claim --other-is-off"])
      expect(first.primary(command).stderr).toContain("not the recorded copy");
  });

  test("a claim makes PostgreSQL's starts check the record", () => {
    using site = createSite();
    const options = "etc/postgresql/15/main/pg_ctl.conf";
    site.first.write(options, "Debian's options");
    site.first.write("etc/mobilecoin/primary/pg_ctl.conf", "the guard's options");
    site.recordFirst();
    expect(site.first.read(options)).toBe("the guard's options");
  });

  test("a claim supersedes earlier ones even if every record of them is lost", () => {
    using site = createSite();
    const { first, third } = site;
    first.write("etc/mobilecoin/primary/claim", "fog.test 1000 10.0.0.11 ab");
    third.takeOver();
    expect(third.mayWrite()).toBe(true);
    first.primary("apply");
    expect(existsSync(first.locate(DATA))).toBe(false);
  });

  test("a superseded machine stops its database and its host, keeps the data, and then confirms starts", () => {
    using site = createSite();
    const { first, second } = site;
    site.recordFirst();
    first.write("running", "");
    second.takeOver();

    expect(first.primary("apply", { IS_STUCK: "1" }).stderr).toContain("still running");
    expect(existsSync(first.locate(DATA))).toBe(true);
    expect(first.primary("apply").calls).toContain("systemctl disable --now mobilecoin-fog");
    expect(Object.keys(first.readTree("var/lib/postgresql"))).toEqual([
      expect.stringMatching(/^superseded\/\d+\/data/),
    ]);
    expect(first.primary("apply").calls).toEqual([]);

    site.loseRecord();
    second.connect(first);
    expect([first.mayStart(), second.mayStart()]).toEqual([false, true]);
  });

  test("a machine that cannot reach the storage learns from the other one that it is superseded", () => {
    using site = createSite();
    const { first, second } = site;
    site.recordFirst();
    second.takeOver();
    site.loseRecord();
    expect(first.mayStart()).toBe(false);
    second.write("running", "");
    first.primary("apply");
    expect(existsSync(first.locate(DATA))).toBe(false);
  });

  test("without the record, a database keeps running and writes nothing", () => {
    using site = createSite();
    const { first } = site;
    site.recordFirst();
    site.loseRecord();
    first.connect(undefined);
    first.write("running", "");
    expect(first.primary("apply").status).toBe(0);
    expect([existsSync(first.locate("running")), first.mayWrite()]).toEqual([true, false]);
  });

  test("without the record, a start needs the confirmation of a machine that knows this database and runs none", () => {
    using site = createSite();
    const { first, second, third } = site;
    site.recordFirst();
    site.loseRecord();
    expect(first.mayStart()).toBe(true);

    second.write("running", "");
    expect(first.mayStart()).toBe(false);
    rmSync(second.locate("running"));
    second.write(DATA, "15");
    expect(first.mayStart()).toBe(false);
    for (const other of [third, undefined]) {
      first.connect(other);
      expect(first.mayStart()).toBe(false);
    }
  });

  test("a postponed start is repeated once it is confirmed, but a stopped database stays stopped", () => {
    using site = createSite();
    const { first } = site;
    const isStarted = () => first.primary("apply").calls.some((call) => call.startsWith("systemctl start"));
    site.recordFirst();
    site.loseRecord();
    first.connect(undefined);
    expect([first.mayStart(), isStarted()]).toEqual([false, false]);
    site.restoreRecord();
    expect([isStarted(), first.mayStart(), isStarted()]).toEqual([true, true, false]);
  });

  test("storage that hangs delays a start and fails a write", () => {
    using site = createSite();
    const { first } = site;
    site.recordFirst();
    site.loseRecord();
    execFileSync("mkfifo", [first.locate(RECORD)]);
    expect([first.mayStart(), first.mayWrite()]).toEqual([true, false]);
  });

  test("a missing record is recreated only with the other machine's agreement, or the confirmation that it is off", () => {
    using site = createSite();
    const { first, second, third } = site;
    site.recordFirst();
    site.loseRecord();
    expect(first.primary("claim", { IS_UNMOUNTED: "1" }).stderr).toContain("Nothing is mounted");
    site.recordFirst();
    expect(first.mayWrite()).toBe(true);

    site.loseRecord();
    rmSync(third.locate("var/lib/mobilecoin-fog/fog.toml"));
    second.write(DATA, "15");
    for (const other of [second, third, undefined]) {
      first.connect(other);
      expect(first.primary("claim").stderr).toContain("has not agreed");
    }
    expect(first.primary("claim --other-is-off").status).toBe(0);
    expect(first.mayWrite()).toBe(true);
  });

  test("storage that rejects the record blocks neither a start nor the next attempt", () => {
    using site = createSite();
    const { first } = site;
    site.recordFirst();
    site.loseRecord();
    const obstacle = first.locate(`${RECORD}.next.new`);
    mkdirSync(obstacle);
    expect(first.primary("claim").status).not.toBe(0);
    expect(first.mayStart()).toBe(true);
    rmSync(obstacle, { recursive: true });
    site.recordFirst();
    expect(first.mayWrite()).toBe(true);
  });

  test("a superseded database can be reinstated after a failed restore", () => {
    using site = createSite();
    const { first, second } = site;
    site.recordFirst();
    expect(second.primary("claim --other-is-off").status).toBe(0);
    first.primary("apply");
    expect(first.mayStart()).toBe(false);

    first.takeOver();
    expect([first.mayStart(), first.mayWrite()]).toEqual([true, true]);
    expect([second.mayStart(), second.mayWrite()]).toEqual([false, false]);
  });

  test("the first record is not created while the other machine is silent", () => {
    using site = createSite();
    site.first.connect(undefined);
    expect(site.first.primary("claim").stderr).toContain("has not agreed");
  });

  test("a takeover needs the confirmation, and fails while the other machine runs the database", () => {
    using site = createSite();
    const { first, second, third } = site;
    second.connect(third);
    expect(second.primary("claim").stderr).toContain("has not agreed");
    second.connect(first);
    site.recordFirst();
    expect(second.primary("claim").stderr).toContain("has not agreed");
    first.write("running", "");
    expect(second.primary("claim --other-is-off").stderr).toContain("is running a database");
    expect(first.mayWrite()).toBe(true);
  });

  test("an outdated record neither stops the primary nor revives its predecessor", () => {
    using site = createSite();
    const { first, second } = site;
    site.recordFirst();
    const outdated = first.read(RECORD);
    second.takeOver();
    first.write(RECORD, outdated);
    second.primary("apply");
    expect([existsSync(second.locate(DATA)), first.mayStart()]).toEqual([true, false]);
    first.primary("apply");
    expect([existsSync(first.locate(DATA)), first.mayWrite()]).toEqual([false, false]);
  });

  test.for([
    "",
    "garbage",
    "other.test 99999999999 10.0.0.21 ab",
    "fog.test 99999999999 10.0.0.21",
    "fog.test 99999999999x 10.0.0.21 ab",
  ])("the record %j stops only writes", (text) => {
    using site = createSite();
    const { first } = site;
    site.recordFirst();
    first.write(RECORD, text);
    first.primary("apply");
    expect([existsSync(first.locate(DATA)), first.mayStart(), first.mayWrite()]).toEqual([true, true, false]);
  });
});

test.runIf(process.platform === "linux")(
  "use-database.sh changes only the address and the name check, and only in the built-in database's URL",
  () => {
    using machine = new ScriptedMachine({});
    const file = "var/lib/mobilecoin-fog/fog.toml";
    const format = (address: string, mode: string) =>
      `archives = ["http://a@10.0.0.11:80/"]\ndatabase = "postgres://fog:ab@${address}:5432/fog?sslmode=${mode}&sslrootcert=${machine.locate("etc/mobilecoin/database.pem")}"\n`;
    const use = (address: string) => machine.run(["deploy/fog/use-database.sh", address]).stdout;
    machine.write(file, format("10.0.0.11", "verify-full"));
    expect(use("10.0.0.11")).toBe("unchanged\n");
    for (const address of ["10.0.0.1", "10.0.0.11"]) {
      use(address);
      expect(machine.read(file)).toBe(format(address, "verify-ca"));
    }

    for (const [own, other] of [
      [":5432", ":5432,10.0.0.22:5432"],
      ["10.0.0.21", "db.internal"],
      ["database.pem", "ca.pem"],
      ["database.pem", "database.pem&target_session_attrs=read-write"],
      ["/fog?", "/recovery?"],
    ] as const) {
      const config = format("10.0.0.21", "verify-full").replace(own, other);
      machine.write(file, `${config}# ${format("10.0.0.21", "verify-full").split("\n")[1]}\n`);
      expect(use("10.0.0.11")).toBe("unchanged\n");
      expect(machine.read(file)).toContain(config);
    }
  },
);
