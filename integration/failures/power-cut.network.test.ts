import { cpSync, mkdtempSync, renameSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { Devnet, devnetAccount, type NodePlan, peerResponderId } from "@mobilecoin-ts/devnet";
import { LedgerStore } from "@mobilecoin-ts/ledger-store";
import { Wallet } from "@mobilecoin-ts/sdk";
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { NetworkAccess } from "../../packages/devnet/src/client/network-access.ts";
import type { NodeHost } from "../../packages/devnet/src/nodes/node-host.ts";
import { runNode } from "../../packages/devnet/src/nodes/run-node.ts";
import { VoteDatabase } from "../../packages/node/consensus/src/node/votes/vote-database.ts";

let directory: string;
let devnet: Devnet;
/** The nodes that have been started after the power cut. */
let restarted: NodeHost[];
let isCut: boolean;
const onFatal = vi.fn();

beforeEach(async () => {
  directory = mkdtempSync(join(tmpdir(), "power-cut-"));
  devnet = await Devnet.start(join(directory, "net"), { topology: "dense3", anyPorts: true });
  [restarted, isCut] = [[], false];
});

afterEach(async () => {
  vi.restoreAllMocks();
  await Promise.all([devnet.close(), ...restarted.map((host) => host.stop())]);
  rmSync(directory, { recursive: true });
  expect(onFatal).not.toHaveBeenCalled();
});

async function prepare(ledger: NetworkAccess, payer: number) {
  const wallet = new Wallet({ ledger, account: devnetAccount(payer) });
  await wallet.sync();
  return (await wallet.prepare({ to: devnetAccount(0).defaultSubaddress, amount: 5n })).tx;
}

/** Copies all disks, once. All nodes run on this thread, so the copies show one instant. */
function cutPower(): void {
  if (isCut) return;
  isCut = true;
  for (const { name, folder } of devnet.plan.nodes)
    cpSync(folder, join(directory, name), { recursive: true, filter: (path) => !/lock(\.mdb)?$/.test(path) });
}

/** Cuts the power when the first node has stored this ballot. */
function cutPowerAtVote(field: "b" | "p" | "c"): void {
  const { write } = VoteDatabase.prototype;
  vi.spyOn(VoteDatabase.prototype, "write").mockImplementation(function (
    this: VoteDatabase,
    votes,
    oldestSlot,
  ) {
    write.call(this, votes, oldestSlot);
    if (votes.ballots[field] !== undefined) cutPower();
  });
}

/** Proposes a payment, waits for `cutPower`, stops the network, and returns its disks to that instant. */
async function payUntilPowerCut(): Promise<void> {
  await devnet.ledger.propose(await prepare(devnet.ledger, 1));
  await expect.poll(() => isCut).toBe(true);
  await devnet.close();
  for (const { name, folder } of devnet.plan.nodes) {
    rmSync(folder, { recursive: true });
    renameSync(join(directory, name), folder);
  }
}

async function restart(nodes: readonly NodePlan[]): Promise<void> {
  restarted.push(...(await Promise.all(nodes.map((node) => runNode(devnet.plan, node, onFatal)))));
}

const listStatuses = () => Promise.all(restarted.map((host) => host.status()));

/** Makes a new payment, and waits until all three nodes have it in equal ledgers. */
async function payOnAllNodes(ledger: NetworkAccess): Promise<void> {
  const wallet = new Wallet({ ledger, account: devnetAccount(3) });
  const index = await (await wallet.send({ to: devnetAccount(0).defaultSubaddress, amount: 7n })).confirmed();
  await expect.poll(() => ledger.stores.filter((store) => store.blockCount() > index).length).toBe(3);
  expect(ledger.stores.map((store) => store.block(index).id)).toEqual(
    Array(3).fill(ledger.store.block(index).id),
  );
}

test("the block that one node stored before a power cut becomes the block of all nodes", async () => {
  const second = await prepare(devnet.ledger, 2);
  const { appendBlock } = LedgerStore.prototype;
  let stored: { readonly folder: string; readonly id: Uint8Array } | undefined;
  vi.spyOn(LedgerStore.prototype, "appendBlock").mockImplementation(function (this: LedgerStore, data) {
    appendBlock.call(this, data);
    stored ??= { folder: this.folder, id: data.block.id };
    cutPower();
  });
  await payUntilPowerCut();

  const isAhead = ({ folder }: NodePlan) => stored?.folder.startsWith(folder) === true;
  await restart(devnet.plan.nodes.filter((node) => !isAhead(node)));
  {
    await using ledger = await NetworkAccess.open(devnet.plan);
    await ledger.propose(second);
    // Each of the two nodes either finishes a block, or has voted and waits.
    const isUndecided = async () =>
      (await listStatuses()).some((node) => node.blockCount === 1n && node.phase === "idle");
    await expect.poll(isUndecided).toBe(false);
  }
  await restart(devnet.plan.nodes.filter(isAhead));
  await using ledger = await NetworkAccess.open(devnet.plan);
  await payOnAllNodes(ledger);
  expect(ledger.stores.map((store) => store.block(1n).id)).toEqual(Array(3).fill(stored?.id));
});

test.each([
  ["voted for a ballot", "b"],
  ["accepted a ballot", "p"],
  ["voted to commit a ballot", "c"],
] as const)("the network continues after a power cut just after one node has %s", async (_, field) => {
  cutPowerAtVote(field);
  await payUntilPowerCut();
  await restart(devnet.plan.nodes);
  await using ledger = await NetworkAccess.open(devnet.plan);
  await payOnAllNodes(ledger);
});

test("each node in turn can be partitioned during the recovery from a power cut", async () => {
  cutPowerAtVote("c");
  await payUntilPowerCut();
  const { nodes } = devnet.plan;
  await restart(nodes);
  await using ledger = await NetworkAccess.open(devnet.plan);
  const addresses = nodes.map(peerResponderId);
  for (const [isolated, payer] of [
    [2, 0],
    [1, 2],
  ] as const) {
    const others = addresses.filter((_, at) => at !== isolated);
    await Promise.all(
      restarted.map((host, at) =>
        host.cutOff(at === isolated ? others : addresses.slice(isolated, isolated + 1)),
      ),
    );
    await ledger.propose(await prepare(ledger, payer));
  }
  await Promise.all(restarted.map((host) => host.cutOff([])));
  await payOnAllNodes(ledger);
});

test("a devnet that starts with an open slot changes its rules only after the next payment", async () => {
  cutPowerAtVote("p");
  await payUntilPowerCut();
  devnet = await Devnet.start(devnet.dataDir, { anyPorts: true });
  await expect(devnet.changeRules({ minimumFee: 512_000_000n })).rejects.toMatchObject({ code: "OpenSlot" });
  await payOnAllNodes(devnet.ledger);
  await devnet.changeRules({ minimumFee: 512_000_000n });
});

test("nodes that are stopped together first finish the payment that they are voting on", async () => {
  const stopping = Promise.withResolvers<unknown>();
  const { write } = VoteDatabase.prototype;
  const spy = vi.spyOn(VoteDatabase.prototype, "write").mockImplementation(function (
    this: VoteDatabase,
    ...args
  ) {
    spy.mockRestore();
    write.apply(this, args);
    stopping.resolve(Promise.all(devnet.plan.nodes.map(({ name }) => devnet.stopNode(name))));
  });
  await expect
    .poll(async () => (await devnet.status()).map(({ peers }) => peers?.connected))
    .toEqual([2, 2, 2]);
  await devnet.ledger.propose(await prepare(devnet.ledger, 1));
  await stopping.promise;
  expect(devnet.ledger.stores.filter((store) => store.blockCount() === 2n).length).toBeGreaterThanOrEqual(2);
});
