import { pause } from "@mobilecoin-ts/runtime";
import {
  type Amount,
  GiftCodeCancellationMemoBuilder,
  GiftCodeFundingMemoBuilder,
  GiftCodeSenderMemoBuilder,
} from "@mobilecoin-ts/transaction";
import { SdkError } from "../error.ts";
import { type AmountInput, idempotencyKeyOf, isGeneratedKey, positiveAmount } from "../payments/arguments.ts";
import type { PaymentContext } from "../payments/context.ts";
import { type Intent, sweepIntent } from "../payments/intent.ts";
import type { Payment } from "../payments/payment.ts";
import type { WaitOptions } from "../payments/prepared-payment.ts";
import { requireSpendKey } from "../signing/account-keys.ts";
import { Gift, giftStateOf, isGift } from "./gift.ts";
import { findGift } from "./gift-output.ts";

export interface GiftOptions extends WaitOptions {
  /** Token 0 unless given. */
  readonly tokenId?: bigint;
  /** For the account alone, at most 53 bytes of UTF-8; the ledger keeps it, encrypted. */
  readonly note?: string;
  /** As for `OpenWallet.pay`: one gift, whatever happens, and its code again. Random unless given. */
  readonly idempotencyKey?: string;
}

export interface ClaimOptions extends WaitOptions {
  /** As `GiftOptions.note`, at most 57 bytes. */
  readonly note?: string;
  /** The subaddress that receives the gift. Defaults to the change subaddress. */
  readonly subaddress?: bigint;
}

/** What became of a gift. */
export type GiftStatus =
  /** The ledger does not have it yet. */
  | { readonly state: "pending" }
  /** `claimed` is what others also see of one that was taken back; only who made it is told `cancelled`. */
  | ({ readonly state: Gift["state"] } & Amount);

/** Money that whoever has a code may take. */
export class Gifts {
  readonly #core: PaymentContext;

  constructor(core: PaymentContext) {
    this.#core = core;
  }

  /**
   * Funds a gift, waits until it is in the ledger, and returns it with its code.
   *
   * Anyone who has both a gift code and the account's view key can compute the account's spend key, even after the gift is claimed or
   * cancelled. Do not create gifts from an account whose view key you have shared.
   *
   * @throws SdkError The errors of `OpenWallet.pay` and `Payment.confirmed`, or `UnknownOutput` over Fog if a wallet
   * without Fog funded this gift and `recover` has not run since. TransactionError if the note is too long.
   */
  async create(amount: AmountInput, options: GiftOptions = {}): Promise<Gift> {
    const { tokenId: token, note = "", idempotencyKey, ...waiting } = options;
    const { value, tokenId } = positiveAmount(amount, token);
    const { random, pay, source, sync, clock } = this.#core;
    // The gift's code is derived from the spend key.
    const account = requireSpendKey(this.#core.account);
    const id = idempotencyKeyOf(idempotencyKey, random);
    const intent: Intent = {
      id,
      hasGeneratedId: isGeneratedKey(id),
      terms: { purpose: "fundGift", tokenId, amount: value, recipients: [], detail: note },
      memoBuilder: () => new GiftCodeFundingMemoBuilder(note),
    };
    const payment = await pay(intent, waiting);
    const blockIndex = await payment.confirmed(waiting);
    const gift = payment.transactionOutputs.find(({ role }) => role === "gift");
    // The journal may know the outcome before this process has synced the block.
    let cause: unknown;
    for (
      let hasSynced = false;
      source.outputs.blockCount <= blockIndex && cause === undefined;
      hasSynced = true
    ) {
      if (hasSynced) await pause(clock, source.pollInterval, waiting.signal);
      waiting.signal?.throwIfAborted();
      // A retryable error would invite the caller to fund a second gift.
      cause = await sync().catch((error: unknown) => error);
    }
    const output = gift && source.outputs.findByPublicKey(gift.publicKey);
    if (output !== undefined) return new Gift(account, source.outputs, output);
    throw new SdkError(
      "UnknownOutput",
      `the gift was funded in block ${blockIndex}, but this wallet has not found its output; do not fund it again, but call recover and then gifts.list`,
      { cause },
    );
  }

  /** All gifts that the account ever made, as the ledger tells them, and what became of each. Throws as `OpenWallet.sync`. */
  async list(): Promise<readonly Gift[]> {
    const { account, source, sync } = this.#core;
    await sync();
    return source.outputs.outputs.filter(isGift).map((output) => new Gift(account, source.outputs, output));
  }

  /**
   * What a code is worth. Over Fog, its server learns which output is asked for.
   *
   * @throws SdkError `InvalidGift`, and as `OpenWallet.sync`; AccountError for a code that cannot be read
   */
  async inspect(code: string): Promise<GiftStatus> {
    const gift = await findGift(this.#core, code);
    if (gift === undefined) return { state: "pending" };
    const { source, pipeline, sync } = this.#core;
    await sync();
    const { value, tokenId } = gift.amount;
    const own = source.outputs.find(gift.keyImage);
    if (own !== undefined) return { state: giftStateOf(source.outputs, own), value, tokenId };
    const isSpent = (await pipeline.ledger.lookup.spentIn(gift.keyImage)) !== undefined;
    return { state: isSpent ? "claimed" : "claimable", value, tokenId };
  }

  /**
   * Takes a gift, less the fee; old transfer codes too. As often as one likes, it is taken once.
   *
   * @throws SdkError `GiftUnavailable`, and as `inspect` and `OpenWallet.pay`
   */
  async claim(code: string, { note = "", subaddress, ...waiting }: ClaimOptions = {}): Promise<Payment> {
    const gift = await findGift(this.#core, code);
    if (gift === undefined) throw unavailable("pending");
    const intent = sweepIntent("claimGift", gift, () => new GiftCodeSenderMemoBuilder(note));
    if (subaddress !== undefined) this.#core.source.lookAt(subaddress);
    try {
      return await this.#take(
        { ...intent, terms: { ...intent.terms, changeSubaddress: subaddress } },
        code,
        waiting,
      );
    } catch (cause) {
      if (!(cause instanceof SdkError && cause.code === "IdempotencyKeyReused")) throw cause;
      const isPaid = (await this.#core.pipeline.journal.find(intent.id))?.state.kind === "paid";
      const message =
        "this account has already started to claim the gift to another subaddress; repeat that claim to learn its outcome";
      throw new SdkError("GiftUnavailable", message, {
        data: { state: isPaid ? "claimed" : "pending" },
        cause,
      });
    }
  }

  /** Takes back a gift that the account made and nobody has taken. Throws as `claim`. */
  async cancel(gift: Gift | string, waiting: WaitOptions = {}): Promise<Payment> {
    const code = typeof gift === "string" ? gift : gift.code;
    const found = await findGift(this.#core, code);
    if (found === undefined) throw unavailable("pending");
    await this.#core.sync();
    const { outputs, heights } = this.#core.source;
    const own = outputs.find(found.keyImage);
    if (own === undefined && heights.known > outputs.blockCount) throw unavailable("pending");
    if (own === undefined) {
      throw new SdkError(
        "InvalidGift",
        "this gift is not of this account; it can be claimed, not taken back",
      );
    }
    const intent = sweepIntent("cancelGift", own, () => new GiftCodeCancellationMemoBuilder(own.globalIndex));
    return this.#take(intent, code, waiting);
  }

  async #take(intent: Intent, code: string, waiting: WaitOptions): Promise<Payment> {
    try {
      return await this.#core.pay(intent, waiting);
    } catch (error) {
      if (!(error instanceof SdkError && error.code === "SpentByAnotherPayment")) throw error;
      const { state } = await this.inspect(code);
      throw unavailable(state === "cancelled" ? state : "claimed");
    }
  }
}

function unavailable(state: "pending" | "claimed" | "cancelled"): SdkError {
  const message = {
    pending: "the ledger does not have this gift yet; try again in a minute",
    claimed: "somebody has taken this gift already",
    cancelled: "this gift was taken back",
  }[state];
  return new SdkError("GiftUnavailable", message, { data: { state }, retryable: state === "pending" });
}
