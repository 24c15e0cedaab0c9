import { existsSync, mkdirSync } from "node:fs";
import { join } from "node:path";
import { compareBytes } from "@mobilecoin-ts/crypto";
import { newOriginBlock } from "@mobilecoin-ts/ledger";
import { LedgerStore } from "@mobilecoin-ts/ledger-store";
import { nodeLedgerFolder } from "../plan/network-plan.ts";
import type { NetworkPlan } from "../plan/plan-types.ts";
import { DEVNET_ACCOUNT_COUNT, devnetAccount } from "./devnet-accounts.ts";

/** The number of outputs per funded account in the origin block, enough for rings and concurrent payments. */
export const OUTPUTS_PER_ACCOUNT = 16;

/**
 * Creates a ledger for each node that does not have one. All ledgers get the same origin block, which distributes all
 * MOB among the funded accounts.
 */
export async function writeOriginBlocks(plan: NetworkPlan): Promise<void> {
  const missing = plan.nodes.filter((node) => !existsSync(join(nodeLedgerFolder(node), "data.mdb")));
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
    if (!existsSync(join(nodeLedgerFolder(node), "data.mdb"))) continue;
    const store = LedgerStore.open(nodeLedgerFolder(node), { readOnly: true });
    try {
      if (store.blockCount() > 0n) return store.blockData(0n);
    } finally {
      await store.close();
    }
  }
  return newDevnetOrigin();
}

function newDevnetOrigin() {
  const accounts = Array.from({ length: DEVNET_ACCOUNT_COUNT }, (_, i) => devnetAccount(i).defaultSubaddress);
  return newOriginBlock(accounts, OUTPUTS_PER_ACCOUNT);
}
