import { GIFT_CODE_SUBADDRESS } from "@mobilecoin-ts/account";
import { bytesToHex } from "@mobilecoin-ts/crypto";
import { Point } from "@mobilecoin-ts/curve";
import { pause } from "@mobilecoin-ts/runtime";
import type { Amount } from "@mobilecoin-ts/transaction";
import { SdkError } from "../error.ts";
import { OutputKeys } from "../payments/output-keys.ts";
import type { Payment } from "../payments/payment.ts";
import type { WaitOptions } from "../payments/prepared-payment.ts";
import { requireSpendKey } from "../signing/account-keys.ts";
import type { WalletCore } from "../wallet/wallet-core.ts";
import { Gift, giftStateOf, isGift } from "./gift.ts";
import { cancellationOrder, claimOrder, fundingOrder } from "./gift-orders.ts";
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
}

/** What became of a gift. */
export type GiftStatus =
  /** The ledger does not have it yet. */
  | { readonly state: "pending" }
  /** `claimed` is what others also see of one that was taken back; only who made it is told `cancelled`. */
  | ({ readonly state: Gift["state"] } & Amount);

/** Money that whoever has a code may take. */
export class Gifts {
  readonly #core: WalletCore;

  constructor(core: WalletCore) {
    this.#core = core;
  }

  /**
   * Makes a gift, and gives it with its code when the ledger has it. Until then its payment is among the wallet's open ones.
   *
   * @throws SdkError as `OpenWallet.pay` and `Payment.confirmed`; TransactionError for a note that is too long
   */
  async create(value: bigint, options: GiftOptions = {}): Promise<Gift> {
    const { tokenId = 0n, note = "", idempotencyKey, ...waiting } = options;
    if (value <= 0n) throw new SdkError("InvalidPayment", "a gift is worth more than nothing");
    const { random, pay, source, sync, clock } = this.#core;
    // Without it the gift would have no code.
    const account = requireSpendKey(this.#core.account);
    const id = idempotencyKey ?? bytesToHex(random(16));
    const payment = await pay(fundingOrder(account, { value, tokenId }, { id, note }), waiting);
    await payment.confirmed(waiting);
    const address = account.subaddress(GIFT_CODE_SUBADDRESS);
    const keys = new OutputKeys(account.viewPrivateKey, id);
    const spendPublicKey = Point.decode(address.spendPublicKey);
    const publicKey = spendPublicKey.multiply(keys.of(address, { value, tokenId })).encode();
    // The store may know of the payment before the wallet has read its block.
    for (let isSynced = false; ; isSynced = true) {
      const output = source.outputs.findByPublicKey(publicKey);
      if (output !== undefined) return new Gift(account, source.outputs, output);
      if (isSynced) await pause(clock, source.pollInterval, waiting.signal);
      await sync();
    }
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
    const { source, lookup, sync } = this.#core;
    await sync();
    const { value, tokenId } = gift.amount;
    const own = source.outputs.find(gift.keyImage);
    if (own !== undefined) return { state: giftStateOf(source.outputs, own), value, tokenId };
    const isSpent = (await lookup.spentIn(gift.keyImage)) !== undefined;
    return { state: isSpent ? "claimed" : "claimable", value, tokenId };
  }

  /**
   * Takes a gift, less the fee; old transfer codes too. As often as one likes, it is taken once.
   *
   * @throws SdkError `GiftUnavailable`, and as `inspect` and `OpenWallet.pay`
   */
  async claim(code: string, { note = "", ...waiting }: ClaimOptions = {}): Promise<Payment> {
    const gift = await findGift(this.#core, code);
    if (gift === undefined) throw unavailable("pending");
    return this.#take(() => this.#core.pay(claimOrder(gift, note), waiting), code);
  }

  /** Takes back a gift that the account made and nobody has taken. Throws as `claim`. */
  async cancel(gift: Gift | string, waiting: WaitOptions = {}): Promise<Payment> {
    const code = typeof gift === "string" ? gift : gift.code;
    const found = await findGift(this.#core, code);
    if (found === undefined) throw unavailable("pending");
    await this.#core.sync();
    const own = this.#core.source.outputs.find(found.keyImage);
    if (own === undefined) {
      throw new SdkError(
        "InvalidGift",
        "this gift is not of this account; it can be claimed, not taken back",
      );
    }
    return this.#take(() => this.#core.pay(cancellationOrder(own), waiting), code);
  }

  async #take(take: () => Promise<Payment>, code: string): Promise<Payment> {
    try {
      return await take();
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
