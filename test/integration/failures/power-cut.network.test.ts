import { cpSync, existsSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import {
  Devnet,
  devnetAccount,
  type NetworkPlan,
  type NodePlan,
  peerResponderId,
} from "@mobilecoin-ts/devnet";
import { LedgerStore } from "@mobilecoin-ts/ledger-store";
import { openWallet } from "@mobilecoin-ts/sdk";
import type { Tx } from "@mobilecoin-ts/transaction";
import { afterAll, afterEach, beforeAll, expect, test, vi } from "vitest";
import { NetworkAccess } from "../../../packages/devnet/src/client/network-access.ts";
import type { NodeHost } from "../../../packages/devnet/src/nodes/node-host.ts";
import { runNode } from "../../../packages/devnet/src/nodes/run-node.ts";
import { VoteDatabase } from "../../../packages/node/consensus/src/node/votes/vote-database.ts";
import { prepareTransaction } from "../../testkit/network/prepare-transaction.ts";
import { waitUntil } from "../../testkit/time/wait-until.ts";

/** The instant at which the first node has stored a ballot of this kind, or the block. */
type Instant = "b" | "p" | "c" | "block";

let directory: string;
let plan: NetworkPlan;
let stored: { readonly folder: string; readonly id: Uint8Array } | undefined;
/** A payment that was not proposed before the power cut. */
let second: Tx;
/** The nodes that have been started after the power cut. */
const restarted: NodeHost[] = [];
const onFatal = vi.fn();

// Makes one payment, and copies the disks at each instant.
beforeAll(async () => {
  directory = mkdtempSync(join(tmpdir(), "power-cut-"));
  await using devnet = await Devnet.start(join(directory, "net"), { topology: "dense3", anyPorts: true });
  plan = devnet.plan;
  second = await prepare(devnet.ledger, 2);

  const { write } = VoteDatabase.prototype;
  using _votes = vi.spyOn(VoteDatabase.prototype, "write").mockImplementation(function (
    this: VoteDatabase,
    votes,
    oldestSlot,
  ) {
    write.call(this, votes, oldestSlot);
    for (const field of ["b", "p", "c"] as const) if (votes.ballots[field] !== undefined) copyDisks(field);
  });
  const { appendBlock } = LedgerStore.prototype;
  using _blocks = vi.spyOn(LedgerStore.prototype, "appendBlock").mockImplementation(function (
    this: LedgerStore,
    data,
  ) {
    appendBlock.call(this, data);
    stored ??= { folder: this.folder, id: data.block.id };
    copyDisks("block");
  });
  await devnet.ledger.propose(await prepare(devnet.ledger, 1));
  await waitUntil("the first block", () => stored);
});

afterEach(async () => {
  vi.restoreAllMocks();
  await Promise.all(restarted.splice(0).map((host) => host.stop()));
  expect(onFatal).not.toHaveBeenCalled();
});

afterAll(() => rmSync(directory, { recursive: true }));

function prepare(network: NetworkAccess, payer: number): Promise<Tx> {
  const payee = { to: devnetAccount(0).defaultSubaddress, amount: 5n };
  return prepareTransaction({ network, account: devnetAccount(payer) }, payee);
}

/** Copies all disks, once per instant. All nodes run on this thread, so the copies are consistent. */
function copyDisks(instant: Instant): void {
  const copy = join(directory, instant);
  if (existsSync(copy)) return;
  cpSync(plan.dataDir, copy, {
    recursive: true,
    filter: (path) => !/(lock|lock\.mdb|node\.json)$/.test(path),
  });
}

/** Returns the stopped network's disks to an instant. */
function cutPowerAt(instant: Instant): void {
  rmSync(plan.dataDir, { recursive: true });
  cpSync(join(directory, instant), plan.dataDir, { recursive: true });
}

async function restart(nodes: readonly NodePlan[]): Promise<void> {
  restarted.push(...(await Promise.all(nodes.map((node) => runNode(plan, node, onFatal)))));
}

const listStatuses = () => Promise.all(restarted.map((host) => host.status()));

/** Makes a new payment, and waits until all three nodes have it in equal ledgers. */
async function payOnAllNodes(ledger: NetworkAccess): Promise<void> {
  await using wallet = await openWallet({ network: ledger, account: devnetAccount(3) });
  const index = await (await wallet.pay({ to: devnetAccount(0).defaultSubaddress, amount: 7n })).confirmed();
  await expect.poll(() => ledger.stores.filter((store) => store.blockCount() > index).length).toBe(3);
  expect(ledger.stores.map((store) => store.block(index).id)).toEqual(
    Array(3).fill(ledger.store.block(index).id),
  );
}

test("the block that one node stored before a power cut becomes the block of all nodes", async () => {
  cutPowerAt("block");
  const isAhead = ({ folder }: NodePlan) => stored?.folder.startsWith(folder) === true;
  await restart(plan.nodes.filter((node) => !isAhead(node)));
  {
    await using ledger = await NetworkAccess.open(plan);
    await ledger.propose(second);
    // Each of the two nodes either finishes a block, or has voted and waits.
    const isUndecided = async () =>
      (await listStatuses()).some((node) => node.blockCount === 1n && node.phase === "idle");
    await expect.poll(isUndecided).toBe(false);
  }
  await restart(plan.nodes.filter(isAhead));
  await using ledger = await NetworkAccess.open(plan);
  await payOnAllNodes(ledger);
  expect(ledger.stores.map((store) => store.block(1n).id)).toEqual(Array(3).fill(stored?.id));
});

test.each([
  ["voted for a ballot", "b"],
  ["accepted a ballot", "p"],
  ["voted to commit a ballot", "c"],
] as const)("the network continues after a power cut just after one node has %s", async (_, field) => {
  cutPowerAt(field);
  await restart(plan.nodes);
  await using ledger = await NetworkAccess.open(plan);
  await payOnAllNodes(ledger);
});

test("each node in turn can be partitioned during the recovery from a power cut", async () => {
  cutPowerAt("c");
  const { nodes } = plan;
  await restart(nodes);
  await using ledger = await NetworkAccess.open(plan);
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
  cutPowerAt("p");
  await using devnet = await Devnet.start(plan.dataDir, { anyPorts: true });
  await expect(devnet.changeRules({ minimumFee: 512_000_000n })).rejects.toMatchObject({ code: "OpenSlot" });
  await payOnAllNodes(devnet.ledger);
  await devnet.changeRules({ minimumFee: 512_000_000n });
});

test("nodes that are stopped together first finish the payment that they are voting on", async () => {
  await using devnet = await Devnet.start(join(directory, "stopped"), { topology: "dense3", anyPorts: true });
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
