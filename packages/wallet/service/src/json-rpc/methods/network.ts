import type { TokenBalance, WalletEngine } from "../../engine/engine.ts";
import { method } from "../method.ts";
import { balancesModel } from "../models/amounts.ts";
import { networkStatus, networkStatusModel } from "../models/network-status.ts";
import { bool, decimal, listOf, object, text } from "../values/results.ts";

/** What all accounts have together. One payment is of one account, so the most that one can pay is that of the richest. */
export function totalBalances(engine: WalletEngine): ReadonlyMap<bigint, TokenBalance> {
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

/** How far the account is that is behind all others. */
export function knownBlocks({ heights: { network, local }, accounts }: WalletEngine) {
  let known: bigint = local;
  for (const { nextBlockIndex } of accounts) if (nextBlockIndex < known) known = nextBlockIndex;
  return {
    networkBlockHeight: network,
    localBlockHeight: local,
    isSyncedAll: known >= network,
    minSyncedBlockIndex: known === 0n ? 0n : known - 1n,
  };
}

export const networkMethods = [
  method("get_wallet_status", {
    summary: "Tells how far all accounts are, and what they have together.",
    result: {
      walletStatus: object({
        networkBlockHeight: decimal,
        localBlockHeight: decimal,
        isSyncedAll: bool,
        minSyncedBlockIndex: decimal,
        balancePerToken: balancesModel,
      }),
    },
    run: ({ engine }) => ({
      walletStatus: { ...knownBlocks(engine), balancePerToken: totalBalances(engine) },
    }),
  }),
  method("get_network_status", {
    summary: "Tells blocks, fees and version of the network.",
    result: { networkStatus: networkStatusModel },
    run: async (context) => ({ networkStatus: await networkStatus(context) }),
  }),
  method("get_token_metadata", {
    summary: "Reads the document that names the network's tokens, and checks its signature.",
    result: { verified: bool, metadata: text },
    run: ({ facts }) => facts.tokenMetadata(),
  }),
  method("version", {
    summary: "Tells the version of the service.",
    result: { string: text, number: listOf(text), commit: text },
    run({ facts: { version, commit } }) {
      const [numbers = "", prerelease = ""] = version.split("-", 2);
      return { string: version, number: [...numbers.split("."), prerelease], commit };
    },
  }),
];
