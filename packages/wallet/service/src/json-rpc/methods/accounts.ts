import { method } from "../method.ts";
import { accountModel } from "../models/account.ts";
import { balancesModel } from "../models/amounts.ts";
import * as take from "../values/parameters.ts";
import { bool, decimal, listOf, mapOf, text } from "../values/results.ts";
import { settled } from "./settled.ts";

const accountStatus = (name: "get_account_status" | "get_balance", summary: string) =>
  method(name, {
    summary,
    params: { accountId: take.code },
    result: {
      account: accountModel,
      networkBlockHeight: decimal,
      localBlockHeight: decimal,
      balancePerToken: balancesModel,
    },
    run({ engine }, { accountId }) {
      const account = settled(engine, accountId);
      const { network, local } = engine.heights;
      return {
        account,
        networkBlockHeight: network,
        localBlockHeight: local,
        balancePerToken: account.balances(),
      };
    },
  });

export const accountMethods = [
  method("get_accounts", {
    summary: "Lists the accounts, the oldest first.",
    params: { offset: take.withDefault(take.count, 0), limit: take.optional(take.count) },
    result: { accountIds: listOf(text), accountMap: mapOf(accountModel) },
    run({ engine }, { offset, limit }) {
      const end = limit === undefined ? undefined : offset + limit;
      const accounts = engine.accounts.slice(offset, end);
      return {
        accountIds: accounts.map(({ id }) => id),
        accountMap: accounts.map((account) => [account.id, account] as const),
      };
    },
  }),
  accountStatus(
    "get_account_status",
    "Tells an account, its balances by token, and how far the ledger is read.",
  ),
  accountStatus("get_balance", "Tells the same as get_account_status."),
  method("update_account_name", {
    summary: "Names an account anew.",
    params: { accountId: take.code, name: take.text },
    result: { account: accountModel },
    async run({ engine }, { accountId, name }) {
      const account = engine.account(accountId);
      await account.rename(name);
      return { account };
    },
  }),
  method("set_require_spend_subaddress", {
    summary: "Has every payment of an account name the subaddress whose money it spends, or no longer.",
    params: { accountId: take.code, requireSpendSubaddress: take.bool },
    result: { account: accountModel },
    async run({ engine }, { accountId, requireSpendSubaddress }) {
      const account = engine.account(accountId);
      await account.requireSpendSubaddress(requireSpendSubaddress);
      return { account };
    },
  }),
  method("resync_account", {
    summary: "Reads the ledger anew for an account.",
    params: { accountId: take.code },
    async run({ engine }, { accountId }) {
      await engine.account(accountId).resync();
      return {};
    },
  }),
  method("remove_account", {
    summary: "Forgets an account, its keys, addresses and transaction logs.",
    params: { accountId: take.code },
    result: { removed: bool },
    async run({ engine }, { accountId }) {
      await engine.removeAccount(accountId);
      return { removed: true };
    },
  }),
];
