import { MOB_TOKEN_ID } from "@mobilecoin-ts/transaction";
import type { ServiceAccount, WalletEngine } from "../../../model/engine.ts";
import { bool, constant, decimal, listOf, mapOf, object, text } from "../../shared/values/results.ts";
import { listMethod } from "../list-method.ts";
import { method } from "../method.ts";
import { defineRename } from "../methods/accounts.ts";
import { findAssigned } from "../methods/find-assigned.ts";
import { knownBlocks } from "../methods/network.ts";
import { settled } from "../methods/settled.ts";
import { WHOLE_OBJECTS } from "../methods/whole-requests.ts";
import * as take from "../values/parameters.ts";
import { mobBalance } from "./mob.ts";
import { accountV1Model } from "./models-v1.ts";

const balanceModel = object({
  object: constant(text, "balance"),
  networkBlockHeight: decimal,
  localBlockHeight: decimal,
  accountBlockHeight: decimal,
  isSynced: bool,
  unspentPmob: decimal,
  maxSpendablePmob: decimal,
  pendingPmob: decimal,
  spentPmob: decimal,
  secretedPmob: decimal,
  orphanedPmob: decimal,
});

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
    params: { accountId: take.code },
    result: { account: accountV1Model },
    run: ({ engine }, { accountId }) => ({ account: engine.account(accountId) }),
  }),
  method("get_account_status", "read", {
    accepts: WHOLE_OBJECTS,
    summary: "Returns an account and its MOB balance.",
    params: { accountId: take.code },
    result: { account: accountV1Model, balance: balanceModel },
    run({ engine }, { accountId }) {
      const account = settled(engine, accountId);
      return { account, balance: balanceOf(engine, account) };
    },
  }),
  defineRename(accountV1Model),
  method("get_balance_for_account", "read", {
    accepts: WHOLE_OBJECTS,
    summary: "Returns an account's MOB balance.",
    params: { accountId: take.code },
    result: { balance: balanceModel },
    run: ({ engine }, { accountId }) => ({ balance: balanceOf(engine, settled(engine, accountId)) }),
  }),
  method("get_balance_for_address", "read", {
    accepts: WHOLE_OBJECTS,
    summary: "Returns the MOB balance of an assigned address.",
    params: { address: take.address },
    result: { balance: balanceModel },
    async run({ engine }, { address }) {
      const { accountId, subaddressIndex } = await findAssigned(engine, address);
      const account = settled(engine, accountId);
      return {
        balance: balanceOf(engine, account, await engine.reads.balancesOf(accountId, subaddressIndex)),
      };
    },
  }),
  method("get_network_status", "read", {
    summary: "Returns the network's block height, minimum MOB fee and block version.",
    result: {
      networkStatus: object({
        object: constant(text, "network_status"),
        networkBlockHeight: decimal,
        localBlockHeight: decimal,
        feePmob: decimal,
        blockVersion: decimal,
      }),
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
      walletStatus: object({
        object: constant(text, "wallet_status"),
        networkBlockHeight: decimal,
        localBlockHeight: decimal,
        isSyncedAll: bool,
        minSyncedBlockIndex: decimal,
        totalUnspentPmob: decimal,
        totalPendingPmob: decimal,
        totalSpentPmob: decimal,
        totalSecretedPmob: decimal,
        totalOrphanedPmob: decimal,
        accountIds: listOf(text),
        accountMap: mapOf(accountV1Model),
      }),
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
