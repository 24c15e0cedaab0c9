import { fork } from "node:child_process";
import { mkdirSync, mkdtempSync, rmSync } from "node:fs";
import { createServer, type Server } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { freePorts, isFree } from "@mobilecoin-ts/service/ports";
import { afterAll, beforeAll, describe, expect, onTestFinished, test, vi } from "vitest";
import { stopDevnet } from "./control/command-devnet.ts";
import { Devnet } from "./devnet.ts";
import { DEFAULT_PORTS, portOf, type ServiceUrls, settledUrls } from "./fog/service-urls.ts";
import { findBasePort, listPorts, moveToBasePort } from "./plan/base-port.ts";
import { DEVNET_BLOCK_VERSION } from "./plan/choose-plan.ts";
import type * as networkPlan from "./plan/network-plan.ts";
import { makeNetworkPlan, settleNetworkPlan } from "./plan/network-plan.ts";
import type { NetworkPlan, NodePlan } from "./plan/plan-types.ts";
import { takeNodeFile } from "./state/node-file.ts";

/** A hook that runs between finding free ports and listening on them. */
let afterPortProbe: ((plan: NetworkPlan) => Promise<void>) | undefined;

vi.mock("./plan/network-plan.ts", async (importOriginal) => {
  const original = await importOriginal<typeof networkPlan>();
  const settleNetworkPlan: typeof original.settleNetworkPlan = async (...args) => {
    const plan = await original.settleNetworkPlan(...args);
    await afterPortProbe?.(plan);
    return plan;
  };
  return { ...original, settleNetworkPlan };
});

function listen(port: number, host = "127.0.0.1"): Promise<Server> {
  return new Promise((resolve, reject) => {
    const server = createServer().once("error", reject);
    server.listen(port, host, () => resolve(server));
  });
}

async function expectNoListeners(nodes: readonly NodePlan[]): Promise<void> {
  const ports = nodes.flatMap(({ clientPort, peerPort, adminPort }) => [clientPort, peerPort, adminPort]);
  expect(await Promise.all(ports.map(isFree))).toEqual(ports.map(() => true));
}

describe.each([
  { where: "this process", processes: false, topology: "dense2", failing: "node1" },
  { where: "separate processes", processes: true, topology: "single", failing: "node0" },
])("a network of nodes in $where", ({ processes, topology, failing }) => {
  let dataDir: string;
  beforeAll(() => {
    dataDir = mkdtempSync(join(tmpdir(), "devnet-start-"));
  });
  afterAll(() => rmSync(dataDir, { recursive: true, force: true }));

  test("reports why a node fails to start, leaves none running, and starts once the cause is fixed", async () => {
    // Avoid the default ports, which every network tries first.
    const { nodes } = await settleNetworkPlan(makeNetworkPlan(dataDir, topology, DEVNET_BLOCK_VERSION), true);
    const blockingPath = join(dataDir, "nodes", failing, "sealed-block-signing-key");
    mkdirSync(blockingPath, { recursive: true });
    await expect(Devnet.start(dataDir, { processes })).rejects.toMatchObject({
      code: "NodeFailed",
      message: expect.stringContaining(`${failing} did not start: EISDIR`),
    });
    await expectNoListeners(nodes);

    rmSync(blockingPath, { recursive: true });
    const devnet = await Devnet.start(dataDir, { processes });
    await expect(stopDevnet(dataDir)).rejects.toThrow("did not stop");
    const status = await devnet.status();
    // A node that is restarting when the network stops is stopped too.
    await devnet.stopNode(failing);
    const started = devnet.startNode(failing);
    await devnet.close();
    await started;
    await expectNoListeners(devnet.plan.nodes);
    expect(status.every(({ running }) => running)).toBe(true);
  });

  test("moves to other ports if one is taken between probing and listening", async () => {
    let blockingServer: Server | undefined;
    let port = 0;
    afterPortProbe = async ({ nodes }) => {
      port = nodes[0]?.peerPort ?? 0;
      afterPortProbe = undefined;
      blockingServer = await listen(port);
    };
    await using devnet: Devnet = await Devnet.start(dataDir, {
      processes,
      onStopRequest: () => void devnet.close(),
    });
    blockingServer?.close();
    expect(devnet.plan.nodes.map(({ peerPort }) => peerPort)).not.toContain(port);
    expect((await devnet.status()).every(({ running }) => running)).toBe(true);

    expect(await stopDevnet(dataDir)).toBe(true);
    await expectNoListeners(devnet.plan.nodes);
    // A stale record can name an unrelated process, such as this one.
    takeNodeFile(dataDir, { pid: process.pid, port, token: "stale" });
    expect(await stopDevnet(dataDir)).toBe(false);
  });

  if (processes)
    test("leaves no nodes running if its process dies during startup", async () => {
      const entry = fileURLToPath(new URL("./nodes/node-process.ts", import.meta.url));
      const node = fork(entry, [dataDir, "node0"], { stdio: ["ignore", "ignore", "ignore", "ipc"] });
      const ended = new Promise((resolve) => node.once("exit", resolve));
      node.disconnect();
      await ended;
    });
});

test("a port that is in use on ::1 is not free", async ({ skip }) => {
  const [port = 0] = await freePorts(1);
  await using _ = await listen(port, "::1").catch(() => skip("no IPv6 loopback"));
  expect(await isFree(port)).toBe(false);
});

describe("each service gets its own port", () => {
  const wanted = { basePort: undefined, anyPorts: true, walletService: true, webApps: false };
  const countPorts = (urls: ServiceUrls) =>
    new Set(Object.values(urls).flatMap((url) => (url === undefined ? [] : [portOf(url)]))).size;
  const SERVICE_COUNT = Object.keys(DEFAULT_PORTS).length;

  test("if a random port is drawn again", async () => {
    const first = Math.random();
    using random = vi.spyOn(Math, "random");
    for (let i = 0; i < SERVICE_COUNT; i++) random.mockReturnValueOnce(first);
    expect(countPorts(await settledUrls(undefined, wanted))).toBe(SERVICE_COUNT);
  });

  test("if the saved plan assigns a port twice, and Fog addresses stay the same", async () => {
    const saved = await settledUrls(undefined, wanted);
    const urls = await settledUrls({ ...saved, app: saved.fogReport, fogView: saved.fogLedger }, wanted);
    expect(countPorts(urls)).toBe(SERVICE_COUNT);
    expect(urls.fogReport).toBe(saved.fogReport);
  });
});

test("a base port moves every port, unless one is unusable or Fog addresses would change", async () => {
  const dataDir = mkdtempSync(join(tmpdir(), "devnet-ports-"));
  onTestFinished(() => rmSync(dataDir, { recursive: true }));
  // This range is below the one that `freePorts` uses.
  const plan = await moveToBasePort(makeNetworkPlan(dataDir, "dense2", DEVNET_BLOCK_VERSION), 9700);
  expect(plan.nodes[1]).toMatchObject({ clientPort: 9713, peerPort: 9714, adminPort: 9715 });
  const wanted = { basePort: findBasePort(plan), anyPorts: false, walletService: true, webApps: true };
  const services = await settledUrls(undefined, wanted);
  for (const url of Object.values(services)) expect(url).toMatch(/:970\d/);

  await moveToBasePort({ ...plan, services }, 9700);
  await expect(moveToBasePort({ ...plan, services }, 9800)).rejects.toThrow("contain port 9702");
  await using _ = await listen(9715);
  await expect(moveToBasePort(plan, 9700)).rejects.toThrow("port 9715 is in use");
  expect(() => listPorts(5990, 1)).toThrow("port 6000");
  expect(() => listPorts(65_530, 1)).toThrow("invalid base port");
});

test("without Fog, the home page says why there is no tour, until the network stops", async () => {
  const dataDir = mkdtempSync(join(tmpdir(), "devnet-no-fog-"));
  onTestFinished(() => rmSync(dataDir, { recursive: true }));
  // This range is below the one that `freePorts` uses.
  const basePort = 9900;
  const { app } = await settledUrls(undefined, {
    basePort,
    anyPorts: false,
    walletService: false,
    webApps: true,
  });
  {
    await using _ = await Devnet.start(dataDir, {
      topology: "single",
      fog: false,
      basePort,
      webApps: dataDir,
    });
    expect(await (await fetch(app)).text()).toContain("started with <code>--no-fog</code>");
    expect((await fetch(`${app}/network.json`)).status).toBe(404);
  }
  expect(await isFree(portOf(app))).toBe(true);
});
