import { type Clock, TaskQueue } from "@mobilecoin-ts/runtime";
import { markStopped } from "@mobilecoin-ts/sdk/internal";
import { keyOfMerges } from "../engine/indexing/payment-ids.ts";
import { hasUnknownOutcome } from "../engine/payments/error-outcome.ts";
import { stoppedByCancellation } from "../engine/payments/spending-calls.ts";
import type { Authorize, Outflow, TransactionStatus, WalletEngine, WalletReads } from "../model/engine.ts";
import { WalletServiceError } from "../model/error.ts";
import { type ApiKey, dependsOnHistory, hasPayoutRules } from "./api-key.ts";
import { type Approval, createId } from "./approval.ts";
import type { TrackedApproval } from "./approvals.ts";
import type { AuditLog } from "./audit-log.ts";
import { CANCEL_REQUESTED } from "./guard-entry.ts";
import { namePayment, type PaymentId } from "./limit-usage.ts";
import type { OfflineSpending } from "./offline-spending.ts";
import {
  amountsOf,
  isApprovedBy,
  isAtMost,
  type Payout,
  type PayoutRequest,
  payoutOf,
  withDetailsOf,
} from "./payout.ts";
import {
  needsApproval,
  requireAcceptableFee,
  requireAllowedPayees,
  requireWithinLimits,
} from "./payout-rules.ts";

/** The API key with which a call was admitted. */
export interface Payer {
  readonly id: string;
  /**
   * Returns the key with its current settings.
   *
   * @throws WalletServiceError `Unauthorized` or `Forbidden` if the key may no longer make the call.
   */
  readonly currentKey: () => ApiKey;
}

/** One call for one payment. */
interface PaymentCall {
  readonly payer: Payer;
  readonly request: PayoutRequest;
  readonly payment: PaymentId;
  /** The id of the API key that cancelled the payment during this call. */
  cancelledBy?: string;
  /** Set if this call was the first to count the payment. It includes the approval that the call used up, if any. */
  firstCount?: { readonly payout: Payout; readonly approval: number | undefined };
}

interface Options {
  readonly engine: Pick<WalletEngine, "networkState" | "accounts"> & {
    readonly reads: Pick<WalletReads, "findPaymentLog">;
  };
  readonly log: AuditLog;
  readonly offlineSpending: Pick<OfflineSpending, "count">;
  readonly clock: Clock;
}

/**
 * Enforces each API key's payout rules before a transaction is signed or sent. Decisions are made one at a time, so
 * concurrent payments cannot together exceed a limit. Each decision is written to the audit log before it takes effect,
 * so it survives a restart.
 *
 * - Everything that leaves the account counts, and so does an output that the feed would list as a deposit.
 * - Building, submitting and retrying under one idempotency key count once per UTC day, with the highest fee. Transactions
 *   that were generated separately with one `tx_private_key` each count, although only one can land.
 * - A payment does not count while its log is `failed`. It counts again if it is retried or turns out to be paid.
 * - A transaction that another key built also counts for the key that submits it, or reads it before its submission.
 * - A hardware wallet payment that ends with an unknown outcome, or in a crash, still counts, because no record proves that
 *   nothing was sent. Rejecting its repeat on the device does not release the amount.
 * - Each check uses the key's current settings, but a transaction that was already submitted can still land.
 */
export class PayoutGuard {
  readonly #options: Options;
  readonly #log: AuditLog;
  readonly #decisions = new TaskQueue();
  /** The calls in progress for each payment. A call has another entry while one of its checks is running. */
  readonly #callsInProgress = new Map<string, Set<{ readonly call: PaymentCall }>>();

  constructor(options: Options) {
    this.#options = options;
    this.#log = options.log;
  }

  /**
   * Runs a step of a payment under the API key's payout rules. `step` must pass each transaction to `authorize` before
   * signing, sending or revealing that transaction.
   *
   * @param idempotencyKey The key under which the payment is stored. Approvals refer to the caller's idempotency key
   * instead, which is in `request`.
   * @throws WalletServiceError `PayeeNotAllowed`, `LimitExceeded`, `ApprovalNeeded`, `ApprovalRefused`, `NotSynced`,
   * and any error from `payer` or `step`.
   */
  async run<T>(
    payer: Payer,
    request: PayoutRequest,
    idempotencyKey: string,
    step: (authorize: Authorize) => Promise<T>,
  ): Promise<T> {
    const call: PaymentCall = { payer, request, payment: { accountId: request.accountId, idempotencyKey } };
    try {
      using _tracked = this.#track(call);
      return await step((outflow) => this.#authorize(call, outflow));
    } catch (error) {
      // If the entry cannot be stored, the payment continues to count against the limits, which errs on the safe side.
      if (!hasUnknownOutcome(error)) await this.#voidIfUnbuilt(call).catch(() => {});
      throw error;
    }
  }

  /** Returns the amount of a token in the latest unexpired approval request for a payment, if there is one. */
  findRequestedAmount(payer: Payer, payment: PaymentId, tokenId: bigint): bigint | undefined {
    const now = this.#options.clock.now();
    const request = this.#log.approvals.findLast(
      ({ by, payout, expiresAt }) =>
        by === payer.id && now < expiresAt && namePayment(payout) === namePayment(payment),
    );
    return request?.payout.payees.find(({ amount }) => amount.tokenId === tokenId)?.amount.value;
  }

  /** Returns the token of a payment's latest approval request from any API key, if there is one. */
  findRequestedToken(payment: PaymentId): bigint | undefined {
    const latest = this.#listApprovals(payment).at(-1);
    return latest && amountsOf(latest.payout)[0]?.tokenId;
  }

  /**
   * Records that an API key has stopped a payment, and cancels the payment's unused approvals. Its calls in progress can no
   * longer request or use one.
   *
   * @param isNew Whether the request changed anything. Otherwise, it may be a poll.
   */
  async recordCancellation(by: string, payment: PaymentId, isNew: boolean): Promise<void> {
    for (const { call } of this.#callsInProgress.get(namePayment(payment)) ?? [])
      if (call.request.cancels === undefined) call.cancelledBy = by;
    const payout = { ...payment, payees: [], fee: undefined };
    await this.#decisions.run(async () => {
      await this.#log.addPolled({ by, action: "cancellation_requested", payout }, isNew);
      await this.#cancelApprovals(by, payment);
    });
  }

  async #cancelApprovals(by: string, payment: PaymentId): Promise<void> {
    for (const { id, status } of this.#listApprovals(payment)) {
      if (status === "pending" || status === "approved")
        await this.#log.add({ by, action: "approval_refused", refusal: CANCEL_REQUESTED, approval: id });
    }
  }

  /** Returns a payment's approvals. A cancellation cannot be cancelled, so the approval of its fee is never included. */
  #listApprovals({ accountId, idempotencyKey }: PaymentId): readonly TrackedApproval[] {
    return this.#log.approvals.filter(
      ({ payout }) =>
        payout.accountId === accountId &&
        payout.idempotencyKey === idempotencyKey &&
        payout.cancels === undefined,
    );
  }

  /** Reads the status of an API key's payments that may have failed, so that its limit usage is exact. */
  refreshUsage(by: string, signal?: AbortSignal): Promise<void> {
    return this.#log.usage.refresh(by, this.#options.clock.now(), (payment) => {
      signal?.throwIfAborted();
      return this.#readStatus(payment);
    });
  }

  /**
   * Approves or rejects the payment of another API key.
   *
   * @throws WalletServiceError `ApprovalNotFound`; `Forbidden` if `key` requested the payment itself; `InvalidArgument`
   * if the approval is no longer pending.
   */
  decide(key: ApiKey, id: number, isApproved: boolean): Promise<Approval> {
    return this.#decisions.run(async () => {
      const approval = this.#log.approval(id);
      if (approval === undefined) {
        throw new WalletServiceError("ApprovalNotFound", "no recent approval has this id", {
          data: { id },
        });
      }
      if (approval.by === key.id) {
        throw new WalletServiceError(
          "Forbidden",
          "an API key cannot decide on its own payment: use another key with the approve scope",
        );
      }
      if (approval.status !== "pending") {
        throw new WalletServiceError("InvalidArgument", `this approval is already ${approval.status}`);
      }
      // The stop is stored first, so that a crash cannot leave a rejected payment that is still being sent.
      if (!isApproved) await this.#stopPayment(approval);
      const action = isApproved ? "approval_given" : "approval_refused";
      await this.#log.add({ by: key.id, action, approval: id });
      return this.#log.approval(id) ?? approval;
    });
  }

  /** Stops an approval's payment if it has an earlier transaction, which could be resent without another check. */
  async #stopPayment({ payout, rebuilds }: TrackedApproval): Promise<void> {
    const { accounts, reads } = this.#options.engine;
    const account = accounts.find(({ id }) => id === payout.accountId);
    const key = rebuilds ?? payout.idempotencyKey;
    if (account === undefined || key === undefined) return;
    if (rebuilds !== undefined || (await reads.findPaymentLog(account.id, key))?.status === "pending")
      await account.stop(key);
  }

  /** Checks a transaction against the API key's current settings, and again if they change during the check. */
  async #authorize(call: PaymentCall, outflow: Outflow): Promise<void> {
    // A check that waits for the network can outlive its aborted call, and must still learn of a cancellation.
    using _tracked = this.#track(call);
    const { engine, offlineSpending } = this.#options;
    const { fee, merges = 0 } = outflow;
    const multiplyFee = (count: number) => ({ ...fee, value: fee.value * BigInt(count) });
    const wanted = payoutOf(call.request, { ...outflow, fee: multiplyFee(merges + 1) });
    const payout = { ...wanted, ...call.payment, fee };
    // The merges of a sweep are recorded separately, because their fees are spent even if its payment fails.
    const { accountId, idempotencyKey = "" } = call.payment;
    const merging =
      merges === 0
        ? undefined
        : { accountId, idempotencyKey: keyOfMerges(idempotencyKey), payees: [], fee: multiplyFee(merges) };
    for (let checked: ApiKey | undefined; ;) {
      const key = await this.#logRejection(call.payer.id, payout, call.payer.currentKey);
      if (key === checked) return;
      if (dependsOnHistory(key)) await offlineSpending.count();
      const minimumFees = hasPayoutRules(key) ? (await engine.networkState()).minimumFees : undefined;
      await this.#decisions.run(async () => {
        if (call.cancelledBy !== undefined) throw stoppedByCancellation();
        if (minimumFees !== undefined)
          await this.#logRejection(key.id, payout, () =>
            this.#requireRules(key, payout, minimumFees, merging),
          );
        const approval = needsApproval(key, wanted) ? await this.#requireApproval(call, wanted) : undefined;
        await this.#allow(call, approval, payout);
        if (merging !== undefined)
          await this.#log.add({ by: key.id, action: "payout_allowed", payout: merging });
      });
      checked = key;
    }
  }

  async #logRejection<T>(by: string, payout: Payout, check: () => T): Promise<Awaited<T>> {
    try {
      return await check();
    } catch (error) {
      if (!(error instanceof WalletServiceError)) throw error;
      const entry = { by, action: "payout_refused", refusal: error.code, payout } as const;
      await (payout.cancels === undefined ? this.#log.add(entry) : this.#log.addPolled(entry));
      throw error;
    }
  }

  async #requireRules(
    key: ApiKey,
    payout: Payout,
    minimumFees: ReadonlyMap<bigint, bigint>,
    merging: Payout | undefined,
  ): Promise<void> {
    requireAllowedPayees(key, payout);
    requireAcceptableFee(key, payout, minimumFees);
    const spentToday = (tokenId: bigint) =>
      this.#log.usage.spentToday(key.id, tokenId, this.#options.clock.now(), payout);
    // A retried sweep may have counted its remaining merges already.
    const counted = merging && this.#log.usage.findOpen(key.id, merging, this.#options.clock.now());
    const extra = (merging?.fee?.value ?? 0n) - (counted?.[0]?.value ?? 0n);
    const { fee } = payout;
    const total = fee && extra > 0n ? { ...payout, fee: { ...fee, value: fee.value + extra } } : payout;
    try {
      requireWithinLimits(key, total, spentToday);
    } catch {
      // The totals may include failed payments. The second check reports the error if they do not.
      await this.refreshUsage(key.id);
      requireWithinLimits(key, total, spentToday);
    }
  }

  /** Records a new transaction. A stored one is recorded only if it does not count in full today, or uses an approval. */
  async #allow(call: PaymentCall, approval: TrackedApproval | undefined, payout: Payout): Promise<void> {
    const by = call.payer.id;
    const counted = this.#log.usage.findOpen(by, payout, this.#options.clock.now());
    const taken = approval?.usedFor === payout.idempotencyKey ? undefined : approval?.id;
    const isCounted = counted !== undefined && isAtMost(payout, counted);
    if (call.request.isStored && isCounted && taken === undefined) return;
    await this.#log.add({ by, action: "payout_allowed", payout, approval: approval?.id });
    if (counted === undefined) call.firstCount = { payout, approval: taken };
  }

  /** Returns an approval that the payment may use. Otherwise, requests one if necessary, and throws. */
  async #requireApproval({ payer, request, payment }: PaymentCall, wanted: Payout): Promise<TrackedApproval> {
    const now = this.#options.clock.now();
    const approvals = omitOverruled(
      this.#log.approvals.filter(({ by }) => by === payer.id),
      wanted,
    );
    const held = approvals.find(({ payout, usedFor, expiresAt }) => {
      // A transaction that was signed while its approval was valid can still be submitted.
      if (usedFor !== payment.idempotencyKey || (now >= expiresAt && !request.isStored)) return false;
      const terms = request.isStored ? withDetailsOf(payout, wanted) : wanted;
      return isApprovedBy(payout, { ...terms, idempotencyKey: payout.idempotencyKey });
    });
    if (held !== undefined) return held;

    const matching = approvals.filter(({ payout }) => isApprovedBy(payout, wanted));
    for (const approval of matching) {
      const { status, usedFor: idempotencyKey, expiresAt } = approval;
      if (status === "approved") return approval;
      if (status !== "used" || now >= expiresAt) continue;
      // An approval is used up only while the payment that used it has not failed.
      if ((await this.#readStatus({ ...payment, idempotencyKey })) === "failed") return approval;
    }
    const { accountId, idempotencyKey = "" } = payment;
    const stored = request.isStored
      ? undefined
      : await this.#options.engine.reads.findPaymentLog(accountId, idempotencyKey);
    const subject = stored && idempotencyKey;
    // Identical requests without an idempotency key share an approval, but that of a rebuild must identify its payment.
    const latest = matching
      .filter(
        ({ payout, rebuilds }) => subject === undefined || subject === (rebuilds ?? payout.idempotencyKey),
      )
      .findLast(({ status }) => status === "pending" || status === "refused");
    if (latest?.status === "refused") throw approvalRefused(latest);
    // A repeated sweep can have another amount, and another API key can repeat a request.
    const cancelled = this.#listApprovals(payment).find(({ isCancelled }) => isCancelled);
    if (cancelled !== undefined) throw approvalRefused(cancelled);
    const id = latest?.id ?? createId();
    if (latest === undefined)
      await this.#log.add({ by: payer.id, action: "approval_asked", payout: wanted, approval: id, subject });
    throw new WalletServiceError(
      "ApprovalNeeded",
      `this payment needs approval from another API key (approval ${id}): repeat the call once it is approved`,
      { data: { approval: id }, retryable: true },
    );
  }

  /**
   * Records that a call stored no transaction, which no log can show. Only the call that first counted the payment can
   * know this. For an earlier payment, a missing log proves nothing, because removing an account deletes its logs.
   */
  async #voidIfUnbuilt({ payer, payment, firstCount, cancelledBy }: PaymentCall): Promise<void> {
    if (firstCount === undefined) return;
    await this.#decisions.run(async () => {
      if ((await this.#readStatus(payment)) === undefined)
        await this.#log.add({ by: payer.id, action: "payout_void", ...firstCount });
      // The entry has made the approval available again.
      if (cancelledBy !== undefined) await this.#cancelApprovals(cancelledBy, payment);
    });
  }

  /** Returns the status of a payment's log. A payment for which a call is in progress may get a new transaction. */
  async #readStatus(payment: PaymentId): Promise<TransactionStatus | undefined> {
    if (this.#callsInProgress.has(namePayment(payment))) return "pending";
    const { accountId, idempotencyKey = "" } = payment;
    return (await this.#options.engine.reads.findPaymentLog(accountId, idempotencyKey))?.status;
  }

  #track(call: PaymentCall): Disposable {
    const name = namePayment(call.payment);
    const calls = this.#callsInProgress.get(name) ?? new Set();
    const entry = { call };
    this.#callsInProgress.set(name, calls.add(entry));
    return {
      [Symbol.dispose]: () => {
        calls.delete(entry);
        if (calls.size === 0) this.#callsInProgress.delete(name);
      },
    };
  }
}

/** Returns the approvals from the last rejected rebuild of a payment onwards, because it overrules the earlier ones. */
function omitOverruled(approvals: readonly TrackedApproval[], wanted: Payout): readonly TrackedApproval[] {
  if (wanted.idempotencyKey === undefined || wanted.cancels !== undefined) return approvals;
  const index = approvals.findLastIndex(
    ({ status, rebuilds, payout }) =>
      status === "refused" && rebuilds !== undefined && isApprovedBy(payout, wanted),
  );
  return approvals.slice(Math.max(0, index));
}

function approvalRefused({ id, decidedBy, isCancelled }: TrackedApproval): WalletServiceError {
  const action = isCancelled ? "requested to cancel" : "rejected";
  return new WalletServiceError("ApprovalRefused", `API key ${decidedBy} has ${action} this payment`, {
    data: isCancelled ? markStopped({ approval: id }) : { approval: id },
  });
}
