import { execFileSync, spawnSync } from "node:child_process";
import { existsSync, mkdtempSync, readdirSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";

/** The directory in which Debian installs each version of PostgreSQL. On other systems, the programs must be on the PATH. */
const DEBIAN_VERSIONS = "/usr/lib/postgresql";

/** The default port, which only determines the name of the socket. */
const PORT = 5432;

/** Returns whether the PostgreSQL server programs are installed. */
export function hasPostgres(): boolean {
  return existsSync(DEBIAN_VERSIONS) || spawnSync("pg_ctl", ["--version"]).status === 0;
}

export interface TemporaryPostgres extends Disposable {
  readonly url: string;
  /**
   * Starts a streaming replica and stops it again, so that it lacks everything that is committed afterwards. `promote`
   * crashes the primary and promotes the replica at the primary's address.
   */
  startLaggingReplica(): { promote(): void };
}

/**
 * Starts a PostgreSQL server with the default durability settings and returns its URL. The server listens only on a Unix
 * socket in a temporary directory, which is removed when the server is disposed of or the process is interrupted.
 *
 * @param dataDirectory An existing directory in which the data persists. By default, the data is removed too.
 */
export function temporaryPostgres(dataDirectory?: string): TemporaryPostgres {
  const version = existsSync(DEBIAN_VERSIONS) ? readdirSync(DEBIAN_VERSIONS).sort().at(-1) : undefined;
  const directory = mkdtempSync(join(tmpdir(), "fog-bench-postgres-"));
  let primary = dataDirectory ?? join(directory, "data");
  // PostgreSQL does not run as root.
  const isRoot = process.getuid?.() === 0;
  const run = (name: string, data: string, ...options: string[]): void => {
    const program = version === undefined ? name : join(DEBIAN_VERSIONS, version, "bin", name);
    const [command, ...prefix] = isRoot ? ["runuser", "-u", "postgres", "--", program] : [program];
    execFileSync(command, [...prefix, "-D", data, ...options], {
      cwd: directory,
      stdio: ["ignore", "ignore", "inherit"],
    });
  };
  const started = new Set<string>();
  const start = (data: string, port: number): void => {
    run("pg_ctl", data, "-w", "-l", "log", "-o", `-k ${directory} -p ${port} -c listen_addresses=`, "start");
    started.add(data);
  };
  const stop = (data: string): void => {
    run("pg_ctl", data, "-w", "-m", data === dataDirectory ? "fast" : "immediate", "stop");
    started.delete(data);
  };
  using resources = new DisposableStack();
  resources.defer(() => rmSync(directory, { recursive: true, force: true }));
  if (isRoot) execFileSync("chown", ["postgres", directory, dataDirectory ?? directory]);
  if (!existsSync(join(primary, "PG_VERSION"))) run("initdb", primary, "-U", "postgres", "-A", "trust");
  start(primary, PORT);
  resources.defer(() => started.forEach(stop));

  const running = resources.move();
  const onInterrupt = () => {
    running.dispose();
    process.exit(130);
  };
  process.once("SIGINT", onInterrupt);
  running.defer(() => process.off("SIGINT", onInterrupt));
  return {
    url: `postgres://postgres@/postgres?host=${directory}`,
    startLaggingReplica() {
      const replica = mkdtempSync(join(directory, "replica-"));
      if (isRoot) execFileSync("chown", ["postgres", replica]);
      run("pg_basebackup", replica, "-h", directory, "-U", "postgres", "-R", "-c", "fast", "--no-sync");
      start(replica, PORT + 1);
      stop(replica);
      return {
        promote() {
          stop(primary);
          primary = replica;
          start(primary, PORT);
          run("pg_ctl", primary, "-w", "promote");
        },
      };
    },
    [Symbol.dispose]: () => running.dispose(),
  };
}
