/** Checks the archiving metric against a real archiver. */
import { execFileSync } from "node:child_process";
import { chmodSync, mkdtempDisposableSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { MetricsRegistry, silentLogger } from "@mobilecoin-ts/service";
import { expect, onTestFinished, test } from "vitest";
import { ArchivingMonitor } from "../../../packages/fog/recovery/src/archiving-monitor.ts";
import { postgres as connect } from "../../../packages/fog/recovery/src/postgres.ts";
import {
  hasPostgres,
  postgresProgram,
  temporaryPostgres,
} from "../../testkit/postgres/temporary-postgres.ts";

const psql = (url: string, ...statements: string[]) =>
  execFileSync(postgresProgram("psql"), ["-XAtq", url, ...statements.flatMap((sql) => ["-c", sql])], {
    encoding: "utf8",
  }).trim();

/** Returns a function that checks a database as a role without privileges, and returns the metric. */
function watch(url: string, stallSeconds?: number) {
  const metrics = new MetricsRegistry();
  const monitor = new ArchivingMonitor(silentLogger, metrics, stallSeconds);
  return async () => {
    await using sql = connect({ url: url.replace("postgres@", "fog@") });
    await monitor.check(sql);
    return Number(/^fog_recovery_db_archiving_failing (\d)/m.exec(await metrics.text())?.[1]);
  };
}

function startDatabase(directory?: string) {
  const postgres = temporaryPostgres(directory, {
    settings: ["fsync = off", "archive_mode = on", "archive_command = ''"],
  });
  const run = (...statements: string[]) => psql(postgres.url, ...statements);
  run("CREATE ROLE fog LOGIN");
  const archiveWith = (command: string) =>
    run(
      `ALTER SYSTEM SET archive_command = '${command}'`,
      "SELECT pg_reload_conf()",
      "SELECT pg_create_restore_point('test')",
      "SELECT pg_switch_wal()",
    );
  return Object.assign(postgres, { run, archiveWith });
}

test.skipIf(!hasPostgres())("archiving fails from a failed attempt until a success", async () => {
  using database = startDatabase();
  const { run, archiveWith } = database;
  const read = watch(database.url);
  const expectSoon = (value: number, command: string) => {
    // The archiver may use its previous command for a segment, so each attempt adds another.
    const attempt = () => {
      archiveWith(command);
      return read();
    };
    return expect.poll(attempt, { interval: 500 }).toBe(value);
  };
  expect(await read()).toBe(0);
  await expectSoon(1, "false");
  await expectSoon(0, "true");
  await expectSoon(1, "false");

  for (const privilege of ["SELECT ON pg_stat_archiver", "EXECUTE ON FUNCTION pg_stat_get_archiver"]) {
    run(`REVOKE ${privilege} FROM PUBLIC`);
    expect(await read(), privilege).toBe(0);
    run(`GRANT ${privilege} TO PUBLIC`);
    expect(await read(), privilege).toBe(1);
  }

  // An empty command pauses the archiver, so no new failure follows the reset.
  archiveWith("");
  await expect
    .poll(() => {
      run("SELECT pg_stat_reset_shared('archiver')");
      return read();
    })
    .toBe(0);
  await expectSoon(1, "false");

  run("SET allow_system_table_mods = on", "ALTER VIEW pg_stat_archiver RENAME TO hidden");
  expect(await read()).toBe(0);
  run("SET allow_system_table_mods = on", "ALTER VIEW hidden RENAME TO pg_stat_archiver");
  expect(await read()).toBe(1);

  database.stop();
  expect(await read(), "during an outage").toBe(1);
});

test.skipIf(!hasPostgres()).for(["no file", "a segment"])(
  "a command that never exits is reported, after the archiver has finished %s",
  async (earlier) => {
    using directory = mkdtempDisposableSync(join(tmpdir(), "wal-archiving-"));
    chmodSync(directory.path, 0o755);
    const blocker = join(directory.path, "hangs");
    using database = startDatabase();
    const { run, archiveWith } = database;
    const command = `while [ -e ${blocker} ]; do sleep 0.1; done`;
    const waitForArchiver = () =>
      expect.poll(() => run("SELECT count(*) FROM pg_ls_archive_statusdir() WHERE name ~ 'ready'")).toBe("0");
    const read = watch(database.url, 0);
    const readPatiently = watch(database.url, 3_600);
    if (earlier === "a segment") {
      archiveWith(command);
      await waitForArchiver();
    }
    expect(await read(), "while idle").toBe(0);

    writeFileSync(blocker, "");
    archiveWith(command);
    expect(await read()).toBe(1);
    expect(await readPatiently(), "before the limit").toBe(0);
    expect(run("SELECT failed_count FROM pg_stat_archiver")).toBe("0");

    rmSync(blocker);
    await expect.poll(read).toBe(0);
  },
);

test.skipIf(!hasPostgres())("old failures do not count once a server no longer archives", async () => {
  // A server with its own directory stops cleanly, which keeps its statistics.
  const directory = mkdtempSync(join(tmpdir(), "wal-archiving-"));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  using database = startDatabase(directory);
  const read = watch(database.url);
  database.archiveWith("false");
  await expect.poll(read).toBe(1);
  const restart = (mode: string) => {
    database.run(`ALTER SYSTEM SET archive_mode = ${mode}`);
    database.stop();
    database.start();
    expect(database.run("SELECT failed_count > 0 FROM pg_stat_archiver")).toBe("t");
  };

  restart("off");
  expect(await read()).toBe(0);

  writeFileSync(join(directory, "standby.signal"), "");
  restart("on");
  expect(database.run("SELECT pg_is_in_recovery()")).toBe("t");
  expect(await read()).toBe(0);
  restart("always");
  expect(await read()).toBe(1);
});
