import type { PublicAddress } from "@mobilecoin-ts/account";
import {
  type SignedContingentInput,
  sciKeyImage,
  signedContingentInputCodec,
} from "@mobilecoin-ts/transaction";
import { SdkError } from "../error.ts";
import { type AmountInput, optionalU64, positiveAmount, requireFitsOutput } from "../payments/arguments.ts";
import type { PaymentContext } from "../payments/context.ts";
import { historyMemos, sweepIntent } from "../payments/intent.ts";
import type { Payment } from "../payments/payment.ts";
import { TOMBSTONE_DISTANCE } from "../payments/pipeline.ts";
import type { WaitOptions } from "../payments/prepared-payment.ts";
import type { GiftsAndOffers } from "./earmarks.ts";
import { acceptanceIntent, legacyIdOf, shortByRing } from "./swap-acceptance.ts";
import { signOffer } from "./swap-offer.ts";
import { offerStateOf } from "./swap-state.ts";
import { readOffer, type SwapTerms, termsOf } from "./swap-terms.ts";

/** An offer that the account has made. Whoever has its bytes can take it. */
export interface SwapOffer {
  readonly bytes: Uint8Array;
  readonly terms: SwapTerms;
}

export interface OfferOptions {
  /** Lets others take a part, of `minFill` at least (smallest units of what is given). */
  readonly partial?: { readonly minFill: bigint };
  /** Who gets what is wanted; the account unless given. */
  readonly payTo?: PublicAddress;
  /** For how many blocks the offer stands; 50 unless given. A Fog key that expires before may end it earlier. */
  readonly tombstoneDistance?: bigint;
}

/** What has become of an offer. */
export type SwapStatus =
  | {
      /**
       * `cancelled` means that the offered output was spent in any other way, for example by a payment from another device.
       * A partial offer is `taken` after any fill of at least `minFill`; `terms` describes the offer, not the amount that was paid.
       */
      readonly state: "open" | "taken" | "cancelled" | "expired";
      readonly terms: SwapTerms;
    }
  | { readonly state: "invalid"; readonly why: string };

/** Swaps of one token for another, between people who need not trust each other. */
export class Swaps {
  readonly #core: PaymentContext;
  readonly #earmarks: GiftsAndOffers;

  constructor(core: PaymentContext, earmarks: GiftsAndOffers) {
    this.#core = core;
    this.#earmarks = earmarks;
  }

  /** Offers of the account that stand. What they give is set aside until they are taken, cancelled or over. Throws as `OpenWallet.sync`. */
  async list(): Promise<readonly SwapOffer[]> {
    await this.#core.sync();
    await this.#earmarks.refresh();
    return this.#earmarks.offers.map(offerOf);
  }

  /**
   * Signs an offer to give one amount for another. Nothing of it leaves the wallet but by the caller's hand.
   *
   * @throws SdkError `InvalidPayment`, `InsufficientFunds`, and `WouldNeedDefragmentation` where no single output holds
   * what is to be given
   */
  async offer(giving: AmountInput, wanting: AmountInput, options: OfferOptions = {}): Promise<SwapOffer> {
    const [give, want] = [positiveAmount(giving), positiveAmount(wanting)];
    requireFitsOutput(want.value);
    const { partial, payTo = this.#core.account.defaultSubaddress } = options;
    const { tombstoneDistance = TOMBSTONE_DISTANCE } = options;
    const minFill = optionalU64(partial?.minFill, "minFill");
    if (give.tokenId === want.tokenId) {
      throw new SdkError("InvalidPayment", "a swap must exchange two different tokens");
    }
    if (minFill !== undefined && (minFill <= 0n || minFill > give.value)) {
      throw new SdkError(
        "InvalidPayment",
        "the least that can be taken lies between 1 and all that is given",
      );
    }
    const { pipeline } = this.#core;
    await pipeline.resume();
    return pipeline.drafter.exclusively(async () => {
      const free = pipeline.planner.available(give.tokenId);
      const offer = await signOffer(this.#core, free, { give, want, payTo, minFill, tombstoneDistance });
      await this.#earmarks.add(offer);
      return offerOf(offer);
    });
  }

  /**
   * What an offer from outside comes to, and whether it can be taken. Throws as `OpenWallet.sync`.
   *
   * @param options.fill tells the terms of a part, as `accept` takes it
   */
  async inspect(bytes: Uint8Array, { fill }: { readonly fill?: bigint } = {}): Promise<SwapStatus> {
    try {
      const offer = readOffer(bytes);
      const terms = termsOf(offer, fill);
      await this.#core.sync();
      return { state: await offerStateOf(this.#core, offer, terms), terms };
    } catch (error) {
      if (error instanceof SdkError && error.code === "InvalidOffer")
        return { state: "invalid", why: error.message };
      throw error;
    }
  }

  /**
   * Takes an offer: pays what it wants and gets what it gives, less the fee. As often as one likes, it is taken once.
   *
   * @param options.fill how much of what is given to take, where it can be taken in part; all unless given
   * @throws SdkError `InvalidOffer`, `OfferUnavailable`, and as `OpenWallet.pay`; `InsufficientFunds` also where the outputs
   * that could pay are members of the offer's ring
   */
  async accept(
    offer: SwapOffer | Uint8Array,
    { fill, ...waiting }: WaitOptions & { readonly fill?: bigint } = {},
  ): Promise<Payment> {
    const taken = readOffer(bytesOf(offer));
    const terms = termsOf(taken, optionalU64(fill, "fill"));
    const { sync, pay, pipeline } = this.#core;
    await sync();
    const intent = acceptanceIntent(taken, terms, fill);
    const stored = (await pipeline.journal.find(intent.id))?.state.kind;
    // Only the ledger can end an acceptance that may have been sent.
    const state =
      stored === "pending" || stored === "paid" ? "open" : await offerStateOf(this.#core, taken, terms);
    // If this account took the offer, on any device, the pipeline returns that payment.
    if (state === "cancelled" || (state === "expired" && !pipeline.journal.open.has(intent.id)))
      throw unavailable(state);
    const payOrFind = () =>
      pay(intent, waiting).catch((error: unknown) => {
        // Release 9ddaf5b may have taken this offer under its own id. The offer is spent, so this cannot pay again.
        const isSpent = error instanceof SdkError && error.code === "SpentByAnotherPayment";
        if (!isSpent) throw error;
        return offerStateOf(this.#core, taken, terms).then((now) =>
          now === "taken"
            ? pay({ ...intent, id: legacyIdOf(taken, terms.gives.value) }, waiting)
            : Promise.reject(error),
        );
      });
    return this.#telling(taken, terms, payOrFind).catch((error: unknown) => {
      throw shortByRing(error, this.#core, taken, terms) ?? error;
    });
  }

  /**
   * Withdraws an offer of the account, by spending what it gives to the account itself.
   *
   * @throws SdkError `InvalidOffer`, `OfferUnavailable` where it was taken, and as `OpenWallet.pay`
   */
  async cancel(offer: SwapOffer | Uint8Array, waiting: WaitOptions = {}): Promise<Payment> {
    const withdrawn = readOffer(bytesOf(offer));
    const { account, source, sync, pay } = this.#core;
    await sync();
    const own = source.outputs.find(sciKeyImage(withdrawn));
    if (own === undefined) {
      throw new SdkError("InvalidOffer", "only the account that made an offer can withdraw it");
    }
    // An offer that has expired needs no cancelling, and its output may back a newer offer by now.
    const { tombstoneBlock = Number.POSITIVE_INFINITY } = termsOf(withdrawn);
    await this.#earmarks.refresh();
    if (tombstoneBlock <= source.outputs.blockCount && this.#earmarks.has(own)) throw unavailable("expired");
    const intent = sweepIntent("cancelSwap", own, () => historyMemos(account));
    return this.#telling(withdrawn, termsOf(withdrawn), () => pay(intent, waiting));
  }

  async #requireOpen(offer: SignedContingentInput, terms: SwapTerms): Promise<void> {
    const state = await offerStateOf(this.#core, offer, terms);
    if (state !== "open") throw unavailable(state);
  }

  /** Tells what became of the offer where a payment meets with that. */
  async #telling(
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

function offerOf(offer: SignedContingentInput): SwapOffer {
  return { bytes: signedContingentInputCodec.encode(offer), terms: termsOf(offer) };
}

function bytesOf(offer: SwapOffer | Uint8Array): Uint8Array {
  return offer instanceof Uint8Array ? offer : offer.bytes;
}

function unavailable(state: "taken" | "cancelled" | "expired"): SdkError {
  const message = {
    taken: "somebody has taken this offer already",
    cancelled: "this offer was withdrawn",
    expired: "this offer has expired; ask for a new one",
  }[state];
  return new SdkError("OfferUnavailable", message, { data: { state } });
}
