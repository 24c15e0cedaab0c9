import { execFileSync, spawnSync } from "node:child_process";
import { appendFileSync, existsSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from "node:fs";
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

/** Returns the command that runs one of PostgreSQL's programs. */
export function postgresProgram(name: string): string {
  const version = existsSync(DEBIAN_VERSIONS) ? readdirSync(DEBIAN_VERSIONS).sort().at(-1) : undefined;
  return version === undefined ? name : join(DEBIAN_VERSIONS, version, "bin", name);
}

export interface TemporaryPostgresOptions {
  /** A TCP port on localhost to listen on, in addition to the Unix socket. */
  readonly port?: number;
  /** Lines to add to `postgresql.conf`. */
  readonly settings?: readonly string[];
  /** Files to write to the data directory, such as `pg_hba.conf` or `server.key`, by name. */
  readonly files?: Readonly<Record<string, string>>;
}

export interface TemporaryPostgres extends Disposable {
  readonly url: string;
  readonly socketDirectory: string;
  /** Stops the primary. */
  stop(): void;
  /** Starts the primary again. */
  start(): void;
  /** Starts a streaming replica without TLS on another port. `promote` makes it writable. */
  startStandby(port: number): { promote(): void };
  /**
   * Starts a streaming replica. `slot` names both its new replication slot and the replica. `promote` crashes the
   * primary and promotes the replica at the primary's address.
   */
  startReplica(options?: { readonly slot?: string }): { readonly url: string; stop(): void; promote(): void };
  /** Starts a replica without a slot and stops it again, so that it lacks everything that is committed afterwards. */
  startLaggingReplica(): { promote(): void };
}

/**
 * Starts a PostgreSQL server with the default durability settings and returns its URL. The server listens on a Unix
 * socket in a temporary directory, which is removed when the server is disposed of or the process is interrupted.
 *
 * @param dataDirectory An existing directory in which the data persists. By default, the data is removed too.
 */
export function temporaryPostgres(
  dataDirectory?: string,
  { port: tcpPort, settings = [], files = {} }: TemporaryPostgresOptions = {},
): TemporaryPostgres {
  const directory = mkdtempSync(join(tmpdir(), "fog-bench-postgres-"));
  const primaryPort = tcpPort ?? PORT;
  let primary = dataDirectory ?? join(directory, "data");
  // PostgreSQL does not run as root.
  const isRoot = process.getuid?.() === 0;
  const giveToServer = (...paths: string[]): void => {
    if (isRoot) execFileSync("chown", ["postgres", ...paths]);
  };
  const run = (name: string, data: string, ...options: string[]): void => {
    const program = postgresProgram(name);
    const [command, ...prefix] = isRoot ? ["runuser", "-u", "postgres", "--", program] : [program];
    execFileSync(command, [...prefix, "-D", data, ...options], {
      cwd: directory,
      stdio: ["ignore", "ignore", "inherit"],
    });
  };
  const started = new Set<string>();
  const start = (data: string, port: number, hasTcp: boolean): void => {
    const options = `-k ${directory} -p ${port} -c listen_addresses=${hasTcp ? "127.0.0.1,::1" : ""}`;
    run("pg_ctl", data, "-w", "-l", "log", "-o", options, "start");
    started.add(data);
  };
  const startPrimary = (): void => start(primary, primaryPort, tcpPort !== undefined);
  const stop = (data: string): void => {
    run("pg_ctl", data, "-w", "-m", data === dataDirectory ? "fast" : "immediate", "stop");
    started.delete(data);
  };
  const copyPrimary = (...options: string[]): string => {
    const replica = mkdtempSync(join(directory, "replica-"));
    giveToServer(replica);
    const source = ["-h", directory, "-p", String(primaryPort), "-U", "postgres"];
    run("pg_basebackup", replica, ...source, ...options, "-R", "-c", "fast", "--no-sync");
    return replica;
  };
  const formatUrl = (port: number) => `postgres://postgres@/postgres?host=${directory}&port=${port}`;
  let replicaCount = 0;
  const startReplica: TemporaryPostgres["startReplica"] = ({ slot } = {}) => {
    const replica = slot === undefined ? copyPrimary() : copyPrimary("-C", "-S", slot);
    appendFileSync(join(replica, "postgresql.auto.conf"), `cluster_name = '${slot ?? ""}'\n`);
    const port = primaryPort + ++replicaCount;
    start(replica, port, false);
    return {
      url: formatUrl(port),
      stop: () => stop(replica),
      promote() {
        stop(primary);
        if (started.has(replica)) stop(replica);
        primary = replica;
        startPrimary();
        run("pg_ctl", primary, "-w", "promote");
      },
    };
  };
  using resources = new DisposableStack();
  resources.defer(() => rmSync(directory, { recursive: true, force: true }));
  giveToServer(directory, dataDirectory ?? directory);
  if (!existsSync(join(primary, "PG_VERSION"))) {
    run(
      "initdb",
      primary,
      "-U",
      "postgres",
      "-A",
      "trust",
      ...(dataDirectory === undefined ? ["--no-sync"] : []),
    );
  }
  appendFileSync(join(primary, "postgresql.conf"), settings.map((line) => `${line}\n`).join(""));
  for (const [name, text] of Object.entries(files)) {
    writeFileSync(join(primary, name), text, { mode: 0o600 });
    giveToServer(join(primary, name));
  }
  startPrimary();
  resources.defer(() => started.forEach(stop));

  const running = resources.move();
  const onInterrupt = () => {
    running.dispose();
    process.exit(130);
  };
  process.once("SIGINT", onInterrupt);
  running.defer(() => process.off("SIGINT", onInterrupt));
  return {
    url: formatUrl(primaryPort),
    socketDirectory: directory,
    stop: () => stop(primary),
    start: startPrimary,
    startStandby(port) {
      const standby = copyPrimary();
      appendFileSync(join(standby, "postgresql.conf"), "ssl = off\n");
      start(standby, port, true);
      return { promote: () => run("pg_ctl", standby, "-w", "promote") };
    },
    startReplica,
    startLaggingReplica() {
      const replica = startReplica();
      replica.stop();
      return replica;
    },
    [Symbol.dispose]: () => running.dispose(),
  };
}
