import type { PayOptions } from "@mobilecoin-ts/sdk";
import { readStoredOutcome } from "@mobilecoin-ts/sdk/internal/values";
import { SdkError } from "@mobilecoin-ts/sdk/worker";
import type { DeviceAccess } from "../device-access/device-access.ts";
import { NetworkFeeError } from "../errors/transfers/failure.ts";
import { amountsOf } from "../session/payments/amounts.ts";
import type { Notes, OpenAccount, PagePayment } from "../session/session.ts";
import { sendTracked } from "./journaled.ts";
import { quoteFee, type Spend } from "./spend-review.ts";

export interface Spender extends Pick<OpenAccount, "wallet" | "payments"> {
  readonly notes: Pick<Notes, "set">;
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
  const { wallet, payments, notes, device } = spender;
  const { id, to, amount, tokenId, note = "" } = order;
  const payee = { to, amount, tokenId };
  const saveNote = async () => {
    if (note !== "") await notes.set(id, note);
  };
  const send = async (maxFee: bigint) => {
    const options = { ...order.options, idempotencyKey: id, maxFee };
    if (device === undefined) {
      await saveNote();
      return sendTracked(spender, { id, send: () => wallet.pay(payee, options) });
    }
    const release = await payments.hold(id);
    try {
      await device.use(() => saveNote().then(() => wallet.prepare(payee, options)));
      // Unlike `pay`, `submit` never rebuilds the transaction, which would need another approval on the device.
      // The status page shows its error together with the journal's status.
      payments.send(id, () => wallet.submit(id)).catch(() => {});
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
    quote: () => wallet.quote(payee, { ...order.options, idempotencyKey: id }),
    send: (maxFee) =>
      send(maxFee).catch(async (error: unknown) => {
        if (note !== "" && (await wallet.payment(id)) === undefined) await notes.set(id, "");
        throw error;
      }),
    readOutcome: () => readStoredOutcome(wallet, id),
  };
}

/**
 * Returns the spend that cancels a payment which may still be confirmed. It is a payment of 0 to the account itself, so
 * the password threshold counts it as 0.
 */
export function cancelPaymentSpend(
  { wallet, payments, device }: Omit<Spender, "notes">,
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
export function resendSpend(
  { wallet, payments }: Pick<Spender, "wallet" | "payments">,
  payment: PagePayment,
): Spend {
  const { id, amount, tokenId, fee = 0n } = payment;
  const feeTokenId = (amountsOf(payment).received ?? payment).tokenId;
  return {
    action: "pay",
    outflow: { value: amount, tokenId },
    quote: async () => ({ fee, tokenId: feeTokenId, merges: 0 }),
    send: (maxFee) =>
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
        await wallet.submit(id);
        return undefined;
      }),
  };
}
