import type { CronJob } from "kubernetes-types/batch/v1.js";
import type { Container } from "kubernetes-types/core/v1.js";
import { RESOURCES } from "./resources.ts";
import { type PodOptions, pod, restricted, service, statefulSet } from "./server.ts";
import type { Settings } from "./settings.ts";

const POSTGRES = "docker.io/library/postgres:17";
const OBJECT_STORE = "docker.io/chrislusf/seaweedfs:4.18";
const DATABASE = "recovery-database";

/** Returns the manifests for an in-cluster database and object store, for operators who have no external ones. */
export function storageObjects(settings: Settings): readonly object[] {
  return [...database(settings), backups(settings), ...objectStore(settings)];
}

function database(settings: Settings): object[] {
  const port = 5432;
  // During its first start, the image runs a temporary server that listens only on its Unix socket.
  const isReady = ["pg_isready", "--host=127.0.0.1", "--username=fog", "--dbname=recovery"];
  const server: Container = {
    name: "postgres",
    image: POSTGRES,
    env: [
      { name: "POSTGRES_USER", value: "fog" },
      { name: "POSTGRES_DB", value: "recovery" },
      { name: "PGDATA", value: "/var/lib/postgresql/data/server" },
    ],
    envFrom: [{ secretRef: { name: DATABASE } }],
    ports: [{ name: "postgres", containerPort: port }],
    // There is no liveness probe, because a restart would only interrupt crash recovery.
    readinessProbe: { exec: { command: isReady }, periodSeconds: 10, failureThreshold: 2, timeoutSeconds: 5 },
    volumeMounts: [
      { name: "data", mountPath: "/var/lib/postgresql/data" },
      { name: "run", mountPath: "/var/run/postgresql" },
    ],
  };
  const volumes = [{ name: "run", emptyDir: {} }];
  const options = {
    app: DATABASE,
    name: DATABASE,
    containers: [restricted(server, RESOURCES.postgres)],
    volumes,
  };
  return [
    statefulSet(settings, { ...options, disks: { data: "100Gi" } }),
    service(DATABASE, { postgres: port }),
  ];
}

/** Returns a CronJob that dumps the recovery database every night and retains the last seven dumps. */
function backups(settings: Settings): CronJob {
  const name = `${DATABASE}-backup`;
  const script = `set -e
file=/backups/recovery-$(date +%u).dump
pg_dump --format=custom --file="$file.new" "$DATABASE_URL"
mv "$file.new" "$file"`;
  const dump: Container = {
    name: "pg-dump",
    image: POSTGRES,
    command: ["sh", "-c", script],
    envFrom: [{ secretRef: { name: DATABASE } }],
    volumeMounts: [{ name: "backups", mountPath: "/backups" }],
  };
  const options: PodOptions = {
    app: name,
    name,
    containers: [restricted(dump, RESOURCES.small)],
    volumes: [{ name: "backups", persistentVolumeClaim: { claimName: "backups" } }],
    isJob: true,
  };
  return {
    apiVersion: "batch/v1",
    kind: "CronJob",
    metadata: { name },
    spec: {
      schedule: "17 3 * * *",
      concurrencyPolicy: "Forbid",
      jobTemplate: { spec: { template: pod(settings, options) } },
    },
  };
}

function objectStore(settings: Settings): object[] {
  const name = "object-store";
  const port = 8333;
  const server: Container = {
    name: "seaweedfs",
    image: OBJECT_STORE,
    args: ["server", "-s3", "-dir=/data", "-s3.config=/config/s3.json"],
    ports: [{ name: "s3", containerPort: port }],
    readinessProbe: { tcpSocket: { port }, periodSeconds: 10 },
    volumeMounts: [
      { name: "data", mountPath: "/data" },
      { name: "config", mountPath: "/config", readOnly: true },
    ],
  };
  const volumes = [{ name: "config", secret: { secretName: "object-store-users" } }];
  const options = { app: name, name, containers: [restricted(server, RESOURCES.seaweedfs)], volumes };
  return [statefulSet(settings, { ...options, disks: { data: "512Gi" } }), service(name, { s3: port })];
}
