import type { PayOptions } from "@mobilecoin-ts/sdk";
import {
  INTERNALS,
  type RepeatCheck,
  type RepeatSubject,
  readStoredOutcome,
} from "@mobilecoin-ts/sdk/internal/values";
import { SdkError } from "@mobilecoin-ts/sdk/worker";
import type { DeviceAccess } from "../device-access/device-access.ts";
import { NetworkFeeError } from "../errors/transfers/failure.ts";
import { amountsOf } from "../session/payments/amounts.ts";
import type { OpenAccount, PagePayment, Session } from "../session/session.ts";
import { sendTracked } from "./journaled.ts";
import { type Payer, RepeatList } from "./repeat-list.ts";
import { quoteFee, type Spend } from "./spend-review.ts";

export interface Spender extends Payer, Pick<OpenAccount, "payments"> {
  readonly session: Payer["session"] & Pick<Session, "notes">;
  /** The Ledger device that signs for the account, if any. */
  readonly device?: Pick<DeviceAccess, "use"> | undefined;
}

export interface PaymentOrder {
  /** A result of `createIdempotencyKey`. Any other key would add a third output. */
  readonly id: string;
  /** An address or a payment request. */
  readonly to: string;
  readonly amount: bigint;
  readonly tokenId: bigint;
  readonly note?: string;
  readonly options?: Pick<PayOptions, "memos" | "inputs">;
}

/** Returns the spend for a payment or a burn. */
export function paymentSpend(spender: Spender, order: PaymentOrder): Spend {
  const { wallet, payments, device } = spender;
  const { notes } = spender.session;
  const { id, to, amount, tokenId, note = "" } = order;
  const payee = { to, amount, tokenId };
  const saveNote = async () => {
    if (note !== "") await notes.set(id, note);
  };
  const send = async (maxFee: bigint, repeats: RepeatCheck | undefined) => {
    const options = { ...order.options, idempotencyKey: id, maxFee, repeats };
    if (device === undefined) {
      await saveNote();
      return sendTracked(spender, { id, send: () => wallet.pay(payee, options) });
    }
    const release = await payments.hold(id);
    try {
      await device.use(() => saveNote().then(() => wallet.prepare(payee, options)));
      // Unlike `pay`, `submit` never rebuilds the transaction, which would need another approval on the device.
      // The status page shows its error together with the journal's status.
      payments.send(id, () => wallet.submit(id, { repeats })).catch(() => {});
      return id;
    } catch (error) {
      // The user can cancel just as the device finishes signing.
      if ((await wallet.payment(id))?.status.state === "prepared") await payments.discard(id);
      throw error;
    } finally {
      await release();
    }
  };
  return {
    action: "pay",
    outflow: { value: amount, tokenId },
    // With a device, the user confirms by approving the transaction, which the journal then stores immediately.
    terms: device === undefined ? { id, purpose: "pay", ...payee } : undefined,
    repeats: new RepeatList(spender, { id, readSubject: () => payee }),
    quote: (limit) => wallet.quote(payee, { ...order.options, ...limit, idempotencyKey: id }),
    send: (maxFee, repeats) =>
      send(maxFee, repeats).catch(async (error: unknown) => {
        if (note !== "" && (await wallet.payment(id)) === undefined) await notes.set(id, "");
        throw error;
      }),
    readOutcome: () => readStoredOutcome(wallet, id),
  };
}

/** Returns the spend that builds a payment for another device to sign. */
export function unsignedSpend(payer: Payer, payee: Pick<PaymentOrder, "to" | "amount" | "tokenId">): Spend {
  const { wallet } = payer;
  return {
    repeats: new RepeatList(payer, { readSubject: () => payee }),
    quote: () => quoteFee(wallet, payee.tokenId),
    send: async (maxFee, repeats) => (await wallet.prepareUnsigned(payee, { maxFee, repeats })).id,
  };
}

/**
 * Returns the spend that cancels a payment which may still be confirmed. It is a payment of 0 to the account itself, so
 * the password threshold counts it as 0.
 */
export function cancelPaymentSpend(
  { wallet, payments, device }: Pick<Spender, "wallet" | "payments" | "device">,
  { id, tokenId }: Pick<PagePayment, "id" | "tokenId">,
): Spend {
  return {
    action: "pay",
    outflow: { value: 0n, tokenId },
    quote: () => quoteFee(wallet, tokenId),
    send: async (maxFee) => {
      const cancel = () => payments.cancel(id, maxFee);
      await (device === undefined ? cancel() : device.use(cancel));
      return undefined;
    },
  };
}

/** Returns the spend that sends a stored transaction unchanged. */
export function resendSpend(spender: Spender, payment: PagePayment): Spend {
  const { wallet, payments } = spender;
  const { id, amount, tokenId, fee = 0n } = payment;
  const feeTokenId = (amountsOf(payment).received ?? payment).tokenId;
  return {
    action: "pay",
    outflow: { value: amount, tokenId },
    repeats: listStoredRepeats(spender, payment),
    quote: async () => ({ fee, tokenId: feeTokenId, merges: 0 }),
    send: (maxFee, repeats) =>
      payments.send(id, async () => {
        const current = await wallet.payment(id);
        const stored = current?.fee ?? 0n;
        if (stored > maxFee) {
          throw new SdkError(
            "FeeTooHigh",
            "another tab rebuilt the payment with a higher fee; review it again",
            { data: { fee: stored, maxFee } },
          );
        }
        // A rejected transaction would reserve its inputs until it expires, but an unsent one can be canceled.
        if (current?.status.state === "prepared" && stored < (await wallet.minimumFee(feeTokenId)))
          throw new NetworkFeeError("feeOutdated");
        // Naming the attempt would send it even if another tab has canceled the payment.
        await wallet.submit(id, { repeats });
        return undefined;
      }),
  };
}

/** Returns the repeats of a stored payment or gift, or undefined for any other transaction. */
function listStoredRepeats(spender: Spender, payment: PagePayment): RepeatList | undefined {
  const { id, purpose, amount, tokenId, recipients, detail, createdAt } = payment;
  if (purpose !== "pay" && purpose !== "fundGift") return undefined;
  const [to] = recipients;
  const readSubject = async (): Promise<RepeatSubject> => {
    if (to === undefined) return { gift: { value: amount, tokenId }, note: detail };
    const paymentRequestId = await spender.wallet[INTERNALS].readRequestId(id);
    return { to, amount, tokenId, ...(paymentRequestId !== undefined && { paymentRequestId }) };
  };
  return new RepeatList(spender, { id, readSubject, startedAt: createdAt });
}
