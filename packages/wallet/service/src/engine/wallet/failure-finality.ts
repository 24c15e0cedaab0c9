/**
 * The journal's outcome `unpaid` is final only if the payment can have no transaction that the journal lacks. Such a
 * transaction comes from a call in progress, which holds the payment, or from the service whose store was restored or whose
 * account was imported. Until then, the outcome is `unknown`, and a failure is shown as pending.
 */
import { equalBytes } from "@mobilecoin-ts/crypto";
import { isCancellationId, isGeneratedKey } from "@mobilecoin-ts/sdk/internal";
import type { BlockCount } from "@mobilecoin-ts/transaction";
import type { PaymentHold, TransactionLog } from "../../model/engine.ts";
import { type LogRecord, transactionLogOf } from "../../model/records/log-record.ts";
import { isReservedKey } from "../indexing/payment-ids.ts";
import type { PaymentIndexer } from "../indexing/payment-indexer.ts";
import type { RestoreHorizon } from "./restore-horizon.ts";

interface Account {
  readonly blockCount: BlockCount;
  /** The number of blocks against which the logs have been checked, or undefined before the first complete sync. */
  readonly settledCount: BlockCount | undefined;
  /** Whether the account has scanned the blocks that the network had when it was added. */
  readonly hasCaughtUp: boolean;
  /** Whether the logs have been checked against those blocks, and `settledCount` is defined. */
  readonly hasSettled: boolean;
  /** Whether the account relies on Fog for some of the blocks since its first one. */
  readonly skipsBlocks: boolean;
  readonly payments: PaymentIndexer;
}

/** The stored facts about a payment. A payment without a log has only a key. */
type KnownPayment = Pick<
  LogRecord,
  "idempotencyKey" | "restoresWhenGenerated" | "isCancelled" | "isMerge"
> & {
  readonly status?: string;
};

export class FailureFinality {
  readonly #horizon: RestoreHorizon;
  readonly #findAccount: (id: string) => Account | undefined;
  readonly #onFinal: (log: LogRecord) => void;
  readonly #holds = new Set<PaymentHold>();
  /** The failures that were shown as pending, by account and idempotency key. */
  readonly #hidden = new Map<string, Map<string, LogRecord>>();

  /** @param onFinal Called once a failure that was shown as pending is no longer hidden. */
  constructor(
    horizon: RestoreHorizon,
    findAccount: (id: string) => Account | undefined,
    onFinal: (log: LogRecord) => void,
  ) {
    this.#horizon = horizon;
    this.#findAccount = findAccount;
    this.#onFinal = onFinal;
  }

  /** Converts a stored log, and decides its outcome. A failure is shown as pending until it is final. */
  describe(log: LogRecord): TransactionLog {
    const { accountId, idempotencyKey, status, restoresWhenOpen = 0n } = log;
    const described = transactionLogOf(log);
    const account = this.#findAccount(accountId);
    if (status !== "failed") {
      const isUnpaid = account?.payments.isUnsent(idempotencyKey) && this.#isFinal(account, log);
      return isUnpaid && status !== "succeeded" ? { ...described, outcome: "unpaid" } : described;
    }
    if (account !== undefined && this.#isFinal(account, log)) return described;
    this.#hidden.set(accountId, (this.#hidden.get(accountId) ?? new Map()).set(idempotencyKey, log));
    const end = account && this.#findDoubtEnd(account, log);
    const hadFailedInBackup = restoresWhenOpen < this.#horizon.restoreCount;
    return {
      ...described,
      status: "pending",
      outcome: "unknown",
      isFailureHidden: true,
      failureReason: undefined,
      finalizedAt: undefined,
      ...(end !== undefined && { doubt: { hadFailedInBackup, endBlockIndex: end } }),
    };
  }

  /** Returns whether another copy of the store may have a transaction of a payment that the account has not ruled out. */
  mayHaveLostTransaction(account: Account, payment: KnownPayment): boolean {
    if (payment.isCancelled) return false;
    // The first sync shows whether another store has retried a failed payment.
    if (payment.status === "failed" && !account.hasSettled) return true;
    // No other store can have used a key that this one generated.
    const isOwnKey = payment.restoresWhenGenerated === this.#horizon.restoreCount;
    if (!isOwnKey && !account.hasCaughtUp) return true;
    if (account.skipsBlocks && hasCallersKey(payment)) return true;
    return this.#findDoubtEnd(account, payment) !== undefined;
  }

  /** Returns the payments of these accounts whose failure can be hidden, or undefined if that of any payment can be. */
  listCandidates(accountIds: readonly string[]): readonly PaymentHold[] | undefined {
    const payments = [...this.#holds];
    for (const accountId of accountIds) {
      const account = this.#findAccount(accountId);
      if (account?.settledCount === undefined || !account.hasSettled || account.skipsBlocks) return undefined;
      if (this.#horizon.findEnd(account.settledCount) !== undefined) return undefined;
      const open = this.#horizon.keys.filter((idempotencyKey) =>
        this.mayHaveLostTransaction(account, { idempotencyKey }),
      );
      for (const idempotencyKey of [...open, ...account.payments.unindexedKeys])
        payments.push({ accountId, idempotencyKey });
    }
    return payments;
  }

  hold(payment: PaymentHold): Disposable {
    const hold = { ...payment };
    this.#holds.add(hold);
    return {
      [Symbol.dispose]: () => {
        if (this.#holds.delete(hold)) for (const id of [...this.#hidden.keys()]) this.reportFinal(id);
      },
    };
  }

  /** Reports the failures that have become final. Their logs do not change, so listeners would never see them. */
  reportFinal(accountId: string): void {
    const [hidden, account] = [this.#hidden.get(accountId), this.#findAccount(accountId)];
    if (account === undefined || hidden?.size === 0) this.#hidden.delete(accountId);
    if (account === undefined || hidden === undefined) return;
    for (const [idempotencyKey, log] of [...hidden]) {
      if (!this.#isFinal(account, log)) continue;
      hidden.delete(idempotencyKey);
      this.#onFinal(log);
    }
  }

  #isFinal(account: Account, log: LogRecord): boolean {
    if (log.isCancelled) return true;
    if (this.mayHaveLostTransaction(account, log)) return false;
    const newer = log.status === "failed" ? account.payments.findUnindexed(log.idempotencyKey) : undefined;
    if (newer !== undefined && newer.status.state !== "void") return false;
    return ![...this.#holds].some((hold) => covers(hold, log));
  }

  /** Returns the horizon, which is both a block count and the index of the first block after the doubt. */
  #findDoubtEnd({ settledCount, blockCount }: Account, payment: KnownPayment): bigint | undefined {
    return this.#horizon.findEnd(settledCount ?? blockCount, payment);
  }
}

/** Returns whether a caller chose a payment's key, and so may have used it long before the account was imported. */
function hasCallersKey({ idempotencyKey: key, isMerge }: KnownPayment): boolean {
  return !isMerge && !isGeneratedKey(key) && !isReservedKey(key) && !isCancellationId(key);
}

function covers(hold: PaymentHold, { accountId, idempotencyKey, outputs }: LogRecord): boolean {
  if ("publicKeys" in hold)
    return outputs.some(({ txOut }) => hold.publicKeys.some((key) => equalBytes(key, txOut.publicKey)));
  return hold.idempotencyKey === idempotencyKey && (hold.accountId ?? accountId) === accountId;
}
