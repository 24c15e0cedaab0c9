import * as about from "../../shared/values/descriptions.ts";
import {
  bool,
  decimal,
  described,
  mapOf,
  object,
  omitIfUndefined,
  text,
} from "../../shared/values/results.ts";
import { listMethod } from "../list-method.ts";
import { method } from "../method.ts";
import { accountModel, coverageModel } from "../models/account.ts";
import { balancesModel } from "../models/amounts.ts";
import { blockHeights } from "../models/network-status.ts";
import * as take from "../values/parameters.ts";
import { findForStatus } from "./settled.ts";
import { WHOLE_OBJECTS } from "./whole-requests.ts";

const accountStatus = (name: "get_account_status" | "get_balance", summary: string) =>
  method(name, "read", {
    accepts: WHOLE_OBJECTS,
    summary,
    details: [
      "With verified blocks, a late address, invoice or key image starts a background scan from the block of its first output, and `coverage.recovery` reports the progress. Each account has one such scan, which later requests join and which survives a restart. The old deposit is listed immediately, but its funds are `unverified`, or pending in v1, until the scan has checked them. Meanwhile, statements and payments that need those funds fail with the retryable error `NotSynced`.",
      "`backup_only_per_token` counts funds until their move is in the ledger, whether or not moves are enabled. If there are none, it is `{}`, or absent if the service has a ledger, because some full-service clients reject unknown fields. After a restore, it is complete only once the missing invoices are recreated. Until then, a block scan reports their payments without memos as `orphaned`.",
    ],
    differences: ["`coverage`, `stalled_scan` and `backup_only_per_token` are additions."],
    params: { accountId: take.code.describe(about.accountId) },
    result: {
      account: described(accountModel, about.account),
      networkBlockHeight: described(decimal, about.networkBlockHeight),
      localBlockHeight: described(decimal, about.localBlockHeight),
      balancePerToken: described(balancesModel, about.balances),
      backupOnlyPerToken: omitIfUndefined(
        described(
          mapOf(decimal),
          "The unmoved invoice funds, in smallest units by token id. The recovery phrase finds them only if a payment's memo has the invoice's request id.",
        ),
      ),
      coverage: described(
        omitIfUndefined(coverageModel),
        "The payments that the balances include. Absent if the service has a ledger.",
      ),
      stalledScan: omitIfUndefined(
        described(
          object({
            blockIndex: described(decimal, "The index of the block that the scan cannot read."),
            reason: described(text, "A description of the problem and its fix."),
          }),
          "The block at which this account's scan cannot continue, and the fix. Other accounts are not affected.",
        ),
      ),
    },
    run(context, { accountId }) {
      const account = findForStatus(context.engine, accountId);
      // Some clients of full-service, which always has a ledger, reject additional members.
      const { isOverFog, verifiesBlocks } = context.engine.ledger;
      const hasNoLedger = isOverFog || verifiesBlocks;
      const coverage = hasNoLedger ? account : undefined;
      const { backupOnlyFunds } = account;
      const backupOnlyPerToken = hasNoLedger || backupOnlyFunds?.size ? backupOnlyFunds : undefined;
      return {
        account,
        ...blockHeights(context),
        balancePerToken: account.balances(),
        backupOnlyPerToken,
        coverage,
        stalledScan: verifiesBlocks
          ? context.engine.syncStatus.stalledScans?.find((scan) => scan.accountId === account.id)
          : undefined,
      };
    },
  });

/** Defines `update_account_name` for an API version's account format. */
export const defineRename = (format: typeof accountModel) =>
  method("update_account_name", "build", {
    summary: "Renames an account.",
    params: {
      accountId: take.code.describe(about.accountId),
      name: take.text.describe("The new label, of at most 10,000 characters."),
    },
    result: { account: described(format, about.account) },
    async run({ engine }, { accountId, name }) {
      const account = engine.account(accountId);
      await account.rename(name);
      return { account };
    },
  });

export const accountMethods = [
  listMethod("get_accounts", "read", {
    summary: "Lists the accounts, oldest first.",
    params: {
      offset: take.withDefault(take.count, 0).describe(about.offset),
      limit: take.optional(take.count).describe(about.limit),
    },
    result: { ids: "accountIds", map: "accountMap", item: accountModel, identify: ({ id }) => id },
    run: ({ engine }, { offset, limit }) =>
      engine.accounts.slice(offset, limit === undefined ? undefined : offset + limit),
  }),
  accountStatus("get_account_status", "Returns an account, its balances by token and its sync progress."),
  accountStatus("get_balance", "An alias of get_account_status."),
  defineRename(accountModel),
  method("set_require_spend_subaddress", "build", {
    summary: "Sets whether every payment from an account must specify spend_subaddress.",
    params: {
      accountId: take.code.describe(about.accountId),
      requireSpendSubaddress: take.bool.describe(about.requireSpendSubaddress),
    },
    result: { account: described(accountModel, about.account) },
    async run({ engine }, { accountId, requireSpendSubaddress }) {
      const account = engine.account(accountId);
      await account.requireSpendSubaddress(requireSpendSubaddress);
      return { account };
    },
  }),
  method("resync_account", "build", {
    summary: "Rescans the ledger for an account.",
    details: [
      "See [rescans](#rescans) for the calls that fail until the account has caught up. A completed `recover_account` scan is repeated too.",
      "Over Fog, a rescan also rechecks all of the account's invoices, which finds the late payments to those in `dropped_invoice_count`. The invoices count toward the limit of 10,000 subaddresses until it has finished.",
      "For a view-only account, a rescan keeps the key images in the account's own pending and landed transactions. It discards those that were only imported, which is how you remove wrong ones, so it needs an unrestricted API key. Their outputs are `unverified` until you call `sync_view_only_account` again. That includes the inputs of a transaction that was not submitted through this service.",
    ],
    differences: ["In full-service, no call fails during a rescan."],
    params: { accountId: take.code.describe(about.accountId) },
    async run({ engine }, { accountId }) {
      await engine.account(accountId).resync();
      return {};
    },
  }),
  method("recover_account", "build", {
    isStrict: true,
    summary:
      "Starts a scan of all blocks for funds that Fog cannot find. get_account_status reports its progress.",
    details: [
      "The call returns immediately. The scan downloads every block from the account's first block on, needs no assigned addresses, and resumes after an outage or a restart. Payments continue meanwhile. When it finishes, `coverage.recovery` becomes null, and its findings appear in balances, lists and the deposit feed. Call the method again to scan newer blocks.",
      "A scan also repairs a wrong balance, including that of a view-only account. It does not retract a deposit that the feed has already published.",
    ],
    params: { accountId: take.code.describe(about.accountId) },
    result: {
      coverage: described(
        coverageModel,
        "The payments that the balances include so far, and the scan's progress.",
      ),
    },
    async run({ engine }, { accountId }) {
      const account = engine.account(accountId);
      await account.recover();
      return { coverage: account };
    },
  }),
  method("remove_account", "export", {
    needsUnrestrictedKey: true,
    summary: "Removes an account with its keys, addresses and transaction logs.",
    params: { accountId: take.code.describe(about.accountId) },
    result: { removed: described(bool, about.removed) },
    async run({ engine }, { accountId }) {
      await engine.removeAccount(accountId);
      return { removed: true };
    },
  }),
];
