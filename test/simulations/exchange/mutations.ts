import type { Mutation } from "../mutations/apply-mutation.ts";
import type { Property } from "./world/world.ts";

const SERVICE = "packages/wallet/service/src";
const PAYMENTS = "engine/payments/account-payments.ts";
const SWEEP = "../../sdk/src/payments/sweep.ts";
const SETTLE = "../../client/src/service/settle.ts";
const RESERVATIONS = "../../sdk/src/payments/plan/reservations.ts";
const CLASSIFIER = "engine/indexing/block-classifier.ts";
const DEPOSIT_FEED = "engine/deposits/deposit-feed.ts";
const NEXT_INDEX = "engine/accounts/next-index.ts";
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

/** Mutations that reintroduce known bugs: first in refunds, payment statuses and sweeps, then in limits, and then in the deposit feed. */
export const MUTATIONS: readonly Mutation<Property>[] = [
  // An error with the outcome `unpaid` permits a refund.
  mutation("refund-on-unpaid", "wrongSettlement", [
    SETTLE,
    "if (wasStopped(error)) this.#cancelReason",
    'if (error.outcome === "unpaid") return { status: "cancelled", reason: "" }; if (wasStopped(error)) this.#cancelReason',
  ]),
  // A withdrawal is refunded as soon as its cancellation has been sent.
  mutation("refund-on-pending-cancel", "wrongSettlement", [
    SETTLE,
    "if (is_cancelled) return",
    'if (outcome !== "paid") return',
  ]),
  // A withdrawal that the service does not know is refunded, although its request can still arrive.
  mutation("refund-on-unknown-key", "wrongSettlement", [
    SETTLE,
    "return this.#cancel(this.#cancelReason);",
    `const found = await this.#calls.get(this.#request).catch((error) => error);
    if (this.#cancelReason === REQUESTED && found.code === "TransactionLogNotFound") return { status: "cancelled", reason: "" };
    return this.#cancel(this.#cancelReason);`,
  ]),
  // Without timestamps, the doubt after a restore lasts for the network's longest transaction lifetime.
  mutation("doubt-ignores-quorum", "unavailable", [
    "engine/block-follower.ts",
    "context.horizon.noteQuorum(blockCount);",
    "return;",
  ]),
  // A keyless payment counts as reported although its client had closed the connection.
  mutation("lost-response-counts", "wrongPayout", [
    "engine/payments/keyless-payments.ts",
    'if (response === "result") group.entries.delete(key);',
    'if (response !== "error") group.entries.delete(key);',
  ]),
  // A receipt is looked up in the ledger, although the service replaces a transaction that has lost its input.
  mutation("grpc-failed-but-paid", "wrongPayout", [
    "api/mobilecoind/calls/status-calls.ts",
    "await engine.reads.findLogOfReceipt(receipt)",
    "undefined",
  ]),
  // A submitted proposal only names its payment, whose newest transaction is sent.
  mutation("submit-sends-another", "wrongPayout", [
    "engine/payments/submit-transaction.ts",
    "account.submit(log.id, { tx,",
    "account.submit(log.id, {",
  ]),
  // A restored service reports a failure while the lost service's retry can still land.
  mutation("restore-trusts-failure", "wrongPayout", [
    "engine/wallet/restore-horizon.ts",
    "if (mark === undefined) return;",
    "return;",
  ]),
  // Submitting a transaction that cannot land returns the status of its payment.
  mutation("superseded-is-accepted", "wrongPayout", [
    PAYMENTS,
    "!(await this.#hasLanded(options.tx, shown))",
    "false",
  ]),
  // Over Fog, a payment that failed before a backup stays failed after the restore, although a retry has paid it.
  mutation("fog-paid-stays-failed", "wrongPayout", [
    "engine/wallet/account-wallet.ts",
    "async #reconcileFailures(): Promise<void> {",
    "async #reconcileFailures(): Promise<void> { if (this.#context.ledger.isOverFog) return;",
  ]),
  // After a restore, repeating the request of a payment that had failed in the backup pays it.
  mutation("restore-rebuilds-failure", "wrongPayout", [
    "engine/payments/failed-in-backup.ts",
    "if (!log?.doubt?.hadFailedInBackup) return undefined;",
    "return undefined;",
  ]),
  // A payment is reported as unpaid as soon as a node has accepted its cancellation.
  mutation("pending-cancel-is-final", "wrongPayout", [
    "engine/payments/cancellation.ts",
    "await (await this.#requireSender())(payment.tokenId);",
    '{ await (await this.#requireSender())(payment.tokenId); return { ...(await this.#readResult()), outcome: "unpaid" }; }',
  ]),
  // A sweep that is retried after a crash includes the deposits that have arrived since its first call.
  mutation(
    "sweep-recomputes-amount",
    "wrongSweep",
    [SWEEP, "if (stored === undefined) {", "if (true) {"],
    ["../../sdk/src/payments/sweep-records.ts", "(current) => current ?? own", "() => own"],
    [SWEEP, "maxAmount < available", "false"],
  ),
  // A failed withdrawal has no event.
  mutation("failure-without-event", "wrongEvent", [
    "engine/indexing/withdrawal-queue.ts",
    ' && log.status !== "failed"',
    "",
  ]),
  // A statement's amounts include the fees, which it also lists separately.
  mutation("statement-repeats-fee", "wrongStatement", [
    "../../sdk/src/history/statement.ts",
    "change + (fee ?? 0n)",
    "change",
  ]),

  // An API key is checked when a call arrives, but not when its withdrawal has finished waiting for change.
  mutation("revoked-key-still-pays", "limitExceeded", [
    "guard/payout-guard.ts",
    "const call: PaymentCall = { payer,",
    "const key = payer.currentKey(); const call: PaymentCall = { payer: { id: payer.id, currentKey: () => key },",
  ]),
  // An approval's id is its position in the audit log, which a restore rewinds.
  mutation("approval-id-repeats", "limitExceeded", [
    "guard/payout-guard.ts",
    "latest?.id ?? createId()",
    "latest?.id ?? this.#log.length",
  ]),
  // An address with the account's spend key is treated as the account's own address, regardless of its view key.
  mutation("lookalike-address", "limitExceeded", [
    "engine/views/outflow.ts",
    "({ txOut, recipient }) =>",
    "({ txOut, recipient }) => !equalBytes(recipient.spendPublicKey, spender.mainAddress.spendPublicKey) &&",
  ]),
  mutation("fee-not-counted", "limitExceeded", [
    "guard/payout.ts",
    "...(fee === undefined ? [] : [fee])",
    "",
  ]),
  mutation("cancel-fee-not-counted", "limitExceeded", [
    "guard/engine-for-key.ts",
    "findRequestedToken: () =>",
    "authorize: undefined, findRequestedToken: () =>",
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
    "requireAllowedPayees(key, payout);",
    "if (this.#log.usage.findOpen(key.id, payout, this.#options.clock.now())) return; requireAllowedPayees(key, payout);",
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
    "api/mobilecoind/paying-engine.ts",
    "values.get(callerEngine) ?? engine",
    "engine",
  ]),
  // The API key's view of an account forwards a method call without checking it.
  mutation("unguarded-method", "limitExceeded", [
    "guard/engine-for-key.ts",
    "async build(order) {",
    "async build(order) { return account.build(order);",
  ]),
  mutation("read-key-gets-transaction", "limitExceeded", [
    "guard/engine-for-key.ts",
    'scopes.includes("build") || scopes.includes("submit")',
    "true",
  ]),
  // A payment is built and submitted in separate steps, and building it does not reserve anything.
  mutation(
    "withdrawals-share-inputs",
    "unavailable",
    [
      "api/json-rpc/methods/transactions.ts",
      "await account.pay(order, known({ comment, requester }))",
      "await account.submit((await account.build(order)).log.id)",
    ],
    ["../../sdk/src/payments/plan/planner.ts", "reservations.softHolderOf(output)", "undefined"],
  ),
  // An unsigned transaction reserves its inputs exclusively, although it may never be signed.
  mutation(
    "unsigned-locks-funds",
    "unavailable",
    [RESERVATIONS, '(kind === "prepared" || kind === "unsigned")', 'kind === "prepared"'],
    [RESERVATIONS, 'if (this.#isSoft || kind === "abandoned")', 'if (kind !== "unsigned")'],
  ),
  mutation("v1-ignores-key", "wrongPayout", [
    "api/json-rpc/v1/payments-v1.ts",
    "const idempotencyKey = take.optional(take.code)",
    "const idempotencyKey = take.optional(take.code).transform(() => undefined)",
  ]),
  mutation("camel-case-key-ignored", "wrongPayout", [
    "api/json-rpc/values/idempotency-key.ts",
    "!isIdempotencyKeyName(name)",
    "name !== IDEMPOTENCY_KEY",
  ]),
  // A payment that was sent before a restore is reported as an error, because the restored store does not contain its
  // transaction.
  mutation("restore-paid-is-error", "unavailable", [
    "api/json-rpc/methods/transactions.ts",
    "return { transactionLog: built?.log ?? log,",
    "if (built?.tx === undefined) throw viewOnly(); return { transactionLog: built?.log ?? log,",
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
    DEPOSIT_FEED,
    'if (verdict === "deposit") {',
    'if (verdict === "deposit" && !(classifier.isOwnTransfer(txo) && txo.memo?.kind === "authenticatedSender")) {',
  ]),
  mutation("gift-claim-ignores-address", "wrongFeed", [
    "api/json-rpc/v1/gift-codes.ts",
    "giftCodeB58, address),",
    "giftCodeB58, engine.account(accountId).mainAddress),",
  ]),
  // The same mnemonic can be imported as a second account, and the feed identifies outputs separately for each account.
  mutation(
    "same-phrase-twice",
    "wrongFeed",
    ["engine/accounts/admission.ts", "isSameAccount(keys, owner.keys)", "false"],
    [
      "storage/deposit-entries.ts",
      "[hashDeposit(tables, record.publicKey), record]",
      "[record.accountId + hashDeposit(tables, record.publicKey), record]",
    ],
  ),
  // A re-imported account resumes from the state that was stored before it was removed.
  mutation(
    "reimport-misses-deposits",
    "unavailable",
    [
      "engine/opened-engine.ts",
      "options.nextSubaddressIndex, !isNew)",
      "options.nextSubaddressIndex, false)",
    ],
    ["../../sdk/src/account/state/wallet-state.ts", "start < decoded.firstBlock", "false"],
  ),
  // The service does not notice payments to unassigned addresses.
  mutation(
    "paid-address-is-repeated",
    "wrongAddress",
    [NEXT_INDEX, "opened.unassigned.findEnd() > blocksWhenIndexKnown", "false"],
    [NEXT_INDEX, 'record.hasStoredDoubt ? "stored" : undefined', "undefined"],
    ["engine/accounts/managed-account.ts", "if (!isPaid) return", "return"],
  ),
  // An imported account or a copied store assigns an address before it has scanned the ledger.
  mutation("address-precedes-scan", "wrongAddress", [NEXT_INDEX, "#isScanned = false", "#isScanned = true"]),
  // A service that trusts Fog does not query it for the next address.
  mutation("fog-hides-paid-address", "wrongAddress", [NEXT_INDEX, "if (this.#isStated) return;", "return;"]),
  // The status reports invoice funds as recoverable while their move is still pending.
  mutation("pending-move-is-recoverable", "wrongInvoice", [
    "engine/wallet/account-txos.ts",
    "amount.value === 0n",
    'category === "pending"',
  ]),
  // Fees are spent on moving dust.
  mutation("dust-is-moved", "wrongInvoice", [
    "../../sdk/src/payments/plan/output-planner.ts",
    "MIN_MOVE_FEES = 10n",
    "MIN_MOVE_FEES = 1n",
  ]),
  // A cursor stops working if a restored feed lists the deposits in a different order.
  mutation("restore-breaks-cursor", "wrongFeed", [
    FEED_ORDER,
    "yield* this.#search(mark, detour)",
    "undefined",
  ]),
  // A cursor records only a position, so deposits are skipped or repeated if a restored feed has a different order.
  mutation("cursor-is-position", "wrongFeed", [FEED_ORDER, "mark.digest === position.digest", "true"]),
];
