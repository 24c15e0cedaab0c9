import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { Hc128Rng } from "@mobilecoin-ts/crypto";
import { type BlockData, sampleBlocks } from "@mobilecoin-ts/ledger";
import { LedgerStore } from "@mobilecoin-ts/ledger-store";
import { prepareBlock } from "@mobilecoin-ts/ledger-store/internal";
import { expect, onTestFinished, test } from "vitest";
import { Devnet } from "../devnet.ts";
import { DEVNET_BLOCK_VERSION } from "../plan/choose-plan.ts";
import { makeNetworkPlan, nodeLedgerFolder } from "../plan/network-plan.ts";
import { devnetAccount } from "./devnet-accounts.ts";
import { syncLedgers, writeOriginBlocks } from "./devnet-ledger.ts";

test("nodes stopped at different heights restart with the longest ledger, and a forked ledger is left unchanged", async () => {
  const directory = mkdtempSync(join(tmpdir(), "devnet-ledger-"));
  try {
    const plan = makeNetworkPlan(directory, "dense4", DEVNET_BLOCK_VERSION);
    await writeOriginBlocks(plan);
    const directories = plan.nodes.map(nodeLedgerFolder);
    const lastBlocks = () =>
      Promise.all(
        directories.map(async (path) => {
          await using store = LedgerStore.open(path, { readOnly: true });
          return store.latestBlock();
        }),
      );
    const [origin] = await lastBlocks();
    const blocksAfterOrigin = (seed: number): BlockData[] => [
      ...sampleBlocks({
        blockVersion: DEVNET_BLOCK_VERSION,
        blockCount: 2,
        recipients: [devnetAccount(0).defaultSubaddress],
        tokenCount: 1,
        outputsPerRecipient: 1,
        amount: 1n,
        random: new Hc128Rng(new Uint8Array(32).fill(seed)),
        previous: origin!,
      }),
    ];
    const [first, second] = blocksAfterOrigin(1) as [BlockData, BlockData];
    const [other] = blocksAfterOrigin(2) as [BlockData];
    for (const [i, blocks] of [[], [first, second], [first], [other]].entries()) {
      await using store = LedgerStore.open(directories[i]!);
      // The longest ledger is from an interrupted sync.
      await store.appendPrepared(blocks.map(prepareBlock), () => {}, undefined, i === 1);
    }
    await syncLedgers(plan);
    expect(await lastBlocks()).toEqual([second.block, second.block, second.block, other.block]);
  } finally {
    rmSync(directory, { recursive: true, force: true });
  }
});

test("a single validator continues after the blocks of an interrupted sync", async () => {
  const directory = mkdtempSync(join(tmpdir(), "devnet-ledger-"));
  onTestFinished(() => rmSync(directory, { recursive: true, force: true }));
  const options = { topology: "single", fog: false, walletService: false, anyPorts: true };
  await using devnet = await Devnet.start(directory, options);
  const node = devnet.plan.nodes[0]!;
  await devnet.stopNode(node.name);
  {
    await using store = LedgerStore.open(nodeLedgerFolder(node));
    const blocks = sampleBlocks({
      blockVersion: DEVNET_BLOCK_VERSION,
      blockCount: 2,
      recipients: [devnetAccount(0).defaultSubaddress],
      tokenCount: 1,
      outputsPerRecipient: 1,
      amount: 1n,
      random: new Hc128Rng(new Uint8Array(32)),
      previous: store.latestBlock(),
    });
    await store.appendPrepared([...blocks].map(prepareBlock), () => {}, undefined, true);
  }
  await devnet.startNode(node.name);
  expect(await devnet.status()).toMatchObject([{ blockCount: 3n }]);
});
