import { equalBytes } from "@mobilecoin-ts/crypto";
import { canSign } from "../../../engine/payments/account-payments.ts";
import { submitTransaction } from "../../../engine/payments/submit-transaction.ts";
import type { TransactionLog, WalletEngine } from "../../../model/engine.ts";
import type { Requester } from "../../../model/requester.ts";
import * as about from "../../shared/values/descriptions.ts";
import {
  bool,
  decimal,
  described,
  named,
  nullable,
  omitIfUndefined,
  text,
} from "../../shared/values/results.ts";
import { RpcError } from "../error.ts";
import { VIEW_ONLY } from "../full-service-errors.ts";
import { method } from "../method.ts";
import { amountModel } from "../models/amounts.ts";
import { outcomeModel, transactionLogModel } from "../models/transaction-log.ts";
import { type SignedTransaction, txProposalModel, txProposalParameter } from "../models/tx-proposal.ts";
import { WHOLE_EVENT, WHOLE_LOG, WHOLE_RESPONSES } from "../models/whole-responses.ts";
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
import { WHOLE_REQUEST } from "./whole-requests.ts";

export const submitParameters = {
  txProposal: txProposalParameter.describe(about.signedProposal),
  comment: take.optional(take.text).describe(about.commentParameter),
  accountId: take
    .optional(take.code)
    .describe("The `id` of the paying account. Without it, the result has no log."),
  idempotencyKey: take.optional(take.code).describe("The key with which the transaction was built."),
};

const cancelParameters = {
  accountId: take.code.describe(about.payingAccountId),
  transactionLogId: take
    .optional(take.code)
    .describe("The `id` of the payment's log. Specify it or `idempotency_key`."),
  idempotencyKey: take
    .optional(take.code)
    .describe(
      "The key of the payment to cancel. Specify it or `transaction_log_id`. If you send both, they must identify the same payment.",
    ),
  final: take
    .optional(take.bool)
    .describe(
      "Whether to bar the key permanently and send a cancellation, even if the payment has failed or is unknown to this store. Use it before a refund. Default: false.",
    ),
  feeTokenId: take
    .optional(take.u64)
    .describe(
      "The token of the cancellation's fee. It requires `final`. It defaults to that of an earlier cancellation of the key, then to the payment's token, and otherwise to 0.",
    ),
  spendSubaddress: paymentParameters.spendSubaddress.describe(
    "The assigned Base58 address that pays the fee and receives the change if the service has no record of the payment. An account with `require_spend_subaddress` defaults to its main address. It requires `final`.",
  ),
  maxFeeValue: take
    .optional(take.u64)
    .describe(
      "The highest fee to pay for the cancellation, in smallest units of the fee's token. The call fails with `FeeTooHigh` if the network requires more.",
    ),
  dryRun: take
    .optional(take.bool)
    .describe(
      "Whether to return only the fee, and stop and send nothing. It fails if the payment cannot be cancelled. Default: false.",
    ),
};

const quoteModel = named("SweepQuote", {
  tokenId: described(decimal, about.tokenId),
  amount: described(decimal, "The value that the payee would receive, in smallest units."),
  fee: described(decimal, "The fee of each transaction, in smallest units."),
  merges: described(
    decimal,
    "The number of merge transactions before the payment. Each takes at least one block.",
  ),
  total: described(decimal, "The amount plus all fees, which would leave the account, in smallest units."),
});

const proposal = {
  txProposal: described(txProposalModel, about.builtProposal),
  transactionLogId: described(text, about.transactionLogId),
};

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
  requester: Requester | undefined,
): Promise<{ readonly transactionLog: TransactionLog; readonly txProposal: SignedTransaction | undefined }> {
  if (!canSign(account)) throw viewOnly();
  const log = await account.pay(order, known({ comment, requester }));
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

const CANCEL_DETAILS = [
  "The method also cancels payments that were made through v1 or mobilecoind's API. It returns as soon as a node has accepted the cancellation, so **repeat it to poll**. All repeats together pay at most one fee, and a repeat sends a new cancellation if the last one has expired.",
  [
    "| `is_cancelled` | `outcome` | Meaning |",
    "|---|---|---|",
    "| true | `unpaid` | The ledger contains the cancellation, so the key can never pay. Only this result permits a refund. |",
    "| false | `paid` | The key has paid. If the result has no `succeeded` log, repeat the original request to compare its terms with the ledger. |",
    "| false | `unknown` | The ledger has not decided yet. Repeat the call. |",
    "| false | `unpaid` | The payment was discarded or had failed, but its key can still pay. A call with `final` never has this result. |",
  ].join("\n"),
  "**The stop.** Before it uses the network or checks a limit, the call stores a *stop*, and the payment's log gets `is_cancel_requested`. From then on, this store neither builds nor sends the payment, and every API rejects its submission. Its unused approvals become `refused`, and for two days from the original request, a repeat that needs approval fails with `ApprovalRefused`.",
  "**Without `final`,** the service sends a cancellation only if a node, a client or a signer may have a transaction of the payment, or if the payment is in doubt after a restore. It stops any other payment for free, and repeating that payment's request sends it again. An unknown key fails with `TransactionLogNotFound`, and stores no stop.",
  "**With `final`,** the service also *bars* the key: it rejects every later request for it, unless the key has already paid. It then sends a cancellation in every case. The service cannot detect a wrong key or account, and would cancel an unused key while the real payment can still be made, so pay and cancel from one stored request. A key that never had a transaction gets no log and no withdrawal event.",
  "**After a restore,** repeat each cancellation that has not finished. An earlier backup lacks the stop and the bar, so the restored service resends a payment that was pending in it, and the result can be `paid`.",
  "**The fee** counts as a payment for `daily_limits`, `max_fees` and `approval_above`, but has no payee for `allowed_addresses` to restrict. After `LimitExceeded`, `ApprovalNeeded` or `InsufficientFunds`, the payment is stopped but still open, so resolve the cause and repeat the call. The cancellation has its own log, whose `cancels` is the payment's key. It is neither a deposit nor a withdrawal, and a statement lists it as a `cancellation`.",
  "**Rate limits.** An API key has three allowances of `calls_per_minute`: for new cancellations, for their repeats, and for all other calls. A call that fails with `RateLimited` stores no stop.",
  "**An unknown parameter** stores the stop, sends no cancellation, and fails with `InvalidParams` and an unknown outcome. So does `fee_token_id` or `spend_subaddress` without `final`. Repeat the call without the parameter. In a [whole request](#whole-objects), those two describe the payment and are ignored, so send them with only the account, the key and `final`. `dry_run` and `max_fee_value` always apply to the cancellation.",
  "**Some payments can be stopped, but never cancelled:**",
  [
    "- A view-only account without a hardware wallet cannot sign a cancellation, so the error is `ViewOnly`. Complete the payment by building it again with the same key, or cancel it with `final` in a service that has the spend key, which needs no record of it.",
    "- The service knows no lock of a transaction that was built elsewhere, by mobilecoind's `Generate…` methods or with a `tx_private_key`, or that was migrated from full-service. The error is `InvalidPayment`. Its builder may make another transaction, so do not automate a refund or a replacement. First stop everything that can build or submit the payment, wait for the tombstone block of every transaction that was built for it, and check that the statement has none of them. Cancelling a key of your own does not affect such a transaction.",
  ].join("\n"),
  "Merges, gift claims and cancellations pay only the account itself. Once they are sent, they cannot be stopped, and the error is `InvalidPayment`.",
];

export const transactionMethods = [
  method("build_transaction", "build", {
    spends: "order",
    summary: "Builds and signs a payment, which submit_transaction sends.",
    details: [
      "The transaction counts against the API key's limits, because anyone who has it can submit it. It does not lock its inputs: later payments prefer other outputs, but use these if they have to, and then only the first transaction to reach the ledger is paid. The call rejects the key of a payment that is waiting for change.",
      "On an offline service, the fee defaults to 0.0004 MOB or 0.00256 eUSD. The block version is that of the ledger's last block, and the tombstone block is counted from that block, so set `tombstone_block` if the copy is old. An offline service cannot pay a Fog address, because that needs a report from its Fog server.",
    ],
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
    details: [
      "Concurrent payments use different inputs, or wait for change. A waiting payment has no log until its transaction is built. A failed payment that is retried under its key keeps its log. While the account is behind the network, a lack of funds is reported as the retryable error `NotSynced`.",
      "With verified blocks, a repeated key needs the block that contains its payment. If no archive supplies it within 5 seconds, the call fails with a retryable `NodeUnavailable` that names the block. Other payments, `/health` and `/ready` are not affected.",
    ],
    differences: [
      "`tx_proposal` is null if the key was paid elsewhere or before a restore, or if the payment was submitted but its transaction could not be read back.",
      "The repeat of a request whose client has disconnected [is rejected](#retries-without-a-key).",
    ],
    params: withdrawalParameters,
    accepts: [WHOLE_LOG, WHOLE_EVENT],
    result: {
      transactionLog: described(transactionLogModel, about.sentLog),
      txProposal: described(nullable(txProposalModel), about.sentProposal),
    },
    async run({ engine, watchRequester }, { comment, ...params }) {
      const order = await readPaymentOrder(engine, params);
      return buildAndSubmit(order, comment, watchRequester?.());
    },
  }),
  method("build_and_submit_sweep", "submit", {
    spends: "order",
    isStrict: true,
    summary:
      "Merges an account's outputs and pays its balance of a token to one address; retries pay only once, and dry_run only returns a quote.",
    details: [
      "The call needs the account's spend key. It returns after the merges, which take at least one block for each round of up to 16. A dry run also waits for the account's pending payments and appears in the audit log, but does not bind the key, check limits or request approval.",
      "Limits and approvals apply to the amount plus all fees, before the first merge, and the API key's maximum fee applies to each transaction. A deposit that arrives while an approval is pending stays in the account. The merge fees count against the daily limit even if the sweep fails, and appear in the audit log under a key that starts with `sweep-merges-`. Revoking the API key stops the sweep before its next transaction.",
      "A restored service does not know the amount of a sweep that was paid after the backup. Repeating that sweep pays nothing and fails with `IdempotencyKeyReused`. It gets no log or event, so find it in the statement.",
    ],
    params: {
      ...sweepParameters,
      dryRun: take
        .optional(take.bool)
        .describe("Whether to return only a quote, and send and reserve nothing. Default: false."),
    },
    result: {
      transactionLog: described(
        nullable(transactionLogModel),
        "The log of the payment that follows the merges. In a dry run, it is null unless the key already has a payment.",
      ),
      quote: described(
        omitIfUndefined(quoteModel),
        "The amounts that the sweep would still pay, which are zero if it has succeeded. Present only in a dry run.",
      ),
    },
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
    details: [
      "The service sends exactly this transaction or rejects it, and the API key's limits apply to this transaction's fee. An older build of a payment is accepted while it can still land, unless another build is pending. A submitted transaction is never rebuilt automatically. If the network's fees change while it is pending, build it again with the same `idempotency_key`, and submit the result.",
      "If the service has the paying account, submitting the transaction that has landed succeeds and sends nothing. So does submitting a payment that had failed in a restored backup, whose log is returned with `doubt`.",
      "If the service lacks the paying account, it only relays the transaction to a node. A repeat after it has landed then fails with `ContainsSpentKeyImage` and an unknown outcome, which does not mean that the payment failed.",
      "The error `TransactionFailed` means that the whole payment has failed, so build it again with the same `idempotency_key`. `TransactionSuperseded` means that this transaction cannot land, but another one has made the payment or may still make it, so do not pay again.",
    ],
    params: submitParameters,
    result: {
      transactionLog: described(nullable(transactionLogModel), about.submittedLog),
    },
    run: async ({ engine }, params) => ({ transactionLog: await submit(engine, params) }),
  }),
  method("cancel_transaction", "submit", {
    spends: "existing",
    isStrict: true,
    reject: ({ engine }, params, problem) => stopAndReject(engine, params, problem),
    accepts: [
      ...WHOLE_RESPONSES,
      { ...WHOLE_REQUEST, shadows: ["fee_token_id", "spend_subaddress"] },
      { ...WHOLE_EVENT, markers: [["payees", "idempotency_key"]], shadows: ["transaction_log_id"] },
    ],
    isPolled: true,
    summary:
      "Stops a payment and cancels it, unless it lands first; final also cancels a failed or unknown idempotency_key, and dry_run only returns the fee.",
    details: CANCEL_DETAILS,
    params: cancelParameters,
    result: {
      outcome: outcomeModel,
      isCancelled: described(
        bool,
        "Whether the ledger contains the cancellation, so that the key can never pay. Only this permits a refund.",
      ),
      transactionLog: described(
        nullable(transactionLogModel),
        "The payment's log, or null if the payment has never had a transaction in this store.",
      ),
      cancellationLog: described(
        nullable(transactionLogModel),
        "The log of the transaction that cancels the payment, or null if there is none.",
      ),
      feeAmount: described(
        amountModel,
        "The cancellation's fee in smallest units, or 0 if none was needed. In a dry run, it is the most that the call would cost now.",
      ),
    },
    async run({ engine }, params) {
      const { accountId, final: isFinal, dryRun: isDryRun, feeTokenId, spendSubaddress } = params;
      if (!isFinal && (feeTokenId !== undefined || spendSubaddress !== undefined))
        return stopAndReject(engine, params, "fee_token_id and spend_subaddress require final: true");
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
      const { log, cancellation, fee, ...result } = await cancelling.catch(throwUnwrapped);
      return { ...result, transactionLog: log, cancellationLog: cancellation, feeAmount: fee };
    },
  }),
];

/**
 * Rejects a cancellation that has an unsupported parameter. It stores the stop first, because the payment could otherwise
 * still be sent. It sends nothing, because the parameter may have been meant to limit the fee.
 */
async function stopAndReject(
  engine: WalletEngine,
  params: ValuesOf<typeof cancelParameters>,
  problem: string,
): Promise<never> {
  const rejection = new RpcError("InvalidParams", `no cancellation was sent: ${problem}`);
  if (params.dryRun) throw rejection;
  await engine
    .account(params.accountId)
    .cancel(await findKey(engine, params), {
      isFinal: params.final,
      onStopped: () => Promise.reject(rejection),
    })
    .catch(throwUnwrapped);
  throw rejection;
}

/** Throws the error of an `onStopped` callback. The engine wraps it, but clients expect its code, such as `Resyncing`. */
function throwUnwrapped(error: unknown): never {
  throw error instanceof Error && error.cause instanceof RpcError ? error.cause : error;
}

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
