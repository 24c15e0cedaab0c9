/**
 * A sweep is a number of merges followed by one ordinary payment under the sweep's idempotency key. The key's lock keeps
 * that payment from being made twice. The only state that a sweep adds is its amount, which is stored before the first
 * merge and never changes, so a retry cannot include later deposits.
 */
import type { PublicAddress } from "@mobilecoin-ts/account";
import { abortable, TaskQueue } from "@mobilecoin-ts/runtime";
import { RING_SIZE } from "@mobilecoin-ts/transaction";
import { formatTokenAmount } from "../amounts.ts";
import { SdkError } from "../error.ts";
import type { WalletRecords } from "../store/wallet-records.ts";
import type { Protect } from "./calls/repeat-guard.ts";
import { runStoppable } from "./calls/stoppable-call.ts";
import type { PaymentContext } from "./context.ts";
import { liveAttempts } from "./journal/state.ts";
import { waitForPending } from "./merge.ts";
import { findMergeFor, mergeAndPay } from "./merge-and-pay.ts";
import { type AmountLike, amountWithToken, requireApproval } from "./model/arguments.ts";
import { insufficientFunds, sweepKeyReused } from "./model/errors.ts";
import { isReusedInLedger } from "./model/key-errors.ts";
import type { WaitOptions } from "./model/prepared-payment.ts";
import type { CallerOptions } from "./model/repeats.ts";
import { canonicalTerms, type RepeatOptions } from "./model/terms.ts";
import { type Payee, type PayOptions, readTarget } from "./payee.ts";
import type { Payment } from "./payment.ts";
import type { Intent } from "./plan/intent.ts";
import { requireRingMembers } from "./plan/mixins.ts";
import { planSweep } from "./plan/output-planner.ts";
import { createQuote, type Quote } from "./quote.ts";
import { readSweepFunds } from "./sweep-funds.ts";
import { findSweep, storeSweep } from "./sweep-records.ts";

export interface SweepOptions
  extends Pick<PayOptions, "idempotencyKey" | "maxFee" | "memos">,
    CallerOptions,
    Pick<Payee, "paymentRequestId">,
    WaitOptions {
  /** The token to sweep. Defaults to the token of `reserve`, and otherwise to 0. */
  readonly tokenId?: bigint;
  /** The spendable balance that remains after all fees. Defaults to 0. Only the call that fixes the amount uses it. */
  readonly reserve?: AmountLike;
  /**
   * A callback that receives the amount and all remaining fees before anything is stored or sent. Throw or return false to stop the
   * sweep. The call never exceeds the quote's fee or number of merges. The callback runs again for each retry of an
   * unpaid sweep, and if the fee changes before the amount is stored. It must not wait for another sweep.
   */
  readonly approve?: (quote: Quote) => Promise<void> | void;
  /** @internal Limits the amount, so that an approval that was requested earlier still applies after a deposit. */
  readonly maxAmount?: bigint | undefined;
  /** @internal Runs before each merge and before the payment. Throw to stop the sweep. */
  readonly check?: (() => void) | undefined;
}

export interface SweepContext extends PaymentContext {
  readonly records: WalletRecords;
  readonly createIntent: (payee: Payee, options: PayOptions) => Intent;
  /** Throws if the signer has failed to verify some outputs of the token. */
  readonly requireVerified: (tokenId: bigint) => void;
}

/** Implements `OpenWallet.sweep`. Sweeps run one at a time, so that two of them never count the same funds. */
export class Sweeps {
  readonly #core: SweepContext;
  readonly #queue = new TaskQueue();

  constructor(core: SweepContext) {
    this.#core = core;
  }

  async run(
    to: PublicAddress | string,
    options: SweepOptions & RepeatOptions,
    id: string,
    protect: Protect,
  ): Promise<Payment> {
    const { pipeline } = this.#core;
    const keyed = { ...options, idempotencyKey: id };
    return pipeline.tracker.calls.run(id, { kind: "composite" }, (stopped) =>
      runStoppable(pipeline, { ...options, id, stopped }, async (scope) => {
        const sweep = new Sweep(this.#core, to, { ...keyed, ...scope }, protect);
        await sweep.admit();
        return this.#enqueue(sweep, scope.signal);
      }),
    );
  }

  async #enqueue(sweep: Sweep, signal: AbortSignal): Promise<Payment> {
    let hasStarted = false;
    const result = this.#queue.run(async () => {
      hasStarted = true;
      return sweep.run();
    });
    try {
      // A sweep that has started observes the signal itself, because it may be storing a transaction.
      return await abortable(result, signal).catch((error: unknown) =>
        hasStarted ? result : Promise.reject(error),
      );
    } catch (error) {
      // The store may have been lost, so this applies even if the key has no sweep record.
      throw isReusedInLedger(error) ? sweepKeyReused() : error;
    }
  }
}

/** One call of `OpenWallet.sweep`. */
class Sweep {
  readonly #core: SweepContext;
  readonly #to: PublicAddress | string;
  readonly #options: SweepOptions;
  readonly #protect: Protect;
  readonly #tokenId: bigint;
  readonly #reserve: bigint;
  /** The intent for the smallest amount. It validates the arguments, and checks the key if there is nothing to sweep. */
  readonly #probe: Intent;

  /** @throws SdkError `InvalidPayment`; AccountError if a code cannot be decoded. */
  constructor(core: SweepContext, to: PublicAddress | string, options: SweepOptions, protect: Protect) {
    if (typeof to === "string" && readTarget(to).value !== undefined)
      throw new SdkError(
        "InvalidPayment",
        "this payment request has an amount; use `pay` instead of a sweep",
      );
    const { value, tokenId } = amountWithToken(
      core.network,
      options.reserve ?? 0n,
      options.tokenId,
      0n,
      "reserve",
    );
    this.#core = core;
    this.#to = to;
    this.#options = options;
    this.#protect = protect;
    this.#tokenId = tokenId;
    this.#reserve = value;
    this.#probe = this.#createIntent(1n);
  }

  /** Rejects a repeat before the sweep waits for earlier payments. */
  async admit(): Promise<void> {
    const { onAdmitted, guard } = this.#probe;
    await onAdmitted?.();
    await guard?.check().catch(async () => {
      // The earlier sweep may have expired since the last sync.
      await this.#core.pipeline.drafter.refresh(this.#options.signal);
      await guard.check();
    });
  }

  async run(): Promise<Payment> {
    this.#options.signal?.throwIfAborted();
    const { pipeline, pay } = this.#core;
    pipeline.requireSigner("sweep");
    let quote: Quote | undefined;
    while (quote === undefined) {
      const intent = await this.#findFixed();
      await pipeline.admit(intent ?? this.#probe, this.#options.signal);
      if (intent === undefined) quote = await this.#fixAmount();
      else {
        await pipeline.drafter.refresh(this.#options.signal);
        if ((await pipeline.drafter.check(intent)).state.kind === "paid") return pay(intent, this.#options);
        quote = await this.#approve(await this.#quoteFixed(intent));
      }
    }
    const intent = { ...this.#createIntent(quote.amount), maxFee: quote.fee };
    return this.#mergeAndPay(intent, quote.merges).catch((error: unknown) => {
      throw explainFixedAmount(error, intent);
    });
  }

  #createIntent(value: bigint): Intent {
    const { paymentRequestId } = this.#options;
    const amount = { value, tokenId: this.#tokenId };
    const payee = { to: this.#to, amount, ...(paymentRequestId !== undefined && { paymentRequestId }) };
    const intent = this.#core.createIntent(payee, this.#options);
    return { ...intent, ...this.#protect({ ...intent, isSweep: true }) };
  }

  /**
   * Returns the intent with the amount that an earlier call has fixed for the key, if there is one.
   *
   * @throws SdkError `IdempotencyKeyReused`.
   */
  async #findFixed(): Promise<Intent | undefined> {
    const { records, pipeline } = this.#core;
    // A sweep stores its amount before its payment, so a payment that is read first and has no amount is an ordinary one.
    const payment = await pipeline.journal.findSummary(this.#probe.id);
    const stored = await findSweep(records, this.#probe.id);
    if (stored === undefined) {
      if (payment !== undefined) throw keyNotOfSweep();
      return undefined;
    }
    const intent = this.#createIntent(stored.amount);
    if (canonicalTerms(intent.terms) === stored.terms) return intent;
    const problem = "the idempotency key belongs to a sweep with a different payee or token";
    throw new SdkError("IdempotencyKeyReused", `${problem}; check that sweep before you use a new key`, {
      data: { outcome: "unknown" },
    });
  }

  /** Quotes the balance, and stores the amount once it is approved. Returns undefined if the quote became outdated. */
  async #fixAmount(): Promise<Quote | undefined> {
    const { pipeline, source } = this.#core;
    const { drafter, planner } = pipeline;
    const tokenId = this.#tokenId;
    // The balance excludes the amounts of earlier payments, and includes their change.
    await waitForPending(this.#core, (terms) => terms.tokenId === tokenId, this.#options);
    const { blockCount, conditions, values, owed } = await drafter.exclusively(async () => {
      const { blockCount } = source.outputs;
      const conditions = await planner.readConditions(tokenId);
      return { blockCount, conditions, ...readSweepFunds(this.#core, tokenId, conditions.fee) };
    }, this.#options.signal);
    if ((await this.#findFixed()) !== undefined) return undefined;
    const { fee, txOutCount } = conditions;
    const { amount: available, merges } = planSweep(values, conditions, this.#reserve + owed);
    const { maxAmount = available } = this.#options;
    const isCapped = maxAmount < available;
    const amount = isCapped ? maxAmount : available;
    const intent = amount === 0n ? this.#probe : this.#createIntent(amount);
    const { state, allAttempts } = await drafter.check(intent);
    // A sweep whose store was lost finds its payment in the ledger.
    if (state.kind === "paid" && allAttempts.length === 0) await this.#storeAmount(intent);
    if (state.kind !== "new") return undefined;
    this.#core.requireVerified(tokenId);
    if (amount === 0n) {
      if (values.length > 0) requireRingMembers(RING_SIZE, txOutCount);
      const problem = `nothing remains to sweep after the fee${this.#reserve > 0n ? " and the reserve" : ""}`;
      const error = insufficientFunds(problem, { tokenId, amount, fee }, values);
      throw planner.explainShortfall(error, intent, blockCount, this.#reserve + owed);
    }
    const quote = await this.#approve(
      isCapped ? await this.#quoteFixed(intent) : createQuote({ tokenId, amount, fee, merges }),
    );
    if ((await planner.readConditions(tokenId)).fee !== fee) return undefined;
    this.#options.signal?.throwIfAborted();
    return (await this.#storeAmount(intent)) ? quote : undefined;
  }

  /** Fixes the intent's amount for the key. Returns false if another process has fixed a different one first. */
  async #storeAmount({ id, terms }: Intent): Promise<boolean> {
    const { amount, tokenId, recipients } = terms;
    const sweep = { amount, terms: canonicalTerms(terms), tokenId, recipient: recipients[0] };
    return (await storeSweep(this.#core.records, id, sweep)).terms === sweep.terms;
  }

  /** Returns the remaining cost of a sweep whose amount is fixed. */
  async #quoteFixed(intent: Intent): Promise<Quote> {
    const { journal, planner } = this.#core.pipeline;
    const { tokenId, amount } = intent.terms;
    const next = await findMergeFor(this.#core, intent, this.#options).catch((error: unknown) => {
      throw explainFixedAmount(error, intent);
    });
    if (next !== undefined) return createQuote({ tokenId, amount, fee: next.fee, merges: next.stepsLeft });
    // An earlier transaction can still land with the fee that it was built with.
    let { fee } = await planner.readConditions(tokenId);
    for (const { built } of liveAttempts(await journal.findOrNew(intent)))
      if (built.fee > fee) fee = built.fee;
    return createQuote({ tokenId, amount, fee, merges: 0 });
  }

  async #approve(quote: Quote): Promise<Quote> {
    const { approve, signal } = this.#options;
    this.#core.pipeline.planner.checkFee({ value: quote.fee, tokenId: quote.tokenId }, this.#probe);
    await this.#probe.guard?.check();
    requireApproval(await abortable(Promise.resolve(approve?.({ ...quote })), signal));
    return quote;
  }

  #mergeAndPay(intent: Intent, merges: number): Promise<Payment> {
    const { pay } = this.#core;
    const waiting = this.#options;
    return mergeAndPay(this.#core, intent, {
      merges,
      waiting,
      async pay() {
        waiting.check?.();
        return pay(intent, waiting);
      },
      beforeMerge: () => waiting.check?.(),
    });
  }
}

function keyNotOfSweep(): SdkError {
  return new SdkError(
    "IdempotencyKeyReused",
    "the idempotency key belongs to a payment in this store that is not a sweep; check that payment, and use a new key for the sweep",
    { data: { outcome: "unknown" } },
  );
}

function explainFixedAmount(error: unknown, { terms: { amount, tokenId } }: Intent): unknown {
  if (!(error instanceof SdkError && error.is("InsufficientFunds"))) return error;
  // The message already has the remedy.
  if (error.data.offered !== undefined) return error;
  const advice = `the idempotency key is bound to ${formatTokenAmount(amount, tokenId)}, so add funds, or cancel this sweep and use a new key once the ledger shows it as cancelled`;
  return new SdkError("InsufficientFunds", `${error.message}; ${advice}`, { data: error.data });
}
