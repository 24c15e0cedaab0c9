import { z } from "zod";
import type { TokenBalance, WalletEngine } from "../../../model/engine.ts";
import {
  bool,
  decimal,
  listOf,
  model,
  object,
  omitIfUndefined,
  plain,
  text,
} from "../../shared/values/results.ts";
import { method } from "../method.ts";
import { balancesModel } from "../models/amounts.ts";
import { blockHeights, networkStatus, networkStatusModel } from "../models/network-status.ts";

/**
 * Returns the total balances of all accounts. A payment can spend from only one account, so `maxSpendable` is the
 * highest value of any single account, not the sum.
 */
function totalBalances(engine: WalletEngine): ReadonlyMap<bigint, TokenBalance> {
  const totals = new Map<bigint, TokenBalance>();
  for (const account of engine.accounts) {
    for (const [tokenId, balance] of account.balances()) {
      const total = totals.get(tokenId);
      totals.set(tokenId, total === undefined ? balance : sum(total, balance));
    }
  }
  return totals;
}

function sum(a: TokenBalance, b: TokenBalance): TokenBalance {
  const { maxSpendable } = a.maxSpendable > b.maxSpendable ? a : b;
  return {
    maxSpendable,
    unverified: a.unverified + b.unverified,
    unspent: a.unspent + b.unspent,
    pending: a.pending + b.pending,
    spent: a.spent + b.spent,
    secreted: a.secreted + b.secreted,
    orphaned: a.orphaned + b.orphaned,
  };
}

/** Returns the sync progress of the account that is furthest behind. */
export function knownBlocks({ heights: { network, local }, accounts, syncStatus }: WalletEngine) {
  let known: bigint = local;
  for (const { nextBlockIndex } of accounts) if (nextBlockIndex < known) known = nextBlockIndex;
  return {
    networkBlockHeight: network,
    localBlockHeight: local,
    isSyncedAll: known >= network && syncStatus.isSynced,
    minSyncedBlockIndex: known === 0n ? 0n : known - 1n,
  };
}

/**
 * The serializer for the sync status. The status is a separate member of the result, because full-service clients
 * require the objects that full-service defines to have exactly the expected members.
 */
const syncStatusModel = model(
  "SyncStatus",
  {
    state: plain(
      z.enum([
        "synced",
        "starting",
        "unreachable",
        "ledgerBehind",
        "ledgerMismatch",
        "storeUnavailable",
        "scanning",
      ]),
    ),
    blocksBehind: decimal,
    lagSeconds: decimal,
    progress: omitIfUndefined(
      object({ blocksPerSecond: decimal, remainingSeconds: omitIfUndefined(decimal) }),
    ),
    restoreBlocksRemaining: omitIfUndefined(decimal),
    migration: omitIfUndefined(
      object({ unverifiedAccountIds: listOf(text), mismatchedAccountIds: listOf(text) }),
    ),
  },
  (status: WalletEngine["syncStatus"]) => ({
    ...status,
    progress: status.progress && {
      ...status.progress,
      blocksPerSecond: Math.round(status.progress.blocksPerSecond),
    },
    lagSeconds: Math.floor(status.lagSeconds),
  }),
);

export const networkMethods = [
  method("get_wallet_status", "read", {
    summary: "Returns the sync progress and total balances of all accounts.",
    result: {
      walletStatus: object({
        networkBlockHeight: decimal,
        localBlockHeight: decimal,
        isSyncedAll: bool,
        minSyncedBlockIndex: decimal,
        balancePerToken: balancesModel,
      }),
      syncStatus: syncStatusModel,
    },
    run: (context) => ({
      walletStatus: {
        ...knownBlocks(context.engine),
        ...blockHeights(context),
        balancePerToken: totalBalances(context.engine),
      },
      syncStatus: context.engine.syncStatus,
    }),
  }),
  method("get_network_status", "read", {
    summary: "Returns the block height, fees and block version of the network.",
    result: { networkStatus: networkStatusModel },
    run: async (context) => ({ networkStatus: await networkStatus(context) }),
  }),
  method("get_token_metadata", "read", {
    summary: "Fetches the network's token metadata and verifies its signature.",
    result: { verified: bool, metadata: text },
    run: ({ facts }) => facts.tokenMetadata(),
  }),
  method("version", "read", {
    summary: "Returns the version of the service.",
    result: { string: text, number: listOf(text), commit: text },
    run({ facts: { version, commit } }) {
      const [numbers = "", prerelease = ""] = version.split("-", 2);
      return { string: version, number: [...numbers.split("."), prerelease], commit };
    },
  }),
];
