/**
 * A payout is a payment to a member, whose address can change between attempts. A lock depends only on the account and the
 * idempotency key, so the ledger accepts one transaction per key, whichever address each device pays. This module therefore
 * only decides whether the key belongs to this member, and whether the journal may replace its address. See
 * "Payouts in a chat" in docs/internals/adr/0009.
 *
 * The store records the member and the addresses for which each key was confirmed. A new store must have read the former
 * address in a conversation, or the key counts as used for other terms. Only a chat can change a key's address.
 */
import { SdkError } from "../error.ts";
import { findCallRecord } from "../payments/calls/call-records.ts";
import type { PaymentContext } from "../payments/context.ts";
import { readRequestId } from "../payments/journal/request-id.ts";
import {
  acceptsTerms,
  findOutcome,
  newRecord,
  type PaymentRecord,
  requireNotStopped,
} from "../payments/journal/state.ts";
import { amountWithToken } from "../payments/model/arguments.ts";
import { outcomeUnknown } from "../payments/model/errors.ts";
import { isKeyError, readKeyRejection } from "../payments/model/key-errors.ts";
import { isCurrent } from "../payments/model/lease-time.ts";
import { canonicalTerms, type PaymentTerms } from "../payments/model/terms.ts";
import { readTarget } from "../payments/payee.ts";
import { Payment } from "../payments/payment.ts";
import type { WalletRecords } from "../store/wallet-records.ts";
import { findDraft } from "./draft-records.ts";
import type { ChatIdentity, PaidPayout, Payout, PayoutState } from "./model.ts";
import { addPayee, listPayees } from "./payee-records.ts";

export class Payouts {
  readonly #context: PaymentContext;
  readonly #records: WalletRecords;

  constructor(context: PaymentContext, records: WalletRecords) {
    this.#context = context;
    this.#records = records;
  }

  /**
   * Returns what a key means for a payout, according to the store and the synced ledger.
   *
   * @throws SdkError `OutcomeUnknown` if a transaction to a former address can still land, `InvalidPayment` if the key
   * cannot pay another address, `IdempotencyKeyReused` if it was cancelled, and `IdempotencyKeyContested`.
   */
  async check(identity: ChatIdentity, payout: Payout): Promise<PayoutState> {
    return (await this.#examine(identity, payout)).state;
  }

  /** Works like `check`, and replaces the address of an `unpaid` payout in the journal. It sends nothing. */
  async redirect(identity: ChatIdentity, payout: Payout): Promise<PayoutState> {
    const { drafter, journal } = this.#context.pipeline;
    const { state, former } = await this.#examine(identity, payout);
    if (former === undefined) return state;

    // This comes first, so that the journal never has an address whose member is unknown.
    await addPayee(this.#records, identity, payout);
    await drafter.distrustIfInherited(former);
    const to = this.#createTerms(payout, payout.toAddress);
    const record = await journal.apply(payout.key, { type: "redirected", from: former.terms, to });
    if (!acceptsTerms(record, to)) throw mayStillLand();
    return state;
  }

  /**
   * Throws `OutcomeUnknown` if a call to a former address may still be running, perhaps in another process. The journal has no
   * record of such a call until it has a transaction.
   */
  async requireNoFormerCall(identity: ChatIdentity, payout: Payout): Promise<void> {
    const call = await findCallRecord(this.#records, payout.key);
    if (!call?.leases.some(isCurrent)) return;
    const isCallTo = (address: string) =>
      canonicalTerms(this.#createTerms(payout, address)) === canonicalTerms(call.terms);
    if (isCallTo(payout.toAddress)) return;
    if ([...(await this.#listAddresses(identity, payout))].some(isCallTo))
      throw outcomeUnknown("a call to this user's former address may still be running");
  }

  /** Returns a payout's state, and its record if that has to be redirected. */
  async #examine(
    identity: ChatIdentity,
    payout: Payout,
  ): Promise<{ readonly state: PayoutState; readonly former?: PaymentRecord }> {
    let own: PaymentRecord | undefined;
    let obstacle: unknown;
    for (const address of await this.#listAddresses(identity, payout)) {
      // Another address may still show that the key has paid.
      const found = await this.#checkTerms(payout.key, this.#createTerms(payout, address)).catch(
        (error: unknown) => {
          if (!isKeyError(error)) throw error;
          if (readKeyRejection(error) !== "otherTerms") obstacle ??= error;
          return undefined;
        },
      );
      if (found?.state.kind === "paid")
        return { state: { kind: "paid", payment: this.#describePaid(found) } };
      own ??= found;
    }
    if (obstacle !== undefined) throw obstacle;
    if (own === undefined) return { state: { kind: "otherTerms" } };
    if (acceptsTerms(own, this.#createTerms(payout, payout.toAddress))) return { state: { kind: "unpaid" } };

    requireNotStopped(own, {});
    if (findOutcome(own) !== "unpaid") throw mayStillLand();
    // A request's key is derived from its address, so the member's next request would pay again.
    const isForRequest = own.attempts.some((attempt) => readRequestId(this.#context.account, attempt));
    if (isForRequest || !hasPlainLock(own)) throw mustCancel();
    return { state: { kind: "unpaid" }, former: own };
  }

  /** Returns the member's current address, and every other one that the key may have been used for. */
  async #listAddresses(identity: ChatIdentity, payout: Payout): Promise<ReadonlySet<string>> {
    const stored = await findDraft(this.#records, identity, payout.key);
    const payees = [
      ...(await listPayees(this.#records, identity, payout.key)),
      ...(stored ? [stored.draft] : []),
    ];
    const confirmed = payees.filter(({ to }) => to === payout.to).map(({ toAddress }) => toAddress);
    // Two members can have had the same address, so the store overrules the messages.
    const isForOthers = payees.length > 0 && confirmed.length === 0;
    return new Set([payout.toAddress, ...confirmed, ...(isForOthers ? [] : payout.knownAddresses)]);
  }

  /** Returns the key's record if it has these terms, or if the ledger shows that it has paid them. Throws like `Drafter.check`. */
  async #checkTerms(id: string, terms: PaymentTerms): Promise<PaymentRecord | undefined> {
    const { drafter, journal, settler } = this.#context.pipeline;
    const stored = await journal.findOrNew({ id, terms });
    // The stored terms include the change subaddress, which selects a legacy lock.
    if (canonicalTerms(stored.terms) === canonicalTerms(terms))
      return drafter.check({ id, terms: stored.terms });
    if (stored.state.kind === "paid") return undefined;

    // Another device may have paid another address than this store has tried.
    const unstored = { ...newRecord({ id, terms }, stored.createdAt), generation: stored.generation };
    const { paid } = await settler.examine(unstored, false);
    return paid && { ...unstored, state: { kind: "paid", ...paid } };
  }

  #createTerms({ amount }: Payout, address: string): PaymentTerms {
    const { value, tokenId } = amountWithToken(this.#context.network, amount, undefined);
    return { purpose: "pay", tokenId, amount: value, recipients: [readTarget(address).address], detail: "" };
  }

  #describePaid(record: PaymentRecord): PaidPayout {
    const { id, outcome, amount, tokenId, fee, txHash } = new Payment(record, this.#context);
    return { id, outcome, amount, tokenId, fee, txHash };
  }
}

type Build = Pick<PaymentTerms, "changeSubaddress">;

/** Returns whether every build of a payment conflicts with a chat's payment under the same key. */
export function hasPlainLock({
  terms,
  allAttempts,
  generation,
}: Pick<PaymentRecord, "generation"> & { terms: Build; allAttempts: readonly Build[] }): boolean {
  // A legacy lock depends on the change subaddress.
  if ([terms, ...allAttempts].some(({ changeSubaddress }) => changeSubaddress !== undefined)) return false;
  return allAttempts.length === 0 || generation !== undefined;
}

function mayStillLand(): SdkError {
  return outcomeUnknown("a transaction to this user's former address may still land");
}

function mustCancel(): SdkError {
  return new SdkError(
    "InvalidPayment",
    "this user has chosen another wallet, and the ledger cannot limit this idempotency key to one of the two addresses; " +
      "cancel the key with `wallet.cancel`, and use a new key once the result has `isCancelled`",
    { data: { reason: "wrongState", obstacle: "cancelFirst", outcome: "unpaid" } },
  );
}
