import { execFile, execFileSync, spawnSync } from "node:child_process";
import { cpSync, mkdtempDisposableSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { promisify } from "node:util";
import { freePorts } from "../../../packages/node/service/src/run/free-ports.ts";
import { hasPostgres, postgresProgram } from "../../testkit/postgres/temporary-postgres.ts";

/** Returns whether pgBackRest and Debian's PostgreSQL tools are installed. */
export function hasDebianBackupTools(): boolean {
  return (
    hasPostgres() && spawnSync("sh", ["-c", "pgbackrest version && command -v pg_createcluster"]).status === 0
  );
}

export interface DebianCluster extends AsyncDisposable {
  /** The URL of a role that can only log in because of an added line in `pg_hba.conf`. */
  readonly url: string;
  /** The working directory of `run`. The cluster's configuration is under `etc`, and its data is under `lib`. */
  readonly directory: string;
  /** Runs commands as the cluster's owner in a new `set -eu` shell, and returns their output. Throws if one fails. */
  run(commands: string): Promise<string>;
  /** Stops the server without a checkpoint, and without archiving its last WAL segment. */
  crash(): Promise<void>;
}

/** Creates and starts a temporary cluster with `pg_createcluster`. It listens only on a Unix socket. */
export async function startDebianCluster(): Promise<DebianCluster> {
  await using resources = new AsyncDisposableStack();
  const directory = resources.use(mkdtempDisposableSync(join(tmpdir(), "debian-cluster-"))).path;
  const data = join(directory, "lib", "main");
  const [port = 0] = await freePorts(1);

  // PostgreSQL does not run as root, and its user may be unable to read a program that was unpacked into the clone.
  const isRoot = process.getuid?.() === 0;
  const pgBackRest = execFileSync("sh", ["-c", "command -v pgbackrest"], { encoding: "utf8" }).trim();
  cpSync(pgBackRest, join(directory, "bin", "pgbackrest"), { dereference: true });
  if (isRoot) execFileSync("chown", ["-R", "postgres:", directory]);

  const env = {
    PATH: `${directory}/bin:/usr/bin:/bin:/usr/sbin:/sbin`,
    PG_CLUSTER_CONF_ROOT: join(directory, "etc"),
    PGBACKREST_SPOOL_PATH: join(directory, "spool"),
    PGDATABASE: "postgres",
  };
  const [shell, ...prefix] = isRoot ? ["runuser", "-u", "postgres", "--", "bash"] : ["bash"];
  const run = async (commands: string) => {
    const { stdout } = await promisify(execFile)(shell, [...prefix, "-euc", commands], {
      cwd: directory,
      env,
    });
    return stdout.trim();
  };
  const crash = async () => {
    await run(
      `[ ! -e ${data}/postmaster.pid ] || ${postgresProgram("pg_ctl")} stop --pgdata ${data} --mode immediate`,
    );
  };
  resources.defer(crash);

  await run(`version=$(ls /usr/lib/postgresql | tail -n 1)
    mkdir etc lib
    pg_createcluster $version main --datadir ${data} --socketdir ${directory} --port ${port} --logfile ${directory}/log \\
      --pgoption fsync=off --pgoption external_pid_file=${directory}/pid -- --no-sync
    echo "listen_addresses = ''" > etc/$version/main/conf.d/socket-only.conf
    sed -i '1i local all fog trust' etc/$version/main/pg_hba.conf
    pg_ctlcluster $version main start
    createuser --createdb fog`);

  const running = resources.move();
  return {
    url: `postgres://fog@/postgres?host=${directory}&port=${port}`,
    directory,
    run,
    crash,
    [Symbol.asyncDispose]: () => running.disposeAsync(),
  };
}
