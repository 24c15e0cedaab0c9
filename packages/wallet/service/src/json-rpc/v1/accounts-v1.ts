import { MOB_TOKEN_ID } from "@mobilecoin-ts/transaction";
import type { ServiceAccount, TokenBalance, WalletEngine } from "../../engine/engine.ts";
import { method } from "../method.ts";
import { findAssigned } from "../methods/addresses.ts";
import { knownBlocks, totalBalances } from "../methods/network.ts";
import { settled } from "../methods/settled.ts";
import { known } from "../values/known.ts";
import * as take from "../values/parameters.ts";
import { bool, decimal, listOf, mapOf, object, text } from "../values/results.ts";
import { accountV1Model, addressV1Model, mobOf } from "./models-v1.ts";

const balanceModel = object({
  object: text,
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

function balanceOf(
  { heights }: WalletEngine,
  { nextBlockIndex }: ServiceAccount,
  balances: ReadonlyMap<bigint, TokenBalance>,
) {
  const balance = mobOf(balances);
  return {
    object: "balance",
    networkBlockHeight: heights.network,
    localBlockHeight: heights.local,
    accountBlockHeight: nextBlockIndex,
    isSynced: nextBlockIndex >= heights.network,
    unspentPmob: balance.unspent + balance.unverified,
    maxSpendablePmob: balance.maxSpendable,
    pendingPmob: balance.pending,
    spentPmob: balance.spent,
    secretedPmob: balance.secreted,
    orphanedPmob: balance.orphaned,
  };
}

export const accountMethodsV1 = [
  method("create_account", {
    summary: "Makes an account of 24 new words.",
    params: { name: take.optional(take.text) },
    result: { account: accountV1Model },
    run: async ({ engine }, { name }) => ({ account: await engine.createAccount(known({ name })) }),
  }),
  method("get_account", {
    summary: "Tells an account.",
    params: { accountId: take.code },
    result: { account: accountV1Model },
    run: ({ engine }, { accountId }) => ({ account: engine.account(accountId) }),
  }),
  method("get_balance_for_account", {
    summary: "Tells what an account has of token 0.",
    params: { accountId: take.code },
    result: { balance: balanceModel },
    run({ engine }, { accountId }) {
      const account = settled(engine, accountId);
      return { balance: balanceOf(engine, account, account.balances()) };
    },
  }),
  method("get_balance_for_address", {
    summary: "Tells what an assigned address has of token 0.",
    params: { address: take.address },
    result: { balance: balanceModel },
    run({ engine }, { address }) {
      const { accountId, subaddressIndex } = findAssigned(engine, address);
      const account = settled(engine, accountId);
      return { balance: balanceOf(engine, account, account.balancesOf(subaddressIndex)) };
    },
  }),
  method("assign_address_for_account", {
    summary: "Assigns the next address of an account.",
    params: { accountId: take.code, metadata: take.optional(take.text) },
    result: { address: addressV1Model },
    run: async ({ engine }, { accountId, metadata }) => ({
      address: await engine.account(accountId).assignAddress(metadata),
    }),
  }),
  method("get_network_status", {
    summary: "Tells blocks, fee and version of the network.",
    result: {
      networkStatus: object({
        object: text,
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
          object: "network_status",
          networkBlockHeight: blockCount,
          localBlockHeight: engine.heights.local,
          feePmob: minimumFees.get(MOB_TOKEN_ID) ?? 0n,
          blockVersion,
        },
      };
    },
  }),
  method("get_wallet_status", {
    summary: "Tells how far all accounts are, and what they have together of token 0.",
    result: {
      walletStatus: object({
        object: text,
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
      const total = mobOf(totalBalances(engine));
      return {
        walletStatus: {
          ...knownBlocks(engine),
          object: "wallet_status",
          totalUnspentPmob: total.unspent + total.unverified,
          totalPendingPmob: total.pending,
          totalSpentPmob: total.spent,
          totalSecretedPmob: total.secreted,
          totalOrphanedPmob: total.orphaned,
          accountIds: engine.accounts.map(({ id }) => id),
          accountMap: engine.accounts.map((account) => [account.id, account] as const),
        },
      };
    },
  }),
];
