import { mkdirSync } from "node:fs";
import { join } from "node:path";
import { AccountKey } from "@mobilecoin-ts/account";
import { compareBytes } from "@mobilecoin-ts/crypto";
import { type BlockData, makeOriginBlock, newOriginBlock } from "@mobilecoin-ts/ledger";
import { LedgerStore } from "@mobilecoin-ts/ledger-store";
import { pathExists } from "@mobilecoin-ts/runtime/files";
import {
  type BlockVersion,
  blockVersion,
  createTxOut,
  fakeFogHint,
  MAX_INPUTS,
  RING_SIZE,
  type TxOut,
} from "@mobilecoin-ts/transaction";
import { nodeLedgerFolder } from "../plan/network-plan.ts";
import type { NetworkPlan } from "../plan/plan-types.ts";
import { DEVNET_ACCOUNT_COUNT, devnetAccount } from "./devnet-accounts.ts";

/** The number of outputs per funded account in the origin block, enough for rings and concurrent payments. */
export const OUTPUTS_PER_ACCOUNT = 16;

/** The official Android SDK defragments with the maximum number of inputs, and its rings must not overlap. */
const ORIGIN_OUTPUTS = MAX_INPUTS * RING_SIZE;

/**
 * Creates a ledger for each node that does not have one. All ledgers get the same origin block, which distributes all
 * MOB among the funded accounts.
 */
export async function writeOriginBlocks(plan: NetworkPlan): Promise<void> {
  const missing = plan.nodes.filter((node) => !pathExists(join(nodeLedgerFolder(node), "data.mdb")));
  if (missing.length === 0) return;
  const origin = missing.length === plan.nodes.length ? newDevnetOrigin() : await storedOriginBlock(plan);
  for (const node of missing) {
    mkdirSync(node.folder, { recursive: true });
    const store = LedgerStore.open(nodeLedgerFolder(node), { create: true });
    if (store.blockCount() === 0n) store.appendBlock(origin);
    await store.close();
  }
}

/**
 * Copies missing blocks from the longest ledger to the ledger of every other node. A ledger that has forked from the
 * longest one is left unchanged. The blocks of an interrupted sync are indexed first.
 *
 * This prevents a deadlock after the network stops or crashes while only one node has the latest block. The other nodes
 * cannot recover that block themselves, because the consensus state is lost and they do not accept a block from a
 * single peer.
 */
export async function syncLedgers(plan: NetworkPlan): Promise<void> {
  const stores = plan.nodes.map((node) => LedgerStore.open(nodeLedgerFolder(node)));
  try {
    for (const store of stores) await store.deferred.publish();
    const longest = stores.reduce((best, store) => (store.blockCount() > best.blockCount() ? store : best));
    for (const store of stores) {
      const from = store.blockCount();
      if (compareBytes(store.latestBlock().id, longest.block(from - 1n).id) !== 0) continue;
      for (let index = from; index < longest.blockCount(); index++) {
        store.appendBlock({ ...longest.blockData(index), signature: undefined });
      }
    }
  } finally {
    await Promise.all(stores.map((store) => store.close()));
  }
}

/** Returns the origin block from an existing node ledger, or a new one if no node has it. */
async function storedOriginBlock(plan: NetworkPlan) {
  for (const node of plan.nodes) {
    if (!pathExists(join(nodeLedgerFolder(node), "data.mdb"))) continue;
    const store = LedgerStore.open(nodeLedgerFolder(node), { readOnly: true });
    try {
      if (store.blockCount() > 0n) return store.blockData(0n);
    } finally {
      await store.close();
    }
  }
  return newDevnetOrigin();
}

function newDevnetOrigin(): BlockData {
  const accounts = Array.from({ length: DEVNET_ACCOUNT_COUNT }, (_, i) => devnetAccount(i).defaultSubaddress);
  const funded = newOriginBlock(accounts, OUTPUTS_PER_ACCOUNT).contents.outputs;
  const decoys = Array.from({ length: ORIGIN_OUTPUTS - funded.length }, createDecoySource(blockVersion(0)));
  return { ...makeOriginBlock([...funded, ...decoys]), signature: undefined, metadata: undefined };
}

/** Returns a function that creates outputs of 0 MOB without an owner. They can fill rings, and change no balance. */
export function createDecoySource(version: BlockVersion): () => TxOut {
  const recipient = AccountKey.random().defaultSubaddress;
  const amount = { value: 0n, tokenId: 0n };
  return () => createTxOut({ blockVersion: version, amount, recipient, eFogHint: fakeFogHint() }).txOut;
}
