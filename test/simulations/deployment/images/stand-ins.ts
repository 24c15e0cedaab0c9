import { appendFileSync, globSync } from "node:fs";
import { dirname, join } from "node:path";
import { addFile, baseImage, type Image, SOURCES } from "./image.ts";

/** Returns the directory of the PostgreSQL server programs, or undefined if they are not installed under `/usr`. */
export function postgresPrograms(): string | undefined {
  const initdb = globSync(["/usr/lib/postgresql/*/bin/initdb", "/usr/bin/initdb"]).sort().at(-1);
  return initdb === undefined ? undefined : dirname(initdb);
}

/** The first-start behavior of the official image, which requires a password for all TCP connections from other hosts. */
const POSTGRES_ENTRYPOINT = `#!/bin/bash -eu
if [ ! -e "$PGDATA/PG_VERSION" ]; then
  initdb --username="$POSTGRES_USER" --pwfile=<(echo "$POSTGRES_PASSWORD") --auth=trust --no-sync
  echo "host all all all scram-sha-256" >> "$PGDATA/pg_hba.conf"
  echo "CREATE DATABASE $POSTGRES_DB" | postgres --single postgres
fi
exec postgres -c listen_addresses=0.0.0.0 -c unix_socket_directories=/var/run/postgresql -c dynamic_shared_memory_type=mmap
`;

/** Creates a stand-in for the official PostgreSQL image that runs this machine's PostgreSQL as the given user. */
export function postgresImage(files: string, user: number): Image {
  const base = baseImage(files);
  appendFileSync(join(files, "etc/passwd"), `postgres:x:${user}:${user}::/tmp:/bin/sh\n`);
  addFile(files, "/usr/local/bin/docker-entrypoint.sh", POSTGRES_ENTRYPOINT);
  return {
    ...base,
    env: { PATH: `${postgresPrograms()}:${base.env.PATH}` },
    cmd: ["docker-entrypoint.sh"],
    stopSignal: "SIGINT",
  };
}

/**
 * Creates a stand-in for the SeaweedFS image. It runs SeaweedFS if `weed` is on the PATH, and otherwise `weed.ts`, which
 * emulates the commands that the manifests and the manual use.
 */
export function seaweedImage(files: string): Image {
  const base = baseImage(files);
  const target = "/usr/local/bin/weed";
  addFile(files, target, `#!/bin/sh\nexec node ${SOURCES}/test/simulations/deployment/images/weed.ts "$@"\n`);
  const installed = globSync((process.env.PATH ?? "").split(":").map((directory) => join(directory, "weed")));
  const mounts = [...base.mounts, ...installed.slice(0, 1).map((source) => ({ source, target }))];
  return { ...base, mounts, entrypoint: ["weed"] };
}
