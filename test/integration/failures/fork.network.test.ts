import { cpSync, readFileSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { mkdtempDisposable } from "node:fs/promises";
import { tmpdir, userInfo } from "node:os";
import { dirname, join } from "node:path";
import { createClient } from "@connectrpc/connect";
import { bytesToHex } from "@mobilecoin-ts/crypto";
import {
  Devnet,
  devnetAccount,
  NetworkAccess,
  type NetworkPlan,
  type NodePlan,
  nodeArchiveFolder,
  nodeLedgerFolder,
  peerResponderId,
} from "@mobilecoin-ts/devnet";
import { openWallet } from "@mobilecoin-ts/sdk";
import { grpcTransport } from "@mobilecoin-ts/service";
import { ServiceUri } from "@mobilecoin-ts/wire";
import { AdminAPI } from "@mobilecoin-ts/wire/gen/admin_pb";
import { BlockchainAPI } from "@mobilecoin-ts/wire/gen/consensus_common_pb";
import { Health, HealthCheckResponse_ServingStatus as Status } from "@mobilecoin-ts/wire/gen/health_pb";
import { afterEach, expect, test, vi } from "vitest";
import { hasHelm } from "../../../deploy/chart.ts";
import { Operator, readProcedure } from "../../testkit/cli/procedure.ts";
import { installCommand } from "../../testkit/cli/terminal.ts";
import { ofKind, readExample } from "../../testkit/kubernetes/manifests.ts";
import { hasPromtool } from "../../testkit/monitoring/observer.ts";
import { prepareTransaction } from "../../testkit/network/prepare-transaction.ts";
import { alertsOf, healthOf } from "./validator.ts";

const POLL = { interval: 250, timeout: 60_000 };

afterEach(() => vi.unstubAllEnvs());

/** Sends a payment, and returns the index of its block. */
async function pay(ledger: NetworkAccess, payer: number): Promise<bigint> {
  await using wallet = await openWallet({ network: ledger, account: devnetAccount(payer) });
  return await (await wallet.pay({ to: devnetAccount(0).defaultSubaddress, amount: 5n })).confirmed();
}

/** Runs the network for one payment, and returns the id of its block. */
async function appendBlock(dataDir: string, payer: number): Promise<string> {
  await using devnet = await Devnet.start(dataDir);
  const index = await pay(devnet.ledger, payer);
  await devnet.ledger.heldByAll(index, AbortSignal.timeout(POLL.timeout));
  return bytesToHex(devnet.store.block(index).id);
}

/** Creates a stopped network whose last node has voted for, stored and published another block 1 than the others. */
async function createFork(directory: string): Promise<{ dataDir: string; ownId: string; peerId: string }> {
  const [dataDir, empty, branch] = [
    join(directory, "net"),
    join(directory, "empty"),
    join(directory, "branch"),
  ];
  const devnet = await Devnet.start(dataDir, { topology: "dense3", anyPorts: true });
  await devnet.close();
  const { folder } = devnet.plan.nodes[2]!;
  const replace = (target: string, source: string): void => {
    rmSync(target, { recursive: true });
    renameSync(source, target);
  };
  cpSync(dataDir, empty, { recursive: true });
  const ownId = await appendBlock(dataDir, 1);
  renameSync(folder, branch);
  replace(dataDir, empty);
  const peerId = await appendBlock(dataDir, 2);
  replace(folder, branch);
  return { dataDir, ownId, peerId };
}

function connect(port: number) {
  const transport = grpcTransport(new ServiceUri("consensusClient", `insecure-mc://127.0.0.1:${port}/`));
  return { transport, [Symbol.dispose]: () => transport.close() };
}

/** Returns a node's access to the network as if the other nodes were unreachable, so that it cannot fail over. */
function openOnly(plan: NetworkPlan, node: NodePlan): Promise<NetworkAccess> {
  return NetworkAccess.open({ ...plan, nodes: [node] });
}

const readLog = ({ folder }: NodePlan) => readFileSync(join(folder, "node.log"), "utf8");

const readMetrics = async ({ adminPort }: NodePlan) =>
  (await fetch(`http://127.0.0.1:${adminPort}/metrics`)).text();

/** Returns the health services that the chart's startup and liveness probes request from a node's client port. */
function listRestartingProbes(): string[] {
  const probes = ofKind(readExample("simulated"), "StatefulSet")
    .filter(({ spec }) => spec.template.metadata.labels.app === "consensus-node")
    .flatMap(({ spec }) => spec.template.spec.containers)
    .flatMap(({ startupProbe, livenessProbe }) => [startupProbe, livenessProbe]);
  const services = probes.flatMap((probe) => (probe?.grpc?.port === 3223 ? [probe.grpc.service] : []));
  return [...new Set(services)];
}

test.skipIf(!hasPromtool() || !hasHelm())(
  "a forked node stops serving and raises the fork alert, and rejoins after the runbook's repair",
  { timeout: 240_000 },
  async () => {
    await using directory = await mkdtempDisposable(join(tmpdir(), "fork-"));
    const { dataDir, ownId, peerId } = await createFork(directory.path);
    vi.stubEnv("MC_LOG", "warn");
    const onNodeFailure = vi.fn();
    await using devnet = await Devnet.start(dataDir, { processes: true, onNodeFailure });
    const { plan } = devnet;
    const forked = plan.nodes[2]!;
    const others = plan.nodes.slice(0, 2);

    await expect.poll(() => readMetrics(forked), POLL).toMatch(/^consensus_forked\S* 1$/m);
    expect(await healthOf(forked.clientPort)).toBe("NOT_SERVING");
    await expect
      .poll(() => readLog(forked), POLL)
      .toMatch(new RegExp(`^(?=.*the chain has forked)(?=.*${ownId})(?=.*${peerId})`, "m"));
    expect(await alertsOf(forked).firingAfter(15)).toEqual(["ChainHasForked"]);
    {
      using admin = connect(forked.adminPort);
      const { configJson } = await createClient(AdminAPI, admin.transport).getInfo({});
      expect(JSON.parse(configJson).status).toMatchObject({
        sync_status: "forked",
        block_conflicts: Array(2).fill({ block_index: 1, block_id: ownId, peer_block_id: peerId }),
      });
      await using ledger = await openOnly(plan, forked);
      const payee = { to: devnetAccount(0).defaultSubaddress, amount: 5n };
      const tx = await prepareTransaction({ network: ledger, account: devnetAccount(3) }, payee);
      await expect(ledger.propose(tx)).rejects.toMatchObject({ code: "NodeUnavailable" });

      using client = connect(forked.clientPort);
      const { blocks } = await createClient(BlockchainAPI, client.transport).getBlocks({
        offset: 1n,
        limit: 1,
      });
      expect(blocks.map(({ id }) => id && bytesToHex(id.data))).toEqual([ownId]);
      const services = listRestartingProbes();
      expect(services).not.toEqual([]);
      for (const service of services)
        expect((await createClient(Health, client.transport).check({ service })).status).toBe(Status.SERVING);
      expect([await healthOf(forked.peerPort), await healthOf(forked.adminPort)]).toEqual([
        "SERVING",
        "SERVING",
      ]);
    }

    for (const node of others) {
      await expect
        .poll(() => readMetrics(node), POLL)
        .toMatch(new RegExp(`^consensus_peer_block_conflict\\{peer="${peerResponderId(forked)}".* 1$`, "m"));
      await expect
        .poll(() => readLog(node), POLL)
        .toContain("a peer has a different block at the same height");
      expect(readLog(node)).not.toContain("the chain has forked");
      await expect.poll(() => healthOf(node.clientPort), POLL).toBe("SERVING");
      expect(await alertsOf(node).firingAfter(15)).toEqual(["PeerHasDifferentBlock"]);
    }
    {
      await using ledger = await openOnly(plan, others[0]!);
      expect(await pay(ledger, 3)).toBe(2n);
    }
    expect(devnet.ledger.stores[2]?.blockCount()).toBe(2n);

    await devnet.stopNode(forked.name);
    writeFileSync(
      join(directory.path, `${forked.name}.env`),
      `MC_LEDGER_PATH='${nodeLedgerFolder(forked)}'\nMC_SEALED_BLOCK_SIGNING_KEY=sealed-block-signing-key\n`,
    );
    const inputs = {
      NAME: forked.name,
      EVIDENCE: join(directory.path, "evidence"),
      BLOCK_ID: bytesToHex(devnet.store.block(2n).id),
      ARCHIVE: nodeArchiveFolder(others[0]!),
    };
    using operator = new Operator(directory.path, { PATH: installCommand(directory.path) });
    await operator.follow(readProcedure("restarts.md#recover-from-a-fork"), inputs, (commands) =>
      commands
        .replaceAll("/etc/mobilecoin", directory.path)
        .replaceAll("/var/lib/mobilecoin", dirname(forked.folder))
        .replaceAll("chown -R mobilecoin:", `chown -R ${userInfo().uid}`),
    );
    renameSync(nodeArchiveFolder(forked), join(inputs.EVIDENCE, "archive"));
    await devnet.startNode(forked.name);

    for (const node of plan.nodes) {
      await expect.poll(() => healthOf(node.clientPort), POLL).toBe("SERVING");
      await expect.poll(() => readMetrics(node), POLL).not.toMatch(/^consensus_peer_block_conflict/m);
    }
    await using repaired = await openOnly(plan, forked);
    const index = await pay(repaired, 1);
    await using all = await NetworkAccess.open(plan);
    await all.heldByAll(index, AbortSignal.timeout(POLL.timeout));
    expect(all.stores.map((store) => store.block(index).id)).toEqual(
      Array(3).fill(repaired.store.block(index).id),
    );
    expect(await alertsOf(forked).firingAfter(15)).toEqual([]);
    expect(onNodeFailure).not.toHaveBeenCalled();
  },
);
