import { AccountError, type PaymentRequest, readPrintable, shortAddressHash } from "@mobilecoin-ts/account";
import { bytesToHex } from "@mobilecoin-ts/crypto";
import { paymentRequestIdOf, readChangeMemo } from "../account/memo-reader.ts";
import type { UnverifiedTxOut } from "../account/outputs/wallet-tx-out.ts";
import type { PaymentContext } from "../payments/context.ts";
import { readLinkTerms } from "../payments/link-terms.ts";
import type { OfferLog } from "../swaps/offer-log.ts";
import {
  type AddressPayment,
  type RequestTotal,
  readSolePayee,
  sumRequestPayments,
} from "./request-total.ts";

interface PaymentIndex {
  /** The outputs whose memos have a request id, by that id. */
  readonly byRequest: ReadonlyMap<bigint, readonly UnverifiedTxOut[]>;
  /** The payments without a request id, by the payee's address hash in hex. */
  readonly byAddress: ReadonlyMap<string, readonly AddressPayment[]>;
}

/** Reads the totals that an account has paid to requests. */
export class RequestTotals {
  readonly #context: PaymentContext;
  readonly #offerLog: OfferLog;
  readonly #readOutputs: () => AsyncIterable<UnverifiedTxOut>;
  /** All requests share one read of the history until the account's outputs change. */
  #index: { readonly revision: number; readonly outputs: Promise<PaymentIndex> } | undefined;

  constructor(
    context: PaymentContext,
    offerLog: OfferLog,
    readOutputs: () => AsyncIterable<UnverifiedTxOut>,
  ) {
    this.#context = context;
    this.#offerLog = offerLog;
    this.#readOutputs = readOutputs;
  }

  /** Implements `WalletInternals.readRequestTotal`. */
  async read(code: string, exceptKey: string | undefined): Promise<RequestTotal | undefined> {
    const request = decodeRequest(code);
    if (request === undefined || request.paymentId === 0n) return undefined;
    const { byRequest, byAddress } = await this.#loadIndex();
    const outputs = byRequest.get(request.paymentId) ?? [];
    const { total } = readLinkTerms(code);
    return {
      ...(await sumRequestPayments(this.#context, this.#offerLog, { request, total, outputs, exceptKey })),
      byAddress: byAddress.get(bytesToHex(shortAddressHash(request.address))) ?? [],
    };
  }

  #loadIndex(): Promise<PaymentIndex> {
    const { revision } = this.#context.source.outputs;
    if (this.#index?.revision === revision) return this.#index.outputs;
    const outputs = indexPayments(this.#readOutputs()).catch((error: unknown) => {
      this.#index = undefined;
      throw error;
    });
    this.#index = { revision, outputs };
    return outputs;
  }
}

async function indexPayments(outputs: AsyncIterable<UnverifiedTxOut>): Promise<PaymentIndex> {
  const byRequest = new Map<bigint, UnverifiedTxOut[]>();
  const byAddress = new Map<string, AddressPayment[]>();
  for await (const output of outputs) {
    const { paymentRequestId } = paymentRequestIdOf(readChangeMemo(output));
    if (paymentRequestId !== undefined) {
      append(byRequest, paymentRequestId, output);
      continue;
    }
    const sent = readSolePayee(output);
    if (sent === undefined) continue;
    const payment = { value: sent.value, tokenId: output.amount.tokenId, time: output.receivedAt };
    append(byAddress, bytesToHex(sent.addressHash), payment);
  }
  return { byRequest, byAddress };
}

function append<Key, Item>(groups: Map<Key, Item[]>, key: Key, item: Item): void {
  const group = groups.get(key) ?? [];
  group.push(item);
  groups.set(key, group);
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
