import { MOB_TOKEN_ID } from "@mobilecoin-ts/transaction";
import type { ServiceAccount, WalletEngine } from "../../../model/engine.ts";
import * as about from "../../shared/values/descriptions.ts";
import {
  bool,
  constant,
  decimal,
  described,
  listOf,
  mapOf,
  object,
  text,
} from "../../shared/values/results.ts";
import { listMethod } from "../list-method.ts";
import { method } from "../method.ts";
import { defineRename } from "../methods/accounts.ts";
import { findAssigned } from "../methods/find-assigned.ts";
import { knownBlocks } from "../methods/network.ts";
import { findForStatus } from "../methods/settled.ts";
import { WHOLE_OBJECTS } from "../methods/whole-requests.ts";
import * as take from "../values/parameters.ts";
import { mobBalance } from "./mob.ts";
import { accountV1Model } from "./models-v1.ts";

const balanceModel = described(
  object({
    object: constant(text, "balance"),
    networkBlockHeight: described(decimal, "The network's last known block count."),
    localBlockHeight: described(decimal, about.localBlockHeight),
    accountBlockHeight: described(decimal, about.accountBlockHeight),
    isSynced: described(
      bool,
      "Whether the account has scanned every block that the network is known to have.",
    ),
    unspentPmob: described(
      decimal,
      "The available funds. For a view-only account, they include outputs that may have been spent.",
    ),
    maxSpendablePmob: described(decimal, "The most that one payment can send after its fee."),
    pendingPmob: described(
      decimal,
      "The value of the outputs that pending transactions spend, or whose spends are being checked.",
    ),
    spentPmob: described(decimal, "The total of all outputs that have been spent."),
    secretedPmob: described(decimal, "The total of the outputs that were sent to others."),
    orphanedPmob: described(decimal, "The funds on subaddresses that the account does not track."),
  }),
  "The MOB balance in picoMOB, and the block heights that it applies to.",
);

function balanceOf({ heights }: WalletEngine, account: ServiceAccount, balances = account.balances()) {
  const balance = mobBalance(balances);
  return {
    networkBlockHeight: heights.network,
    localBlockHeight: heights.local,
    accountBlockHeight: account.nextBlockIndex,
    isSynced: account.nextBlockIndex >= heights.network,
    unspentPmob: balance.unspent,
    maxSpendablePmob: balance.maxSpendable,
    pendingPmob: balance.pending,
    spentPmob: balance.spent,
    secretedPmob: balance.secreted,
    orphanedPmob: balance.orphaned,
  };
}

export const accountMethodsV1 = [
  listMethod("get_all_accounts", "read", {
    summary: "Lists all accounts, oldest first.",
    result: { ids: "accountIds", map: "accountMap", item: accountV1Model, identify: ({ id }) => id },
    run: ({ engine }) => engine.accounts,
  }),
  method("get_account", "read", {
    accepts: WHOLE_OBJECTS,
    isByIdentifier: true,
    summary: "Returns an account.",
    params: { accountId: take.code.describe(about.accountId) },
    result: { account: described(accountV1Model, about.account) },
    run: ({ engine }, { accountId }) => ({ account: engine.account(accountId) }),
  }),
  method("get_account_status", "read", {
    accepts: WHOLE_OBJECTS,
    summary: "Returns an account and its MOB balance.",
    params: { accountId: take.code.describe(about.accountId) },
    result: { account: described(accountV1Model, about.account), balance: balanceModel },
    run({ engine }, { accountId }) {
      const account = findForStatus(engine, accountId);
      return { account, balance: balanceOf(engine, account) };
    },
  }),
  defineRename(accountV1Model),
  method("get_balance_for_account", "read", {
    accepts: WHOLE_OBJECTS,
    summary: "Returns an account's MOB balance.",
    params: { accountId: take.code.describe(about.accountId) },
    result: { balance: balanceModel },
    run: ({ engine }, { accountId }) => ({ balance: balanceOf(engine, findForStatus(engine, accountId)) }),
  }),
  method("get_balance_for_address", "read", {
    accepts: WHOLE_OBJECTS,
    summary: "Returns the MOB balance of an assigned address.",
    params: { address: take.address.describe(about.anyAssignedAddress) },
    result: { balance: balanceModel },
    async run({ engine }, { address }) {
      const { accountId, subaddressIndex } = await findAssigned(engine, address);
      const account = findForStatus(engine, accountId);
      return {
        balance: balanceOf(engine, account, await engine.reads.balancesOf(accountId, subaddressIndex)),
      };
    },
  }),
  method("get_network_status", "read", {
    summary: "Returns the network's block height, minimum MOB fee and block version.",
    result: {
      networkStatus: described(
        object({
          object: constant(text, "network_status"),
          networkBlockHeight: described(decimal, "The network's current block count."),
          localBlockHeight: described(decimal, about.localBlockHeight),
          feePmob: described(decimal, "The minimum fee of a MOB transaction, in picoMOB."),
          blockVersion: described(decimal, about.blockVersion),
        }),
        "The network's current heights, MOB fee and block version.",
      ),
    },
    async run({ engine }) {
      const { blockCount, minimumFees, blockVersion } = await engine.networkState();
      return {
        networkStatus: {
          networkBlockHeight: blockCount,
          localBlockHeight: engine.heights.local,
          feePmob: minimumFees.get(MOB_TOKEN_ID) ?? 0n,
          blockVersion,
        },
      };
    },
  }),
  method("get_wallet_status", "read", {
    summary: "Returns all accounts, their sync status and their total MOB balance.",
    result: {
      walletStatus: described(
        object({
          object: constant(text, "wallet_status"),
          networkBlockHeight: described(decimal, "The network's last known block count."),
          localBlockHeight: described(decimal, about.localBlockHeight),
          isSyncedAll: described(bool, about.isSyncedAll),
          minSyncedBlockIndex: described(decimal, about.minSyncedBlockIndex),
          totalUnspentPmob: described(decimal, "The sum of `unspent_pmob` over all accounts."),
          totalPendingPmob: described(decimal, "The sum of `pending_pmob` over all accounts."),
          totalSpentPmob: described(decimal, "The sum of `spent_pmob` over all accounts."),
          totalSecretedPmob: described(decimal, "The sum of `secreted_pmob` over all accounts."),
          totalOrphanedPmob: described(decimal, "The sum of `orphaned_pmob` over all accounts."),
          accountIds: described(listOf(text), "The keys of `account_map`, oldest account first."),
          accountMap: described(mapOf(accountV1Model), "All accounts, keyed by their id."),
        }),
        "The block heights, the accounts, and their total MOB balance in picoMOB.",
      ),
    },
    run({ engine }) {
      const balances = engine.accounts.map((account) => mobBalance(account.balances()));
      const sum = (name: keyof (typeof balances)[number]) =>
        balances.reduce((total, one) => total + one[name], 0n);
      return {
        walletStatus: {
          ...knownBlocks(engine),
          totalUnspentPmob: sum("unspent"),
          totalPendingPmob: sum("pending"),
          totalSpentPmob: sum("spent"),
          totalSecretedPmob: sum("secreted"),
          totalOrphanedPmob: sum("orphaned"),
          accountIds: engine.accounts.map(({ id }) => id),
          accountMap: engine.accounts.map((account) => [account.id, account] as const),
        },
      };
    },
  }),
];
