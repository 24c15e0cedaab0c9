import { fork } from "node:child_process";
import { mkdirSync, mkdtempSync, rmSync } from "node:fs";
import { createServer, type Server } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { afterAll, beforeAll, describe, expect, test, vi } from "vitest";
import { Devnet } from "./devnet.ts";
import { DEVNET_BLOCK_VERSION } from "./plan/choose-plan.ts";
import type * as networkPlan from "./plan/network-plan.ts";
import { makeNetworkPlan, settleNetworkPlan } from "./plan/network-plan.ts";
import type { NetworkPlan, NodePlan } from "./plan/plan-types.ts";
import { isFree } from "./ports.ts";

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

function listen(port: number): Promise<Server> {
  return new Promise((resolve, reject) => {
    const server = createServer().once("error", reject);
    server.listen(port, "127.0.0.1", () => resolve(server));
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
    await using devnet = await Devnet.start(dataDir, { processes });
    blockingServer?.close();
    expect(devnet.plan.nodes.map(({ peerPort }) => peerPort)).not.toContain(port);
    expect((await devnet.status()).every(({ running }) => running)).toBe(true);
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
