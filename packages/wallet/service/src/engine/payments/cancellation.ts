/**
 * A cancellation first stores a stop, which needs no network, signer or fee. It then discards the payment for free if no
 * copy of its transaction can exist, and otherwise sends a transaction that takes the payment's lock. A final cancellation
 * bars the key and always takes the lock, because only the ledger binds other stores and later requests.
 */

import { type OpenWallet, type Payment, type PaymentOutcome, SdkError } from "@mobilecoin-ts/sdk";
import { cancellationIdOf, isCancellationId, requireLock } from "@mobilecoin-ts/sdk/internal";
import { INTERNALS } from "@mobilecoin-ts/sdk/internal/values";
import type { CancelOptions, CancelResult, TransactionLog } from "../../model/engine.ts";
import { WalletServiceError } from "../../model/error.ts";
import type { EngineRecords } from "../../storage/stored-value.ts";
import { isReservedKey } from "../indexing/payment-ids.ts";
import { logNotFound } from "../views/queries.ts";
import type { FailureFinality } from "../wallet/failure-finality.ts";
import type { PayingAccount, PaymentLogs } from "./payment-logs.ts";
import type { SpendingCalls } from "./spending-calls.ts";
import { stopLocks } from "./stopped-locks.ts";

/** The state of an idempotency key in the ledger. */
export type KeyState = Awaited<ReturnType<OpenWallet[typeof INTERNALS]["readKey"]>>;

export interface CancelContext {
  readonly account: PayingAccount;
  readonly calls: SpendingCalls;
  readonly logs: PaymentLogs;
  readonly records: EngineRecords;
  readonly finality: FailureFinality;
  readonly readMinimumFee: (tokenId: bigint) => Promise<bigint | undefined>;
  /** Sends a cancellation, and resolves when a node has accepted it. It is undefined if the account cannot sign. */
  readonly send: ((tokenId: bigint) => Promise<KeyState | undefined>) | undefined;
  /** Runs a task with `deferUncertainConflict`. */
  readonly deferConflict: (task: () => Promise<CancelResult>) => Promise<CancelResult>;
}

/** One call of `ServiceAccount.cancel`. */
export class Cancellation {
  readonly #context: CancelContext;
  readonly #key: string;
  readonly #options: CancelOptions;

  constructor(context: CancelContext, idempotencyKey: string, options: CancelOptions) {
    this.#context = context;
    this.#key = idempotencyKey;
    this.#options = options;
  }

  run(): Promise<CancelResult> {
    const { isDryRun, isFinal } = this.#options;
    const { calls, deferConflict } = this.#context;
    return calls.run({ idempotencyKey: this.#key, isCancellation: true }, async () => {
      if (isDryRun) return deferConflict(() => (isFinal ? this.#quoteFinal() : this.#quote()));
      if (!(await this.stop())) logNotFound(this.#key);
      return deferConflict(() => (isFinal ? this.#cancelFinally() : this.#cancel()));
    });
  }

  get #wallet(): OpenWallet {
    return this.#context.account.opened.wallet;
  }

  /** Stores the stop, and returns false if the key is unknown. */
  async stop(): Promise<boolean> {
    const { account, calls, records } = this.#context;
    const { isFinal = false, onStopped } = this.#options;
    const payment = await this.#wallet.payment(this.#key);
    const isKnown = isFinal || (await this.#isKnown());
    // Merges, claims and cancellations pay only the account itself, and other work depends on them.
    const isPayout = payment ? isPayoutPayment(payment) : !isInternalKey(this.#key);
    const { isStopped, isBarred } = await this.#wallet[INTERNALS].readStop(this.#key);
    const mustStop = isKnown && isPayout && payment?.outcome !== "paid";
    if (mustStop) {
      await this.#wallet[INTERNALS].stop(this.#key, { isFinal });
      calls.abort(this.#key);
      await stopLocks(records, account.opened, this.#key);
    }
    await onStopped?.({ isNew: mustStop && !(isFinal ? isBarred : isStopped) });
    return isKnown;
  }

  /** Returns whether the key has a call in progress, an approval, a stop, a sweep or a payment. */
  async #isKnown(): Promise<boolean> {
    if (this.#context.calls.isRunning(this.#key) || this.#options.findRequestedToken?.() !== undefined)
      return true;
    const { isStopped, hasSweep } = await this.#wallet[INTERNALS].readStop(this.#key);
    return isStopped || hasSweep || (await this.#wallet.payment(this.#key)) !== undefined;
  }

  async #cancel(): Promise<CancelResult> {
    // A call hides its payment's failure until it has ended.
    await this.#context.calls.waitForAborted(this.#key);
    const payment = await this.#wallet.payment(this.#key);
    if (payment === undefined) return this.#readResult();
    // The stop has already discarded an unsent payout, but not a merge or a claim.
    if (isDiscardable(payment)) await this.#wallet.discard(payment.id);
    if (await this.#needsCancellation(payment)) await (await this.#requireSender())(payment.tokenId);
    return this.#readResult();
  }

  async #cancelFinally(): Promise<CancelResult> {
    const send = await this.#requireSender();
    return this.#readResult(await send(await this.#chooseToken()));
  }

  async #quote(): Promise<CancelResult> {
    const { finality, account } = this.#context;
    if (!(await this.#isKnown())) logNotFound(this.#key);
    const payment = await this.#wallet.payment(this.#key);
    const result = await this.#readResult();
    const mayBeLost = finality.mayHaveLostTransaction(account.opened, { idempotencyKey: this.#key });
    if (payment === undefined) {
      // The stop turns a sweep into a failed payment, which needs a cancellation if it is in doubt.
      const isCharged = mayBeLost && (await this.#wallet[INTERNALS].readStop(this.#key)).hasSweep;
      return isCharged ? this.#addQuote(result, await this.#chooseToken()) : result;
    }
    const isFree = isDiscardable(payment) && payment.attempts.length === 0 && !mayBeLost;
    if (isFree || result.outcome === "paid" || !(await this.#needsCancellation(payment))) return result;
    // Only the discard shows whether a stored transaction also needs a cancellation.
    if (!isDiscardable(payment)) await this.#requireSender();
    return this.#addQuote(result, payment.tokenId);
  }

  async #quoteFinal(): Promise<CancelResult> {
    await this.#requireSender();
    const state = await this.#wallet[INTERNALS].readKey(this.#key);
    const result = await this.#readResult(state);
    return state === "open" ? this.#addQuote(result, await this.#chooseToken()) : result;
  }

  async #addQuote(result: CancelResult, tokenId: bigint): Promise<CancelResult> {
    const value = await this.#context.readMinimumFee(tokenId);
    if (value !== undefined) return { ...result, fee: { value, tokenId } };
    throw new WalletServiceError(
      "InvalidArgument",
      `the network does not accept fees in token ${tokenId}; set final, and another fee_token_id`,
    );
  }

  /** Returns the token of the fee. A repeated call continues with the token of the earlier cancellation. */
  async #chooseToken(): Promise<bigint> {
    const { feeTokenId, findRequestedToken } = this.#options;
    const stored =
      (await this.#wallet.payment(cancellationIdOf(this.#key))) ?? (await this.#wallet.payment(this.#key));
    return feeTokenId ?? stored?.tokenId ?? findRequestedToken?.() ?? 0n;
  }

  /** @param examined The key's state, if this call has already read it from the ledger. */
  async #readResult(examined?: KeyState): Promise<CancelResult> {
    const { account, logs } = this.#context;
    const found = examined ?? (await this.#readSyncedState());
    const cancellationId = cancellationIdOf(this.#key);
    for (const key of [this.#key, cancellationId]) await account.opened.payments.reindex(key);
    const [log, cancellation] = [await logs.find(this.#key), await logs.find(cancellationId)];
    // The log was read later, so it may show a newer block.
    const state = (found === "open" && log && findDecision(log)) || found;
    const outcome = await this.#readOutcome(state, log);
    const isCharged = cancellation !== undefined && cancellation.outcome !== "unpaid" && outcome !== "paid";
    const fee = isCharged ? cancellation.fee : { value: 0n, tokenId: await this.#chooseToken() };
    return { log, outcome, isCancelled: state === "cancelled", cancellation, fee };
  }

  /** Returns the key's state in the synced blocks. It needs the network only if they contain an unexplained lock. */
  async #readSyncedState(): Promise<KeyState> {
    const payment = await this.#wallet.payment(this.#key);
    const decided = payment && findDecision(payment);
    if (decided !== undefined) return decided;
    return (await this.#wallet[INTERNALS].hasSyncedLock(this.#key))
      ? this.#wallet[INTERNALS].readKey(this.#key)
      : "open";
  }

  async #readOutcome(state: KeyState, log: TransactionLog | undefined): Promise<PaymentOutcome> {
    if (state !== "open") return state === "paid" ? "paid" : "unpaid";
    // Another store can pay the key until the ledger contains the cancellation.
    if (this.#options.isFinal) return "unknown";
    return log?.outcome ?? ((await this.#hasFailed()) ? "unpaid" : "unknown");
  }

  /** Returns the function that sends the cancellation. @throws `InvalidPayment` or `ViewOnly` if there is none. */
  async #requireSender(): Promise<NonNullable<CancelContext["send"]>> {
    const { send, logs } = this.#context;
    const payment = await this.#wallet.payment(this.#key);
    if (payment !== undefined) requireLock({ terms: payment, cancels: payment.cancels });
    // A migrated log has no payment, and its transaction has no lock.
    else if (isInternalKey(this.#key) || (await logs.findStored(this.#key)) !== undefined) {
      throw new SdkError(
        "InvalidPayment",
        "cannot cancel this idempotency key, because the service assigns it to a transaction that has no lock; see docs/reference/json-rpc.md#cancel_transaction",
      );
    }
    if (send !== undefined) return send;
    throw new WalletServiceError(
      "ViewOnly",
      "a cancellation needs the spend key, but this account is view-only; see docs/reference/json-rpc.md#cancel_transaction",
    );
  }

  async #needsCancellation({ outcome }: Payment): Promise<boolean> {
    return outcome !== "paid" && !(await this.#hasFailed());
  }

  async #hasFailed(): Promise<boolean> {
    const payment = await this.#wallet.payment(this.#key);
    if (payment !== undefined && payment.status.state !== "void") return false;
    return (await this.#context.calls.findUncertainty({ idempotencyKey: this.#key })) === undefined;
  }
}

function findDecision({ outcome, isCancelled }: Payment | TransactionLog): KeyState | undefined {
  if (outcome === "paid") return "paid";
  return isCancelled ? "cancelled" : undefined;
}

function isInternalKey(key: string): boolean {
  return isReservedKey(key) || isCancellationId(key);
}

function isPayoutPayment({ purpose, cancels }: Payment): boolean {
  return cancels === undefined && purpose !== "merge" && purpose !== "claimGift";
}

function isDiscardable({ purpose, outcome, status }: Payment): boolean {
  if (purpose === "adopted") return false;
  return outcome === "unpaid" ? status.state !== "void" : status.state === "waiting";
}
