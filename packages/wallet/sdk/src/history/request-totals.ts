import { AccountError, type PaymentRequest, readPrintable } from "@mobilecoin-ts/account";
import { paymentRequestIdOf, readChangeMemo } from "../account/memo-reader.ts";
import type { UnverifiedTxOut } from "../account/outputs/wallet-tx-out.ts";
import type { PaymentContext } from "../payments/context.ts";
import { readLinkTerms } from "../payments/link-terms.ts";
import type { OfferLog } from "../swaps/offer-log.ts";
import { type RequestTotal, sumRequestPayments } from "./request-total.ts";

type OutputsByRequest = ReadonlyMap<bigint, readonly UnverifiedTxOut[]>;

/** Reads the totals that an account has paid to requests. */
export class RequestTotals {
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

  /** Implements `WalletInternals.readRequestTotal`. */
  async read(code: string, exceptKey: string | undefined): Promise<RequestTotal | undefined> {
    const request = decodeRequest(code);
    if (request === undefined || request.paymentId === 0n) return undefined;
    const outputs = (await this.#loadIndex()).get(request.paymentId) ?? [];
    const { total } = readLinkTerms(code);
    return sumRequestPayments(this.#context, this.#offerLog, { request, total, outputs, exceptKey });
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
