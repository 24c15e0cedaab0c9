/** Runs the files that Go live installs with the real programs. The steps that need root, systemd, DNS or SGX do not run. */
import { execFileSync, spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { cpSync, mkdtempDisposableSync, readFileSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { RecoveryDatabase } from "@mobilecoin-ts/recovery";
import { expect, test } from "vitest";
import { freePorts } from "../../../packages/node/service/src/run/free-ports.ts";
import { hasDebianBackupTools, startDebianCluster } from "./debian-cluster.ts";

const DEPLOY = join(import.meta.dirname, "../../../deploy");
const SETTINGS: Readonly<Record<string, string>> = {
  DOMAIN: "localhost",
  FIRST: "127.0.0.1",
  SECOND: "127.0.0.2",
  ADDRESS: "127.0.0.1",
  OTHER: "127.0.0.2",
};

const read = (name: string) => readFileSync(join(DEPLOY, "fog", name), "utf8");
const isInstalled = (program: string) => spawnSync("sh", ["-c", `command -v ${program}`]).status === 0;

/** Returns a template as `envsubst` would fill it. */
const render = (name: string) =>
  read(name).replaceAll(/\$\{(\w+)}/g, (_, key: string) => SETTINGS[key] ?? "");

/** Starts an HTTP server that responds with each request's path. */
async function startEcho(host: string, port: number) {
  const server = createServer((request, response) => response.end(request.url)).listen(port, host);
  await once(server, "listening");
  return server;
}

test.skipIf(!hasDebianBackupTools())("the database accepts Fog only with TLS and its password", async () => {
  await using cluster = await startDebianCluster();
  const script = read("create-database.sh")
    .replace("runuser -u postgres -- ", "")
    .replace("chown postgres:", ":")
    .replaceAll(/\/etc\/(?=mobilecoin|systemd)/g, `${cluster.directory}/`);
  writeFileSync(join(cluster.directory, "create-database.sh"), script);
  const create = () =>
    cluster.run(`MC_FOG_DIR=host FIRST=${SETTINGS.FIRST} SECOND=${SETTINGS.SECOND} sh create-database.sh > /dev/null
      cat mobilecoin/database.url`);

  // Debian's default rules admit any role from loopback, which stands in for the private network here.
  await cluster.run("dropuser fog; sed -i '/^host /d' etc/*/main/pg_hba.conf");
  const url = await create();
  expect(await create()).toBe(url);

  // A restored machine has PostgreSQL's files and the host's directory, but may have nothing else.
  const readKey = () => cluster.run("cat etc/*/main/fog.key");
  const key = await readKey();
  await cluster.run("rm -r mobilecoin");
  await expect(create()).rejects.toThrow("already has a password");
  await cluster.run(`mkdir host; echo 'database = "${url}"' > host/fog.toml`);
  expect([await create(), await readKey()]).toEqual([url, key]);
  await cluster.run("sed -i 's/@/0@/' mobilecoin/database.url");
  await create();
  await cluster.run("pg_ctlcluster $(ls etc) main restart");

  await using database = RecoveryDatabase.onServer({ url, writable: true });
  await database.migrate();
  expect(await database.reports()).toEqual([]);
  const connect = (to: string) => cluster.run(`psql '${to}' --command 'SELECT 1'`);
  await expect(connect(url.replace("verify-full", "disable"))).rejects.toThrow("no pg_hba.conf entry");
  await expect(connect(url.replace("@", "0@"))).rejects.toThrow("password authentication failed");
});

test.skipIf(!isInstalled("haproxy"))("HAProxy relays only metrics and Certbot's challenges", async () => {
  using directory = mkdtempDisposableSync(join(tmpdir(), "fog-go-live-"));
  const documented = [443, 8443, 80, 8402, 8404, 8801, 8800];
  const ports = await freePorts(documented.length);
  const findPort = (port: number) => ports[documented.indexOf(port)] ?? 0;
  const config = render("haproxy.cfg")
    .replace(/ +user .*\n +group .*/, "  maxconn 100")
    .replaceAll("bind :", "bind 127.0.0.1:")
    .replaceAll(/(?<=127\.0\.0\.\d):(\d+)/g, (_, port: string) => `:${findPort(Number(port))}`);
  writeFileSync(join(directory.path, "haproxy.cfg"), config);

  await using _admin = await startEcho("127.0.0.1", findPort(8800));
  await using _secondCertbot = await startEcho("127.0.0.2", findPort(8402));
  using _proxy = spawn("haproxy", ["-db", "-f", "haproxy.cfg"], { cwd: directory.path, stdio: "ignore" });
  const request = async (port: number, path: string, method = "GET") =>
    (await fetch(`http://127.0.0.1:${findPort(port)}${path}`, { method })).status;

  await expect.poll(() => request(8801, "/metrics")).toBe(200);
  expect(await request(8801, "/metrics", "POST")).toBe(403);
  expect(await request(8801, "/")).toBe(403);
  expect(await request(80, "/metrics")).toBe(403);
  // The requests start at alternating machines.
  for (let i = 0; i < 4; i++) expect(await request(80, "/.well-known/acme-challenge/token")).toBe(200);
});

test.skipIf(!isInstalled("promtool"))("Prometheus accepts the configuration and loads the alerts", () => {
  using directory = mkdtempDisposableSync(join(tmpdir(), "fog-go-live-"));
  const file = join(directory.path, "prometheus.yml");
  writeFileSync(file, render("prometheus.yaml"));
  cpSync(join(DEPLOY, "monitoring/alerts.yaml"), join(directory.path, "alerts.yaml"));
  cpSync(join(DEPLOY, "fog/paging-rules.yaml"), join(directory.path, "paging-rules.yaml"));
  expect(execFileSync("promtool", ["check", "config", file], { encoding: "utf8" })).toMatch(
    /\d+ rules found/,
  );
});
