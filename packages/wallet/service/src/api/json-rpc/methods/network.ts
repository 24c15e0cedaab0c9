import { z } from "zod";
import type { TokenBalance, WalletEngine } from "../../../model/engine.ts";
import * as about from "../../shared/values/descriptions.ts";
import {
  bool,
  decimal,
  described,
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
    state: described(
      plain(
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
      "`synced`: balances and feeds include every known block. `starting`: the network has not responded yet. `unreachable`: it has stopped responding, or no quorum confirms its height. `ledgerBehind`: the ledger or Fog has fewer blocks than the network. `ledgerMismatch`: the stored data belongs to a different chain. `storeUnavailable`: the database cannot be written. `scanning`: an account or a feed has not processed all blocks.",
    ),
    blocksBehind: described(decimal, "The number of the network's blocks that some account has not scanned."),
    lagSeconds: described(decimal, "The time for which a known block has remained unscanned."),
    progress: described(
      omitIfUndefined(
        object({
          blocksPerSecond: described(decimal, "The scan rate, averaged over the accounts that are behind."),
          remainingSeconds: described(
            omitIfUndefined(decimal),
            "The estimated time until the scan ends. Absent if no block was processed in the last minute.",
          ),
        }),
      ),
      "The speed of a first sync or a rescan. Absent unless the service is far behind.",
    ),
    restoreBlocksRemaining: described(
      omitIfUndefined(decimal),
      "The number of blocks for which failed payments still read as pending. Present only during that wait after a restore.",
    ),
    migration: described(
      omitIfUndefined(
        object({
          unverifiedAccountIds: described(
            listOf(text),
            "The accounts whose balances have not been compared yet.",
          ),
          mismatchedAccountIds: described(
            listOf(text),
            "The accounts whose balances differed from the old database.",
          ),
        }),
      ),
      "Present until every migrated balance has matched the old database. It does not affect readiness.",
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
    details: [
      "The state `synced` does not cover invoice payments that wait for the watcher, or for their invoice to be recreated. `scanning` can also mean that an account's last sync failed. `unreachable` starts after 15 seconds without a response.",
      "On a ledger with fewer than 176 outputs, every `max_spendable` counts only as many inputs as can have rings.",
    ],
    differences: [
      "`max_spendable` is that of the richest account, not the first. `sync_status` is an addition.",
    ],
    result: {
      walletStatus: described(
        object({
          networkBlockHeight: described(decimal, about.networkBlockHeight),
          localBlockHeight: described(decimal, about.localBlockHeight),
          isSyncedAll: described(bool, about.isSyncedAll),
          minSyncedBlockIndex: described(decimal, about.minSyncedBlockIndex),
          balancePerToken: described(
            balancesModel,
            "The sums over all accounts by token id, in smallest units. `max_spendable` is the highest of any single account.",
          ),
        }),
        "The block heights and total balances, in full-service's format.",
      ),
      syncStatus: described(syncStatusModel, "Whether the service is current, and why not."),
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
    result: {
      networkStatus: described(networkStatusModel, "The network's current heights, fees and limits."),
    },
    run: async (context) => ({ networkStatus: await networkStatus(context) }),
  }),
  method("get_token_metadata", "read", {
    summary: "Returns the published token metadata of mainnet and testnet, and verifies its signature.",
    details: [
      "The service fetches `https://config.mobilecoin.foundation/token_metadata.json` and `token_metadata.sig`, so the foundation's server sees its IP address unless you pass `--proxy`. Concurrent calls share one fetch, which may take 10 seconds and return 1 MiB for each file.",
    ],
    differences: [
      "On any other network, and with `--offline`, the call fails with `Unavailable` and sends no request. A verified document is cached for an hour, and a failure or an invalid signature for a minute.",
    ],
    result: {
      verified: described(
        bool,
        "Whether the metadata's signature is valid. Do not trust the metadata otherwise.",
      ),
      metadata: described(text, "The token metadata document, as a JSON string."),
    },
    run: ({ facts }) => facts.tokenMetadata(),
  }),
  method("version", "read", {
    summary: "Returns the version of the service.",
    result: {
      string: described(text, "The release as a semantic version, such as `0.9.0`."),
      number: described(
        listOf(text),
        "The major, minor and patch numbers, and then the prerelease label or an empty string.",
      ),
      commit: described(text, "The source commit, or an empty string if it is unknown."),
    },
    run({ facts: { version, commit } }) {
      const [numbers = "", prerelease = ""] = version.split("-", 2);
      return { string: version, number: [...numbers.split("."), prerelease], commit };
    },
  }),
];
