/** A request's status and idempotency key depend only on the account and the ledger, so all devices agree on them. */
import {
  AccountError,
  addressesEqual,
  type PaymentRequest,
  type PublicAddress,
  readPrintable,
} from "@mobilecoin-ts/account";
import { equalBytes } from "@mobilecoin-ts/crypto";
import type { Amount } from "@mobilecoin-ts/transaction";
import { paymentRequestIdOf, readChangeMemo } from "../account/activity.ts";
import type { UnverifiedTxOut } from "../account/outputs/wallet-tx-out.ts";
import { SdkError } from "../error.ts";
import { isOwnAddress, readContact } from "../payments/contacts.ts";
import type { PaymentContext } from "../payments/context.ts";
import { deriveRequestKey } from "../payments/model/lock.ts";
import { viewKeyOf } from "../signing/account-keys.ts";
import type { OfferLog } from "../swaps/offer-log.ts";
import { type RequestTotal, readSent, sumRequestPayments } from "./request-total.ts";
import { isPaidBy } from "./sender.ts";

/**
 * A payment request in a conversation. `request` is its code or URI. Specify the contact's stored address as `from` if
 * the contact sent the request, and as `to` if the user sent it.
 */
export type RequestMessage =
  | {
      /** The request's printable code or `mob:` URI. */
      readonly request: string;
      /** The contact's stored address, if the contact sent the request. */
      readonly from: PublicAddress | string;
      /** Omit this field if the contact sent the request. */
      readonly to?: undefined;
    }
  | {
      /** The request's printable code or `mob:` URI. */
      readonly request: string;
      /** The contact's stored address, if the user sent the request. */
      readonly to: PublicAddress | string;
      /** Omit this field if the user sent the request. */
      readonly from?: undefined;
    };

/** The result of `checkRequest`. */
export type RequestMessageStatus =
  | {
      /** The state is `paid` once the ledger shows payments of at least `amount` between the user and the contact. */
      readonly state: "open" | "paid";
      /** The requested amount. */
      readonly amount: Amount;
      /** The total that has been paid for the request, in its token. */
      readonly paid: Amount;
      /** The text that the request's author wrote, or an empty string. */
      readonly note: string;
      /** The key with which to pay exactly this request. It is undefined for the user's own request. */
      readonly idempotencyKey: string | undefined;
    }
  | {
      readonly state: "invalid";
      /**
       * The reason why the request is invalid.
       *
       * - `encoding`: the text is not a payment request.
       * - `incomplete`: the request has no amount or no id.
       * - `address`: the request does not pay its author, or it asks the user to pay their own account.
       */
      readonly why: "encoding" | "incomplete" | "address";
    };

type OutputsByRequest = ReadonlyMap<bigint, readonly UnverifiedTxOut[]>;

export class RequestChecker {
  readonly #context: PaymentContext;
  readonly #offerLog: OfferLog;
  readonly #readOutputs: () => AsyncIterable<UnverifiedTxOut>;
  /** All requests share one read of the history until the account's outputs change. */
  #index: { readonly revision: number; readonly outputs: Promise<OutputsByRequest> } | undefined;

  constructor(
    context: PaymentContext,
    offerLog: OfferLog,
    readOutputs: () => AsyncIterable<UnverifiedTxOut>,
  ) {
    this.#context = context;
    this.#offerLog = offerLog;
    this.#readOutputs = readOutputs;
  }

  /** Implements `OpenWallet.checkRequest`. */
  async check({ request: code, from, to }: RequestMessage): Promise<RequestMessageStatus> {
    const isOwn = to !== undefined;
    if (isOwn === (from !== undefined))
      throw new SdkError(
        "InvalidPayment",
        "expected the contact's address in exactly one of `from` and `to`",
      );
    const { account } = this.#context;
    const contact = readContact(to ?? from, isOwn ? "`to`" : "`from`");
    const request = decodeRequest(code);
    if (request === undefined) return { state: "invalid", why: "encoding" };
    const { address, value, tokenId, paymentId, memo: note } = request;
    if (value === 0n || paymentId === 0n) return { state: "invalid", why: "incomplete" };
    if (!isOwn && !addressesEqual(address, contact)) return { state: "invalid", why: "address" };
    if (isOwnAddress(account, address) !== isOwn) return { state: "invalid", why: "address" };
    const paid = ((await this.#loadIndex()).get(paymentId) ?? [])
      .filter(({ amount }) => amount.tokenId === tokenId)
      .map((output) => (isOwn ? this.#readReceived(output, contact, address) : readSent(output, contact)))
      .reduce((sum, part) => sum + part, 0n);
    return {
      state: paid >= value ? "paid" : "open",
      amount: { value, tokenId },
      paid: { value: paid, tokenId },
      note,
      idempotencyKey: isOwn ? undefined : deriveRequestKey(account, request),
    };
  }

  /** Implements `OpenWallet.readRequestTotal`. */
  async readTotal(code: string, exceptKey: string | undefined): Promise<RequestTotal | undefined> {
    const request = decodeRequest(code);
    if (request === undefined || request.paymentId === 0n) return undefined;
    const outputs = (await this.#loadIndex()).get(request.paymentId) ?? [];
    return sumRequestPayments(this.#context, this.#offerLog, { request, outputs, exceptKey });
  }

  /** Returns the number of the account's outputs that name each request id. A request's status changes only with it. */
  async countOutputs(): Promise<ReadonlyMap<bigint, number>> {
    return new Map([...(await this.#loadIndex())].map(([id, outputs]) => [id, outputs.length]));
  }

  /** Returns an output's value if `sender` paid it to `address`, and otherwise 0. */
  #readReceived(output: UnverifiedTxOut, sender: PublicAddress, address: PublicAddress): bigint {
    const { account } = this.#context;
    const spendKey = viewKeyOf(account).subaddressSpendPublicKey(output.subaddressIndex).encode();
    if (!equalBytes(spendKey, address.spendPublicKey)) return 0n;
    return isPaidBy(account, output, sender) ? output.amount.value : 0n;
  }

  #loadIndex(): Promise<OutputsByRequest> {
    const { revision } = this.#context.source.outputs;
    if (this.#index?.revision === revision) return this.#index.outputs;
    const outputs = groupByRequest(this.#readOutputs()).catch((error: unknown) => {
      this.#index = undefined;
      throw error;
    });
    this.#index = { revision, outputs };
    return outputs;
  }
}

async function groupByRequest(outputs: AsyncIterable<UnverifiedTxOut>): Promise<OutputsByRequest> {
  const groups = new Map<bigint, UnverifiedTxOut[]>();
  for await (const output of outputs) {
    const { paymentRequestId } = paymentRequestIdOf(readChangeMemo(output));
    if (paymentRequestId === undefined) continue;
    const group = groups.get(paymentRequestId) ?? [];
    group.push(output);
    groups.set(paymentRequestId, group);
  }
  return groups;
}

function decodeRequest(code: unknown): PaymentRequest | undefined {
  if (typeof code !== "string") return undefined;
  try {
    const content = readPrintable(code);
    return content.kind === "paymentRequest" ? content.request : undefined;
  } catch (error) {
    if (error instanceof AccountError) return undefined;
    throw error;
  }
}
