import type { Mutation } from "../mutations/apply-mutation.ts";
import type { Property } from "./world/world.ts";

const SERVICE = "packages/wallet/service/src";
const CLASSIFIER = "engine/deposits/block-classifier.ts";
const FEED_ORDER = "engine/deposits/feed-order.ts";

type Edit = readonly [file: string, find: string, replace: string];

/** Creates a mutation. The paths in `edits` are relative to the wallet service's source directory. */
function mutation(name: string, violates: Property, ...edits: readonly Edit[]): Mutation<Property> {
  return {
    name,
    violates,
    edits: edits.map(([file, find, replace]) => ({ file: `${SERVICE}/${file}`, find, replace })),
  };
}

/**
 * Mutations that reintroduce bugs from release 0.2. Payment and limit bugs come first, followed by deposit feed
 * bugs.
 */
export const MUTATIONS: readonly Mutation<Property>[] = [
  // An address with the account's spend key is treated as the account's own address, regardless of its view key.
  mutation("lookalike-address", "limitExceeded", [
    "engine/payments/outflow.ts",
    "const own = openOwnOutput(spender, txOut);",
    "if (equalBytes(to.spendPublicKey, spender.mainAddress.spendPublicKey)) return true; const own = openOwnOutput(spender, txOut);",
  ]),
  mutation("fee-not-counted", "limitExceeded", [
    "guard/payout.ts",
    "...(fee === undefined ? [] : [fee]),",
    "",
  ]),
  mutation("no-fee-cap", "limitExceeded", [
    "guard/payout-guard.ts",
    "requireAcceptableFee(key, payout, minimumFees);",
    "",
  ]),
  // Once a payment has been counted against the limits, it is not checked again, even if it is retried with a higher
  // fee.
  mutation("retry-with-higher-fee", "limitExceeded", [
    "guard/payout-guard.ts",
    "const terms = counted",
    "if (counted !== undefined) return; const terms = counted",
  ]),
  mutation("approval-of-other-terms", "limitExceeded", [
    "guard/payout.ts",
    "hasSameTerms(approved, wanted) &&",
    "",
  ]),
  mutation("restore-resets-limits", "limitExceeded", [
    "guard/offline-spending.ts",
    "if (!isCounted) await log.add(",
    "if (false) await log.add(",
  ]),
  // mobilecoind pays through the engine directly, bypassing the payment service.
  mutation("mobilecoind-skips-limits", "limitExceeded", [
    "mobilecoind/guard-calls.ts",
    "values.get(callerEngine) ?? engine",
    "engine",
  ]),
  // The API key's view of an account forwards a method call without checking it.
  mutation("unguarded-method", "limitExceeded", [
    "guard/engine-for-key.ts",
    "payments.build(key, id, order)",
    "account.build(order)",
  ]),
  mutation("read-key-gets-transaction", "limitExceeded", [
    "guard/payment-service.ts",
    '!key.scopes.includes("build") && !key.scopes.includes("submit")',
    "false",
  ]),
  // A payment is built and submitted in separate steps, and building it does not reserve anything.
  mutation(
    "withdrawals-share-inputs",
    "unavailable",
    [
      "json-rpc/methods/transactions.ts",
      "await account.pay(order, known({ comment }))",
      "await account.submit((await account.build(order)).log.id)",
    ],
    ["../../sdk/src/payments/plan/planner.ts", "reservations.softHolderOf(output)", "undefined"],
  ),
  mutation("unsigned-locks-funds", "unavailable", [
    "../../sdk/src/payments/plan/reservations.ts",
    '(kind === "prepared" || kind === "unsigned")',
    'kind === "prepared"',
  ]),
  mutation("v1-ignores-key", "wrongPayout", [
    "json-rpc/v1/payments-v1.ts",
    "const idempotencyKey = take.optional(take.code);",
    "const idempotencyKey = take.optional(take.code).transform(() => undefined);",
  ]),
  mutation("camel-case-key-ignored", "wrongPayout", [
    "json-rpc/values/idempotency-key.ts",
    "!isIdempotencyKeyName(name)",
    "name !== IDEMPOTENCY_KEY",
  ]),
  // A payment that was sent before a restore is reported as an error, because the restored store does not contain its
  // transaction.
  mutation("restore-paid-is-error", "unavailable", [
    "json-rpc/methods/transactions.ts",
    "const built = await account.describe(id);",
    "const built = await account.describe(id); if (built.tx === undefined) throw viewOnly();",
  ]),
  mutation("lag-is-insufficient-funds", "unavailable", [
    "../../sdk/src/payments/plan/planner.ts",
    "known > this.consensusHeight ? known : this.consensusHeight",
    "0n",
  ]),

  // A view-only account mistakes change for a deposit unless it knows that the inputs were spent.
  mutation("change-is-deposit", "wrongFeed", [CLASSIFIER, "facts.unverified() + facts.orphaned", "0n"]),
  mutation("merge-is-deposit", "wrongFeed", [
    CLASSIFIER,
    "const cost = claimedCost(read);",
    'if (memo?.kind === "defragmentation") return "deposit"; const cost = claimedCost(read);',
  ]),
  // Any payer can keep a deposit out of the feed by attaching a change memo.
  mutation("change-memo-trusted", "wrongFeed", [
    CLASSIFIER,
    "return this.#classifyClaim(cost);",
    'return "internal";',
  ]),
  mutation("transfer-is-not-deposit", "wrongFeed", [
    "engine/deposits/account-deposits.ts",
    'if (verdict !== "deposit") return undefined;',
    'if (verdict !== "deposit" || classifier.isOwnTransfer(output) && output.memo?.kind === "authenticatedSender") return undefined;',
  ]),
  mutation("gift-claim-ignores-address", "wrongFeed", [
    "json-rpc/v1/gift-codes.ts",
    "giftCodeB58, address),",
    "giftCodeB58, engine.account(accountId).mainAddress),",
  ]),
  // The same mnemonic can be imported as a second account, and the feed identifies outputs separately for each account.
  mutation(
    "same-phrase-twice",
    "wrongFeed",
    ["engine/accounts/admission.ts", "isSameAccount(keys, owner.keys)", "false"],
    ["engine/deposits/deposit-feed.ts", "if (this.#known.has(publicKey)) continue;", ""],
  ),
  // A re-imported account resumes from the state that was stored before it was removed.
  mutation(
    "reimport-misses-deposits",
    "wrongFeed",
    [
      "engine/opened-engine.ts",
      "options.nextSubaddressIndex, !isNew)",
      "options.nextSubaddressIndex, false)",
    ],
    ["../../sdk/src/sync/wallet-state.ts", "start < findScanStart(decoded, start)", "false"],
  ),
  // A cursor stops working if a restored feed lists the deposits in a different order.
  mutation("restore-breaks-cursor", "wrongFeed", [
    FEED_ORDER,
    "(detour && this.#onDetour(mark, detour)) ?? this.#search(mark)",
    "undefined",
  ]),
  // A cursor records only a position, so deposits are skipped or repeated if a restored feed has a different order.
  mutation("cursor-is-position", "wrongFeed", [FEED_ORDER, "mark.digest === digest", "true"]),
];
