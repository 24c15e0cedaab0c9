/** Runs Go live's HAProxy configuration as both machines do, in front of stand-ins for the hosts and for Certbot. */
import { spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { mkdtempDisposableSync, readFileSync, writeFileSync } from "node:fs";
import { createServer as createHttpServer } from "node:http";
import { createServer, get } from "node:https";
import { Socket } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import { connect } from "node:tls";
import { describe, expect, test } from "vitest";
import { freePorts } from "../../../packages/node/service/src/run/free-ports.ts";
import { selfSigned } from "../../../packages/node/service/src/testing/self-signed.ts";
import { FOG_DEPLOY } from "./playbook-tasks.ts";

const MACHINES = ["127.0.0.1", "127.0.0.2"] as const;
const PORTS = [443, 8443, 80, 8402, 8404, 8801, 8800];
const listClients = (prefix: string) => Array.from({ length: 12 }, (_, index) => `${prefix}.${index + 1}`);

async function startMachines() {
  await using resources = new AsyncDisposableStack();
  const directory = resources.use(mkdtempDisposableSync(join(tmpdir(), "fog-balancer-"))).path;
  const ports = await freePorts(PORTS.length);
  const findPort = (port: number) => ports[PORTS.indexOf(port)] ?? 0;
  const { cert, key } = selfSigned("localhost");
  writeFileSync(join(directory, "ca.pem"), cert);

  const failing = new Set<string>();
  const stalled = new Set<string>();
  for (const address of MACHINES) {
    const host = createServer({ cert, key }, (_, response) => {
      if (!stalled.has(address)) response.writeHead(failing.has(address) ? 503 : 200).end(address);
    });
    host.keepAliveTimeout = 0;
    const certbot = createHttpServer(({ url = "" }, response) =>
      response.writeHead(url.endsWith(address) ? 200 : 404).end(),
    );
    await once(resources.use(host).listen(findPort(8443), address), "listening");
    resources.defer(() => host.closeAllConnections());
    await once(resources.use(certbot).listen(findPort(8402), address), "listening");
  }

  const startProxy = (address: string) => {
    const [FIRST, SECOND] = MACHINES;
    const OTHER = address === FIRST ? SECOND : FIRST;
    const settings: Record<string, string> = { DOMAIN: "localhost", FIRST, SECOND, ADDRESS: address, OTHER };
    // 127.10.0.0/16 stands in for the private networks.
    const config = readFileSync(join(FOG_DEPLOY, "haproxy.cfg"), "utf8")
      .replaceAll(/\$\{(\w+)}/g, (_, name: string) => settings[name] ?? "")
      .replace(/ +user .*\n +group .*/, "  maxconn 100")
      .replace(/ca-file \S+/g, "ca-file ca.pem")
      .replace("10.0.0.0/8", "127.10.0.0/16")
      .replaceAll("bind :", `bind ${address}:`)
      .replaceAll(/(?<=127\.0\.0\.\d):(\d+)/g, (_, port: string) => `:${findPort(Number(port))}`);
    writeFileSync(join(directory, address), config);
    return running.use(spawn("haproxy", ["-db", "-f", address], { cwd: directory, stdio: "ignore" }));
  };
  const findHost = (machine: string, localAddress: string) =>
    new Promise<string>((resolve, reject) => {
      const tls = { ca: cert, servername: "localhost" };
      get({ ...tls, host: machine, port: findPort(443), localAddress, agent: false }, (response) =>
        resolve(text(response)),
      ).on("error", reject);
    });
  const running = resources.move();
  return {
    failing,
    stalled,
    /** Opens a connection through a machine, and returns it with the host that has responded on it. */
    async keepConnection(machine: string, localAddress: string) {
      const socket = new Socket().connect({ host: machine, port: findPort(443), localAddress });
      const connection = connect({ socket, ca: cert, servername: "localhost" }).setEncoding("utf8");
      running.defer(() => void connection.destroy());
      connection.write("GET / HTTP/1.1\r\nHost: localhost\r\n\r\n");
      const [response] = await once(connection, "data");
      // HAProxy closes a connection with a reset.
      connection.on("error", () => undefined);
      return { connection, host: MACHINES.find((address) => String(response).includes(address)) ?? "" };
    },
    findPort,
    startProxy,
    /** Returns the hosts that the clients reach through a machine. */
    findHosts: async (machine: string, clients: readonly string[]) =>
      new Set(await Promise.all(clients.map((client) => findHost(machine, client)))),
    [Symbol.asyncDispose]: () => running.disposeAsync(),
  };
}

describe.runIf(process.platform === "linux" && spawnSync("haproxy", ["-v"]).status === 0)("HAProxy", () => {
  const [first, second] = MACHINES;

  test("keeps a wallet on its host through either machine, also after the other machine returns", async () => {
    await using machines = await startMachines();
    const { failing, findHosts, startProxy } = machines;
    const wallets = listClients("127.1.0");
    failing.add(second);
    startProxy(first);
    await expect.poll(() => findHosts(first, wallets)).toEqual(new Set([first]));

    failing.clear();
    startProxy(second);
    let round = 0;
    for (const machine of MACHINES)
      await expect
        .poll(() => findHosts(machine, listClients(`127.2.${round++ % 256}`)))
        .toEqual(new Set(MACHINES));
    for (const machine of [second, first])
      expect(await findHosts(machine, wallets)).toEqual(new Set([first]));
  });

  test.for([
    { state: "stalled", isClosed: true },
    { state: "failing", isClosed: false },
  ] as const)(
    "moves a wallet from a $state host, and closes its connections only if that host cannot",
    async ({ state, isClosed }) => {
      await using machines = await startMachines();
      const wallet = "127.3.0.1";
      machines.startProxy(first);
      await expect.poll(() => machines.findHosts(first, listClients("127.1.0"))).toEqual(new Set(MACHINES));
      const { connection, host } = await machines.keepConnection(first, wallet);

      machines[state].add(host);
      const other = host === first ? second : first;
      await expect
        .poll(() => machines.findHosts(first, [wallet]), { timeout: 60_000 })
        .toEqual(new Set([other]));
      machines[state].clear();

      await expect.poll(() => connection.destroyed).toBe(isClosed);
      expect(await machines.findHosts(first, [wallet])).toEqual(new Set([other]));
    },
  );

  test("moves no wallet while its first checks are pending", async () => {
    await using machines = await startMachines();
    machines.startProxy(first);
    const wallets = listClients("127.1.0");
    await expect.poll(() => machines.findHosts(first, wallets), { interval: 1 }).toBeDefined();
    const endsAt = performance.now() + 2_000;
    while (performance.now() < endsAt)
      expect(await machines.findHosts(first, wallets)).toEqual(new Set(MACHINES));
  });

  test("sends all connections from a balancer's private addresses to one host", async () => {
    await using machines = await startMachines();
    machines.startProxy(first);
    await expect.poll(() => machines.findHosts(first, listClients("127.1.0"))).toEqual(new Set(MACHINES));
    expect((await machines.findHosts(first, listClients("127.10.0"))).size).toBe(1);
  });

  test("finds a challenge through either machine while both renew their certificates", async () => {
    await using machines = await startMachines();
    for (const machine of MACHINES) {
      machines.startProxy(machine);
      const request = async (token: string) =>
        (await fetch(`http://${machine}:${machines.findPort(80)}/.well-known/acme-challenge/${token}`))
          .status;
      await expect.poll(() => request("unknown")).toBe(404);
      for (const token of [first, first, second, second]) expect(await request(token)).toBe(200);
    }
  });
});
