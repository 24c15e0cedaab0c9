import { spawn } from "node:child_process";
import { once } from "node:events";
import { readFileSync, renameSync } from "node:fs";
import { join } from "node:path";
import { parseNetwork } from "@mobilecoin-ts/sdk";
import { mobilecoinImage, precompile, SERVICE_USER } from "../images/mobilecoin-image.ts";
import { postgresImage } from "../images/stand-ins.ts";
import { Payments } from "../payment.ts";
import { Container } from "../sandbox/container.ts";
import { Operator } from "../sandbox/operator.ts";
import type { Checks, Sandbox } from "../sandbox/sandbox.ts";
import { Machine } from "./machine.ts";

const DATABASE_URL = "postgres://fog:practice@localhost/recovery";
const HOST_DATABASE_URL = "postgres://fog:practice@localhost/postgres";
/** The admin ports of the example. */
const ADMIN_PORTS = [8001, 8002, 8800, 7222, 7225, 7226, 7227, 7228, 7229];

/** Starts the systemd example as the manual describes, and uses the network. */
export function* systemdScenario(sandbox: Sandbox): Checks {
  const directory = sandbox.newDirectory();
  const hostDescription = join(directory, "host-wallets.json");
  // The image has the package where a global installation puts it.
  const image = mobilecoinImage(sandbox);
  const machine = new Machine(sandbox, image);
  const operator = new Operator(sandbox, {
    image,
    tools: { systemctl: (args) => machine.systemctl(args) },
    directory,
    mounts: machine.mounts,
  });
  yield [
    "the manual creates the network's files",
    () => Promise.all([operator.createNetworkFiles(), precompile(sandbox, image), startDatabase(sandbox)]),
  ];
  yield [
    "the manual starts the node's units",
    async () => {
      await operator.follow("systemd.md#describe-the-node");
      await operator.follow("deployment.md#generate-the-configuration");
      await operator.follow("systemd.md#start-a-node");
    },
  ];
  yield [
    "the manual starts a Fog host",
    async () => {
      await operator.follow("systemd.md#start-fog", { DATABASE_URL: HOST_DATABASE_URL });
      renameSync(join(directory, "wallets.json"), hostDescription);
    },
  ];
  yield [
    "the manual starts separate Fog servers",
    () => operator.follow("systemd.md#start-separate-fog-servers", { DATABASE_URL }),
  ];
  yield ["HAProxy starts with the example's configuration", () => startProxy(sandbox)];
  const payments = new Payments(sandbox, directory);
  yield ["a Fog account receives a payment", () => payments.fromTreasury()];
  yield ["phones find it through one Fog URL", () => payments.checkPhones("insecure-fog://localhost:3220")];
  yield ["that account pays another Fog account", () => payments.fromFogAccount()];
  yield [
    "that account pays a user of the Fog host",
    () => payments.fromFogAccount(parseNetwork(readFileSync(hostDescription, "utf8"))),
  ];
  yield ["every server serves its metrics on loopback", () => scrapeServers(sandbox)];
  yield ["every unit stops gracefully", () => machine.shutDown()];
}

/** Requests the metrics of every server. @throws if an admin port does not serve them. */
async function scrapeServers(sandbox: Sandbox): Promise<void> {
  for (const port of ADMIN_PORTS) {
    await sandbox.eventually(async () => {
      const metrics = await (await fetch(`http://127.0.0.1:${port}/metrics`)).text();
      if (!metrics.includes("# TYPE")) throw new Error(`port ${port} does not serve metrics`);
    });
  }
}

/** Starts HAProxy, which exits with the sandbox. */
async function startProxy(sandbox: Sandbox): Promise<void> {
  const configuration = join(sandbox.deploy, "systemd/example/haproxy.cfg");
  const proxy = spawn("haproxy", ["-db", "-f", configuration], { stdio: ["ignore", "ignore", "inherit"] });
  proxy.unref();
  await once(proxy, "spawn");
  await sandbox.eventually(() => fetch("http://localhost:3220/", { method: "HEAD" }));
}

/** Starts the PostgreSQL server that the manual expects the machine to have. */
async function startDatabase(sandbox: Sandbox): Promise<void> {
  const image = postgresImage(sandbox.newDirectory(), SERVICE_USER);
  const server = new Container(sandbox, {
    name: "postgres",
    image,
    command: image.cmd,
    env: {
      POSTGRES_USER: "fog",
      POSTGRES_PASSWORD: "practice",
      POSTGRES_DB: "recovery",
      PGDATA: "/tmp/data",
    },
    mounts: [{ source: sandbox.newDirectory(), target: "/var/run/postgresql", isWritable: true }],
    user: SERVICE_USER,
    group: SERVICE_USER,
    workingDirectory: "/",
    isRootReadOnly: false,
  }).keepRunning();
  await sandbox.eventually(() =>
    server.exec(["pg_isready", "--host=localhost", "--username=fog", "--dbname=recovery"]),
  );
}
