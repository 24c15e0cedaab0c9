import { equalBytes } from "@mobilecoin-ts/crypto";
import { PAYMENT_MARKERS, PAYMENT_OPTIONS } from "@mobilecoin-ts/sdk/internal/values";
import { canSign } from "../../../engine/payments/account-payments.ts";
import { submitTransaction } from "../../../engine/payments/submit-transaction.ts";
import type { TransactionLog, WalletEngine } from "../../../model/engine.ts";
import { bool, decimal, named, nullable, omitIfUndefined, text } from "../../shared/values/results.ts";
import { RpcError } from "../error.ts";
import { VIEW_ONLY } from "../full-service-errors.ts";
import { method } from "../method.ts";
import { amountModel } from "../models/amounts.ts";
import { outcomeModel, transactionLogModel } from "../models/transaction-log.ts";
import { type SignedTransaction, txProposalModel, txProposalParameter } from "../models/tx-proposal.ts";
import { WHOLE_EVENT, WHOLE_LOG } from "../models/whole-responses.ts";
import { known } from "../values/known.ts";
import type { ValuesOf } from "../values/parameters.ts";
import * as take from "../values/parameters.ts";
import {
  type AccountOrder,
  burnParameters,
  paymentParameters,
  readBurnOrder,
  readPaymentOrder,
  spendSubaddressOf,
  sweepParameters,
  withdrawalParameters,
} from "./orders.ts";
import { settled } from "./settled.ts";
import { WHOLE_OBJECTS, WHOLE_REQUEST } from "./whole-requests.ts";

export const submitParameters = {
  txProposal: txProposalParameter,
  comment: take.optional(take.text),
  accountId: take.optional(take.code),
  idempotencyKey: take.optional(take.code),
};

const cancelParameters = {
  accountId: take.code,
  transactionLogId: take.optional(take.code),
  idempotencyKey: take.optional(take.code),
  final: take.optional(take.bool),
  feeTokenId: take.optional(take.u64),
  spendSubaddress: paymentParameters.spendSubaddress,
  maxFeeValue: take.optional(take.u64),
  dryRun: take.optional(take.bool),
};

const quoteModel = named("SweepQuote", {
  tokenId: decimal,
  amount: decimal,
  fee: decimal,
  merges: decimal,
  total: decimal,
});

const proposal = { txProposal: txProposalModel, transactionLogId: text };

/** Builds and signs a transaction, and returns it with the id of its log. */
export async function build(order: AccountOrder) {
  const txProposal = await buildSigned(order);
  return { txProposal, transactionLogId: txProposal.log.id };
}

/**
 * Builds and signs a transaction.
 *
 * @throws RpcError `InvalidParams` if the service cannot sign for the account, or if the payment with this
 * idempotency key was already sent and its transaction is not stored in this service.
 */
export async function buildSigned({ account, order }: AccountOrder): Promise<SignedTransaction> {
  if (!canSign(account)) throw viewOnly();
  const built = await account.build(order);
  if (built.tx !== undefined) return { ...built, tx: built.tx };
  throw new RpcError(
    "InvalidParams",
    `this idempotency_key has already been paid, and its transaction is not stored here; see transaction log ${built.log.id}`,
  );
}

/**
 * Builds and submits a payment. The returned proposal is undefined if the payment with this idempotency key was already
 * sent, either by another wallet or before this service was restored from a backup, or if it cannot be read.
 */
export async function buildAndSubmit(
  { account, order }: AccountOrder,
  comment: string | undefined,
): Promise<{ readonly transactionLog: TransactionLog; readonly txProposal: SignedTransaction | undefined }> {
  if (!canSign(account)) throw viewOnly();
  const log = await account.pay(order, known({ comment }));
  // The transaction has left, so an error would invite the caller to pay again. The log alone is a complete result.
  const built = await account.describe(log.id).catch(() => undefined);
  return { transactionLog: built?.log ?? log, txProposal: built?.tx && { ...built, tx: built.tx } };
}

function viewOnly(): RpcError {
  return new RpcError(
    "InvalidParams",
    "the account is view-only; use build_unsigned_transaction and sign the result",
    { fullService: VIEW_ONLY },
  );
}

export const transactionMethods = [
  method("build_transaction", "build", {
    spends: "order",
    summary: "Builds and signs a payment, which submit_transaction sends.",
    params: paymentParameters,
    result: proposal,
    run: async ({ engine }, params) => build(await readPaymentOrder(engine, params)),
  }),
  method("build_burn_transaction", "build", {
    spends: "order",
    summary: "Builds and signs a transaction that burns funds, with an optional redemption memo.",
    params: burnParameters,
    result: proposal,
    run: async ({ engine }, params) => build(await readBurnOrder(engine, params)),
  }),
  method("build_and_submit_transaction", "submit", {
    spends: "order",
    summary: "Builds and submits a payment; retries with the same idempotency_key pay only once.",
    params: withdrawalParameters,
    accepts: [WHOLE_LOG, WHOLE_EVENT],
    result: { transactionLog: transactionLogModel, txProposal: nullable(txProposalModel) },
    async run({ engine }, { comment, ...params }) {
      const order = await readPaymentOrder(engine, params);
      return buildAndSubmit(order, comment);
    },
  }),
  method("build_and_submit_sweep", "submit", {
    spends: "order",
    isStrict: true,
    summary:
      "Merges an account's outputs and pays its balance of a token to one address; retries pay only once, and dry_run only returns a quote.",
    params: { ...sweepParameters, dryRun: take.optional(take.bool) },
    result: { transactionLog: nullable(transactionLogModel), quote: omitIfUndefined(quoteModel) },
    async run({ engine }, params) {
      const { recipientPublicAddress: to, tokenId, idempotencyKey, comment } = params;
      const options = known({ comment, reserve: params.reserveValue, maxFee: params.maxFeeValue });
      const account = settled(engine, params.accountId);
      const order = { to, tokenId, idempotencyKey, ...options };
      const wait = known({ signal: engine.shutdown });
      if (!params.dryRun) return { transactionLog: await account.sweep(order, wait) };
      const { log, quote } = await account.quoteSweep(order, wait);
      return { transactionLog: log, quote };
    },
  }),
  method("submit_transaction", "submit", {
    spends: "existing",
    summary: "Submits a signed transaction; repeating the call never pays twice.",
    params: submitParameters,
    result: { transactionLog: nullable(transactionLogModel) },
    run: async ({ engine }, params) => ({ transactionLog: await submit(engine, params) }),
  }),
  method("cancel_transaction", "submit", {
    spends: "existing",
    // The method is not strict, because a payment whose cancellation is rejected can still be paid.
    accepts: [
      ...WHOLE_OBJECTS,
      {
        markers: PAYMENT_MARKERS.map((name) => [name]),
        schemas: WHOLE_REQUEST.schemas,
        shadows: PAYMENT_OPTIONS,
      },
      { ...WHOLE_EVENT, markers: [["payees", "idempotency_key"]], shadows: ["transaction_log_id"] },
    ],
    isByIdentifier: true,
    isPolled: true,
    summary:
      "Stops a payment and cancels it, unless it lands first; final also cancels a failed or unknown idempotency_key, and dry_run only returns the fee.",
    params: cancelParameters,
    result: {
      outcome: outcomeModel,
      isCancelled: bool,
      transactionLog: nullable(transactionLogModel),
      cancellationLog: nullable(transactionLogModel),
      feeAmount: amountModel,
    },
    async run({ engine }, params) {
      const { accountId, final: isFinal, dryRun: isDryRun, feeTokenId, spendSubaddress } = params;
      if (!isFinal && (feeTokenId !== undefined || spendSubaddress !== undefined))
        throw new RpcError("InvalidParams", "fee_token_id and spend_subaddress require final: true");
      const account = isDryRun ? settled(engine, accountId) : engine.account(accountId);
      const cancelling = account.cancel(await findKey(engine, params), {
        isFinal,
        isDryRun,
        feeTokenId,
        spendSubaddress: await spendSubaddressOf(engine, account, spendSubaddress),
        maxFee: params.maxFeeValue,
        // A rescan delays the cancellation, but not the stop.
        onStopped: () => void settled(engine, accountId),
      });
      const { log, cancellation, fee, ...result } = await cancelling.catch((error: unknown) => {
        // The engine wraps the errors of other layers, but clients expect the code `Resyncing`.
        throw error instanceof Error && error.cause instanceof RpcError ? error.cause : error;
      });
      return { ...result, transactionLog: log, cancellationLog: cancellation, feeAmount: fee };
    },
  }),
];

/** Returns the idempotency key of the payment to cancel. @throws RpcError `InvalidParams` */
async function findKey(
  { reads }: WalletEngine,
  { accountId, transactionLogId, idempotencyKey }: ValuesOf<typeof cancelParameters>,
): Promise<string> {
  if (transactionLogId === undefined && idempotencyKey !== undefined) return idempotencyKey;
  if (transactionLogId === undefined)
    throw new RpcError("InvalidParams", "specify either transaction_log_id or idempotency_key");
  const log = await reads.ownLog(accountId, transactionLogId);
  if (idempotencyKey === undefined || idempotencyKey === log.idempotencyKey) return log.idempotencyKey;
  throw new RpcError(
    "InvalidParams",
    "transaction_log_id and idempotency_key identify different payments; specify only one of them",
  );
}

/** Submits a transaction proposal. As in full-service, the log is returned only if the caller specifies the account. */
async function submit(
  engine: WalletEngine,
  { txProposal: { txProto: tx, payloadTxos }, ...options }: ValuesOf<typeof submitParameters>,
): Promise<TransactionLog | undefined> {
  const payees = payloadTxos.flatMap(
    ({ txOutProto, recipientPublicAddressB58: recipient, amount, confirmationNumber }) => {
      const txOut = tx.prefix.outputs.find(({ publicKey }) => equalBytes(publicKey, txOutProto.publicKey));
      return txOut && recipient && amount ? [{ txOut, recipient, amount, confirmationNumber }] : [];
    },
  );
  const isLogShown = options.accountId !== undefined;
  const log = await submitTransaction(engine, { ...options, tx, payees, isLogShown });
  return isLogShown ? log : undefined;
}
