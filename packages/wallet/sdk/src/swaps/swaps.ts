import type { PublicAddress } from "@mobilecoin-ts/account";
import { isBytes } from "@mobilecoin-ts/runtime/internal";
import {
  type SignedContingentInput,
  sciKeyImage,
  signedContingentInputCodec,
  usesOwnFog,
} from "@mobilecoin-ts/transaction";
import { SdkError } from "../error.ts";
import type { PaymentContext } from "../payments/context.ts";
import {
  type AmountLike,
  positiveAmount,
  readValue,
  requireFitsOutput,
} from "../payments/model/arguments.ts";
import { checkCall } from "../payments/model/check-call.ts";
import { idOfSpending } from "../payments/model/payment-ids.ts";
import type { FeeOptions, WaitOptions } from "../payments/model/prepared-payment.ts";
import { Payment } from "../payments/payment.ts";
import { TOMBSTONE_DISTANCE } from "../payments/pipeline.ts";
import { historyMemos, sweepIntent } from "../payments/plan/intent.ts";
import { preventProxy } from "../prevent-proxy.ts";
import type { TokenSource } from "../tokens.ts";
import type { GiftsAndOffers } from "./earmarks.ts";
import { hasExpired, readTombstone } from "./offer-log.ts";
import { acceptanceIntent, deriveShortSwapId } from "./swap-acceptance.ts";
import { type OfferTerms, signOffer } from "./swap-offer.ts";
import { offerStateOf } from "./swap-state.ts";
import { readOffer, type SwapTerms, termsOf } from "./swap-terms.ts";

/** An offer that the account has made. Anyone who has its bytes can accept it. */
export interface SwapOffer {
  /** The serialized signed contingent input (SCI), which the counterparty passes to `inspect` and `accept`. */
  readonly bytes: Uint8Array;
  /** The amounts that the maker gives and wants, and the expiry. */
  readonly terms: SwapTerms;
}

export interface OfferOptions {
  /** Allows partial fills of at least `minFill`, in the offered token. The Android and iOS SDKs cannot accept such an offer. */
  readonly partial?: {
    /** The least that a taker can take, in the offered token. */
    readonly minFill: AmountLike;
  };
  /** The address that receives the requested amount. Defaults to the account's own address. */
  readonly payTo?: PublicAddress;
  /**
   * The number of blocks after which the offer expires. Defaults to 50. The offer may expire sooner if a Fog key
   * expires first.
   */
  readonly tombstoneDistance?: bigint;
}

/** The status of an offer. */
export type SwapStatus =
  | {
      /**
       * The offer's state. `cancelled` means that the offered output was spent without the offer being accepted, for
       * example by a payment from another device. An offer that allows partial fills is `taken` after any fill of at
       * least `minFill`. In that case, `terms` still describes the offer, not the amount that was paid.
       */
      readonly state: "open" | "taken" | "cancelled" | "expired";
      /** The amounts that the maker gives and wants, and the expiry. */
      readonly terms: SwapTerms;
    }
  | {
      readonly state: "invalid";
      /** An English explanation of why the offer cannot be accepted. */
      readonly why: string;
    };

/**
 * Creates and accepts atomic swaps of one token for another, between parties that need not trust each other. Available
 * as `wallet.swaps`.
 */
export class Swaps {
  readonly #context: PaymentContext;
  readonly #earmarks: GiftsAndOffers;

  constructor(context: PaymentContext, earmarks: GiftsAndOffers) {
    this.#context = context;
    this.#earmarks = earmarks;
    preventProxy(this, "Swaps");
  }

  /**
   * Syncs unless `cached` is set, and returns the account's open offers.
   *
   * An offer's funds are reserved until it is taken, is cancelled or expires.
   *
   * @param options Whether to skip the sync.
   * @returns The offers with their bytes and terms.
   * @throws Any error from `wallet.sync`.
   * @example
   * ```ts
   * import { formatAmount, type OpenWallet } from "@mobilecoin-ts/client";
   *
   * declare const wallet: OpenWallet;
   *
   * for (const { terms } of await wallet.swaps.list()) {
   *   console.log(`Offering ${formatAmount(terms.gives)}`);
   * }
   * ```
   */
  async list({
    cached = false,
  }: {
    /**
     * Whether to return the offers that were open at the last sync, without contacting the network. Defaults to
     * false.
     */
    readonly cached?: boolean;
  } = {}): Promise<readonly SwapOffer[]> {
    if (!cached) await this.#context.sync();
    await this.#earmarks.refresh();
    return this.#earmarks.offers.map(offerOf);
  }

  /**
   * Syncs, and signs and returns an offer to exchange one amount for another.
   *
   * The wallet does not publish the offer: the caller delivers its bytes to the counterparty. They include the
   * membership proofs that the Android and iOS SDKs need, which stay valid as the ledger grows. If a stored offer lacks
   * them, cancel it and create a new one.
   *
   * An offer reserves a whole output, which can be worth more than `offerAmount`. It is signed with the account's own keys,
   * even if payments use an external `signer`.
   *
   * @param offerAmount The amount that the account gives.
   * @param requestAmount The amount that the account receives, in a different token.
   * @param options The expiry, the receiving address, and whether partial fills are allowed.
   * @returns The offer. Anyone who has its bytes can accept it.
   * @throws `InvalidPayment` if an amount or `minFill` is invalid, or both amounts are in the same token.
   * @throws `UnknownToken` if the network does not support one of the tokens.
   * @throws `InsufficientFunds` if the spendable balance does not cover the offered amount.
   * @throws `WouldNeedDefragmentation` if no single output covers the offered amount. Pass the error's `data.goal` to
   * `wallet.merge`.
   * @throws `OutcomeUnknown` if the store fails and may have stored the offer. Check `list` before you retry.
   * @example
   * ```ts
   * import type { OpenWallet } from "@mobilecoin-ts/client";
   *
   * declare const wallet: OpenWallet;
   *
   * // Offer 100 MOB for 25 eUSD, and send these bytes to the counterparty.
   * const { bytes } = await wallet.swaps.offer("100 MOB", "25 eUSD");
   * ```
   */
  offer(offerAmount: AmountLike, requestAmount: AmountLike, options?: OfferOptions): Promise<SwapOffer>;
  async offer(...args: Parameters<Swaps["offer"]>): Promise<SwapOffer> {
    const [offerAmount, requestAmount, options = {}] = checkCall("swaps.offer", args);
    const [give, want] = [
      positiveAmount(this.#context.network, offerAmount, undefined, 0n, "offerAmount"),
      positiveAmount(this.#context.network, requestAmount, undefined, 0n, "requestAmount"),
    ];
    requireFitsOutput(want.value);
    const { partial, payTo = this.#context.account.defaultSubaddress } = options;
    const { tombstoneDistance = TOMBSTONE_DISTANCE } = options;
    const minFill = readValue(this.#context.network, partial?.minFill, give.tokenId, "minFill");
    if (give.tokenId === want.tokenId) {
      throw new SdkError("InvalidPayment", "a swap must exchange two different tokens");
    }
    if (minFill !== undefined && (minFill <= 0n || minFill > give.value)) {
      throw new SdkError("InvalidPayment", "minFill must be between 1 and the offered amount");
    }
    const { pipeline } = this.#context;
    await pipeline.resume();
    return pipeline.drafter.exclusively(() =>
      this.#createOffer({ give, want, payTo, minFill, tombstoneDistance }),
    );
  }

  async #createOffer(terms: OfferTerms): Promise<SwapOffer> {
    const { pipeline, source } = this.#context;
    const { planner } = pipeline;
    const { tokenId, value: amount } = terms.give;
    for (;;) {
      const { blockCount } = source.outputs;
      const unused = planner.listUnused(tokenId).filter((output) => output.amount.value >= amount);
      const free = unused.length > 0 ? unused : planner.available(tokenId);
      const offer = await signOffer(this.#context, free, terms).catch((error: unknown) => {
        throw planner.explainShortfall(error, { terms: { tokenId, amount } }, blockCount);
      });
      // A submission or another process may have reserved the output during signing.
      await Promise.all([pipeline.reload(), this.#earmarks.refresh()]);
      const output = source.outputs.findUnspent(sciKeyImage(offer));
      if (output === undefined || planner.isReserved(output)) continue;
      await this.#earmarks.add(offer, usesOwnFog(this.#context.account, terms.payTo));
      return offerOf(offer);
    }
  }

  /**
   * Syncs, and adds one of the account's offers to this wallet's store, so that payments do not spend its funds and
   * `list` returns it.
   *
   * Use this after restoring a wallet without its store. If the offer was already taken, `history` then lists it as a
   * swap. The call is idempotent, even for copies with different membership proofs: the wallet keeps the first copy.
   *
   * @param offer The offer or its bytes.
   * @throws `InvalidOffer` if the offer is malformed, or another account created it.
   * @throws Any error from `wallet.sync`.
   * @example
   * ```ts
   * import type { OpenWallet } from "@mobilecoin-ts/client";
   *
   * declare const wallet: OpenWallet;
   * declare const offerBytes: Uint8Array;
   *
   * await wallet.swaps.reserve(offerBytes);
   * ```
   */
  reserve(offer: SwapOffer | Uint8Array): Promise<void>;
  async reserve(...args: Parameters<Swaps["reserve"]>): Promise<void> {
    const [offer] = checkCall("swaps.reserve", args);
    const restored = readOffer(bytesOf(offer));
    const { source, sync, pipeline } = this.#context;
    await sync();
    await source.outputs.load([sciKeyImage(restored)]);
    if (source.outputs.find(sciKeyImage(restored)) === undefined) {
      throw new SdkError("InvalidOffer", "only the account that made an offer can reserve its funds", {
        data: { reason: "otherAccount" },
      });
    }
    await pipeline.drafter.exclusively(() => this.#earmarks.restore(restored));
  }

  /**
   * Syncs, and returns the terms and the state of an offer, which may come from an untrusted source.
   *
   * @param bytes The serialized offer.
   * @param options The amount of a partial fill.
   * @returns The offer's state, and its terms unless the state is `invalid`. A `fill` that the offer does not allow
   * also returns `invalid`.
   * @throws `InvalidPayment` if `fill` is not a valid amount.
   * @throws Any error from `wallet.sync`.
   * @example
   * ```ts
   * import type { OpenWallet } from "@mobilecoin-ts/client";
   *
   * declare const wallet: OpenWallet;
   * declare const offerBytes: Uint8Array;
   *
   * const status = await wallet.swaps.inspect(offerBytes);
   * if (status.state === "open") console.log("You pay", status.terms.wants, "and receive", status.terms.gives);
   * ```
   */
  async inspect(
    bytes: Uint8Array,
    {
      fill,
    }: {
      /** The amount of a partial fill whose terms to return, as in `accept`. */
      readonly fill?: AmountLike;
    } = {},
  ): Promise<SwapStatus> {
    try {
      const offer = readOffer(bytes);
      const terms = termsOf(
        offer,
        typeof fill === "bigint" ? fill : readFill(offer, fill, this.#context.network),
      );
      await this.#context.sync();
      return { state: await offerStateOf(this.#context, offer, terms), terms };
    } catch (error) {
      if (error instanceof SdkError && error.code === "InvalidOffer")
        return { state: "invalid", why: error.message };
      throw error;
    }
  }

  /**
   * Syncs, and accepts an offer: pays the requested amount and receives the offered amount, less the fee.
   *
   * The call is idempotent. It also accepts an offer without membership proofs, and copies that differ only in their proofs
   * are the same offer.
   *
   * @param offer The offer or its bytes.
   * @param options The amount to take, and the fee limit in the offered token.
   * @returns The swap's payment, which is usually still pending.
   * @throws `InvalidOffer` if the offer is malformed or cannot be accepted.
   * @throws `OfferUnavailable` if the offer was already taken, was cancelled or has expired.
   * @throws `WouldNeedDefragmentation` if the price is spread over too many outputs. Pass the error's `data.goal` to
   * `wallet.merge`.
   * @throws Any error from `wallet.pay`.
   * @example
   * ```ts
   * import type { OpenWallet } from "@mobilecoin-ts/client";
   *
   * declare const wallet: OpenWallet;
   * declare const offerBytes: Uint8Array;
   *
   * // Review the terms with `inspect` first.
   * const swap = await wallet.swaps.accept(offerBytes);
   * await swap.confirmed();
   * ```
   */
  accept(
    offer: SwapOffer | Uint8Array,
    options?: FeeOptions &
      WaitOptions & {
        /** The amount to take from an offer that allows partial fills. Defaults to the full amount. */
        readonly fill?: AmountLike;
      },
  ): Promise<Payment>;
  async accept(...args: Parameters<Swaps["accept"]>): Promise<Payment> {
    const [offer, options = {}] = checkCall("swaps.accept", args);
    const id = () => this.paymentId(offer, "swap", options);
    return this.#context.runSpendingCall({ id, signal: options.signal }, () => this.#accept(offer, options));
  }

  async #accept(
    offer: SwapOffer | Uint8Array,
    { fill: wanted, maxFee, ...waiting }: FeeOptions & WaitOptions & { readonly fill?: AmountLike },
  ): Promise<Payment> {
    const taken = readOffer(bytesOf(offer));
    const fill = readFill(taken, wanted, this.#context.network);
    const terms = termsOf(taken, fill);
    const feeLimit = readValue(this.#context.network, maxFee, terms.gives.tokenId, "maxFee");
    const { sync, pay, pipeline } = this.#context;
    pipeline.requireSigner("accept an offer");
    await sync();
    const intent = { ...acceptanceIntent(taken, terms, fill), maxFee: feeLimit };
    const stored = (await pipeline.journal.find(intent.id))?.state.kind;
    // If the acceptance may already have been sent, only the ledger can decide its outcome.
    const state =
      stored === "pending" || stored === "paid" ? "open" : await offerStateOf(this.#context, taken, terms);
    // If this account took the offer, on any device, the pipeline returns that payment.
    if (state === "cancelled" || (state === "expired" && !pipeline.journal.open.has(intent.id)))
      throw unavailable(state);
    const payOrFind = () =>
      pay(intent, waiting).catch((error: unknown) => {
        // The account may have accepted this offer under its short payment id. The offer's input is already spent,
        // so trying that id cannot pay twice.
        const isSpent = error instanceof SdkError && error.code === "SpentByAnotherPayment";
        if (!isSpent) throw error;
        return offerStateOf(this.#context, taken, terms).then((now) =>
          now === "taken"
            ? pay({ ...intent, id: deriveShortSwapId(taken, terms.gives.value) }, waiting)
            : Promise.reject(error),
        );
      });
    return this.#withOfferState(taken, terms, payOrFind);
  }

  /**
   * Syncs, cancels one of the account's offers by sending the offered output back to the account, and returns that payment.
   *
   * @param offer The offer or its bytes.
   * @param options The fee limit, and the settings for waiting.
   * @returns The cancellation. The offer can still be accepted until the cancellation is in a block.
   * @throws `InvalidOffer` if the offer is malformed, or another account created it.
   * @throws `OfferUnavailable` if the offer was already taken, or has expired. An expired offer reserves no funds, so
   * the call sends nothing and costs no fee.
   * @throws Any error from `wallet.pay`.
   * @example
   * ```ts
   * import type { OpenWallet } from "@mobilecoin-ts/client";
   *
   * declare const wallet: OpenWallet;
   *
   * for (const offer of await wallet.swaps.list()) await wallet.swaps.cancel(offer);
   * ```
   */
  cancel(offer: SwapOffer | Uint8Array, options?: FeeOptions & WaitOptions): Promise<Payment>;
  async cancel(...args: Parameters<Swaps["cancel"]>): Promise<Payment> {
    const [offer, options = {}] = checkCall("swaps.cancel", args);
    const id = () => this.paymentId(offer, "cancelSwap");
    return this.#context.runSpendingCall({ id, signal: options.signal }, () => this.#cancel(offer, options));
  }

  async #cancel(
    offer: SwapOffer | Uint8Array,
    { maxFee, ...waiting }: FeeOptions & WaitOptions,
  ): Promise<Payment> {
    const withdrawn = readOffer(bytesOf(offer));
    const { account, source, sync, pay, pipeline } = this.#context;
    await sync();
    await source.outputs.load([sciKeyImage(withdrawn)]);
    const own = source.outputs.find(sciKeyImage(withdrawn));
    if (own === undefined) {
      throw new SdkError("InvalidOffer", "only the account that made an offer can cancel it", {
        data: { reason: "otherAccount" },
      });
    }
    const terms = termsOf(withdrawn);
    await this.#earmarks.refresh();
    const intent = {
      ...sweepIntent(this.#context.network, "cancelSwap", own, maxFee, () => historyMemos(account)),
      offerTombstone: readTombstone(withdrawn),
    };
    // Only the synced blocks prove an expiry, because a node could report any height to keep the offer open.
    if (own.spentIn === undefined && hasExpired(withdrawn, source.outputs.blockCount)) {
      const sent = await pipeline.journal.find(intent.id);
      // A cancellation that was sent in time can still land. If the output backs a newer offer, it cancels that one.
      if (sent?.state.kind === "pending" && !this.#earmarks.has(own)) return new Payment(sent, this.#context);
      throw unavailable("expired", "its funds are already free, so nothing was sent");
    }
    return this.#withOfferState(withdrawn, terms, () => pay(intent, waiting));
  }

  /**
   * Returns the id of the payment that accepts or cancels an offer, without contacting the network.
   *
   * The id identifies the transaction in the ledger, so keep it private.
   *
   * @param offer The offer or its bytes.
   * @param purpose Whether to return the id of the acceptance or of the cancellation.
   * @param options The amount of a partial fill.
   * @returns The id to pass to `wallet.payment`.
   * @throws `InvalidOffer` if the offer is malformed.
   * @throws `InvalidPayment` if `fill` is not a valid amount.
   * @example
   * ```ts
   * import type { OpenWallet } from "@mobilecoin-ts/client";
   *
   * declare const wallet: OpenWallet;
   * declare const offerBytes: Uint8Array;
   *
   * const swap = await wallet.payment(await wallet.swaps.paymentId(offerBytes, "swap"));
   * console.log(swap?.status.state);
   * ```
   */
  async paymentId(
    offer: SwapOffer | Uint8Array,
    purpose: "swap" | "cancelSwap",
    options: {
      /** The amount to take, as in `accept`. */
      readonly fill?: AmountLike;
    } = {},
  ): Promise<string> {
    const input = readOffer(bytesOf(offer));
    if (purpose === "cancelSwap") return idOfSpending(purpose, sciKeyImage(input));
    const fill = readFill(input, options.fill, this.#context.network);
    return acceptanceIntent(input, termsOf(input, fill), fill).id;
  }

  async #requireOpen(offer: SignedContingentInput, terms: SwapTerms): Promise<void> {
    const state = await offerStateOf(this.#context, offer, terms);
    if (state !== "open") throw unavailable(state);
  }

  /**
   * Runs `pay`. If it fails because the offer's input was spent, throws an error that reports the offer's state
   * instead.
   */
  async #withOfferState(
    offer: SignedContingentInput,
    terms: SwapTerms,
    pay: () => Promise<Payment>,
  ): Promise<Payment> {
    try {
      return await pay();
    } catch (error) {
      if (!(error instanceof SdkError && error.code === "SpentByAnotherPayment")) throw error;
      await this.#requireOpen(offer, terms);
      throw error;
    }
  }
}

function readFill(
  offer: SignedContingentInput,
  fill: AmountLike | undefined,
  network: TokenSource,
): bigint | undefined {
  return readValue(network, fill, offer.pseudoOutputAmount.tokenId, "fill");
}

function offerOf(offer: SignedContingentInput): SwapOffer {
  return { bytes: signedContingentInputCodec.encode(offer), terms: termsOf(offer) };
}

function bytesOf(offer: SwapOffer | Uint8Array): Uint8Array {
  return isBytes(offer) ? offer : offer.bytes;
}

function unavailable(state: "taken" | "cancelled" | "expired", afterExpiry = "ask for a new one"): SdkError {
  const message = {
    taken: "this offer has already been taken",
    cancelled: "this offer was cancelled",
    expired: `this offer has expired; ${afterExpiry}`,
  }[state];
  return new SdkError("OfferUnavailable", message, { data: { state } });
}
