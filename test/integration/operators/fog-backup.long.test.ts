import { beforeEach, expect, test } from "vitest";
import { readProcedure } from "../../testkit/cli/procedure.ts";
import { type DebianCluster, hasDebianBackupTools, startDebianCluster } from "./debian-cluster.ts";
import { EXPIRY_WINDOW, FogSite, listUris, stop } from "./fog-site.ts";

/** Returns the guide's two procedures, with a temporary mount point and a shorter `archive_timeout`. */
function readGuide({ directory }: DebianCluster) {
  const adapt = (commands: string) =>
    commands.replaceAll("/mnt/fog-backup", `${directory}/backup`).replace("'60s'", "'1s'");
  const readSection = (link: string) =>
    readProcedure(link)
      .steps.map(({ commands }) => adapt(commands))
      .join("");
  return {
    backUp: readSection("../../deploy/fog/archive.md#archive-continuously"),
    restore: readSection("fog-restore-database.md#restore-from-the-archive"),
  };
}

function query(cluster: DebianCluster, sql: string): Promise<string> {
  return cluster.run(`psql --no-psqlrc --no-align --tuples-only --command "${sql}"`);
}

/** Waits until every commit is archived. It does not switch segments, so it depends on the guide's `archive_timeout`. */
async function waitForArchive(cluster: DebianCluster): Promise<void> {
  const segment = await query(cluster, "SELECT pg_walfile_name(pg_current_wal_lsn())");
  const sql = `SELECT last_archived_wal >= '${segment}' FROM pg_stat_archiver`;
  await expect.poll(() => query(cluster, sql), { interval: 500, timeout: 120_000 }).toBe("t");
}

beforeEach(({ skip }) => skip(!hasDebianBackupTools(), "needs pgBackRest and Debian's PostgreSQL"));

test("Android keeps every payment after the loss of the database's machine and every ingest server", async () => {
  await using cluster = await startDebianCluster();
  const { backUp, restore } = readGuide(cluster);
  await cluster.run(backUp);
  await using site = await FogSite.create(cluster);
  const old = await site.start("old");
  await old.client.activate();
  await site.flow(old, 9);
  const startBlock = site.blockCount;
  await stop(old);
  await waitForArchive(cluster);

  await cluster.crash();
  await cluster.run("rm -r etc lib log");
  await cluster.run(restore);

  const fresh = await site.start("fresh");
  expect(await site.restore("--new", listUris(fresh), "--yes")).toMatchObject({ status: 0 });
  expect(await site.database.missedBlockRanges()).toEqual([
    { startBlock, endBlock: startBlock + EXPIRY_WINDOW },
  ]);
  expect(await (await site.connect()).catchUp()).toEqual({ android: 900n, ios: 900n });
});

test("a restore preserves surviving files, ignores a rehearsal, and resumes archiving", async () => {
  await using cluster = await startDebianCluster();
  const { backUp, restore } = readGuide(cluster);
  await cluster.run(backUp);
  await cluster.run("echo 'work_mem = 7MB' | tee -a etc/*/main/postgresql.conf");
  await query(cluster, "CREATE TABLE writes AS SELECT 'real'");
  await waitForArchive(cluster);
  await cluster.crash();
  await expect(cluster.run(restore)).rejects.toThrow("because it contains files");

  await cluster.run("rm -r lib/main; chmod -R u-w backup");
  try {
    await cluster.run(restore.replace("--stanza=fog restore", "$& --archive-mode=off"));
  } finally {
    await cluster.run("chmod -R u+w backup");
  }
  expect(await query(cluster, "SHOW archive_mode")).toBe("off");
  await query(cluster, "INSERT INTO writes VALUES ('rehearsal')");
  await cluster.crash();

  await cluster.run("rm -r lib/main");
  await cluster.run(restore);
  expect(await query(cluster, "TABLE writes")).toBe("real");
  expect(await query(cluster, "SHOW work_mem")).toBe("7MB");
  // A backup fails unless its WAL reaches the archive.
  await cluster.run("sh backup/back-up.sh");
});

test("the check finds a gap in the archive until a full backup closes it", async () => {
  await using cluster = await startDebianCluster();
  const { backUp, restore } = readGuide(cluster);
  await cluster.run(backUp);
  const check = () => cluster.run("sh backup/check-archive.sh >/dev/null && echo 0 || echo $?");
  const replaceStorage = () =>
    cluster.run("cp -a copy older; mv backup $(mktemp -d -p .); mv -T older backup");
  await cluster.run("cp -a backup copy");
  await query(cluster, "CREATE TABLE writes AS SELECT 'after the copy'");
  expect(await check()).toBe("0");

  await replaceStorage();
  expect([await check(), await check()]).toEqual(["10", "10"]);
  await cluster.run("sh backup/back-up.sh");
  expect(await check()).toBe("0");

  await cluster.crash();
  await cluster.run("rm -r lib/main");
  await cluster.run(restore);
  expect(await query(cluster, "TABLE writes")).toBe("after the copy");
  // The restored database is on a new timeline.
  expect(await check()).toBe("10");
  await cluster.run("sh backup/back-up.sh");
  expect(await check()).toBe("0");

  await cluster.run("rm $(find backup/repository/archive -name '0*.zst' | sort | tail -n 1)");
  expect(await check()).toBe("10");
});
