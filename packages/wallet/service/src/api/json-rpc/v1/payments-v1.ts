import { DEFAULT_SUBADDRESS, FIRST_RESERVED_SUBADDRESS } from "@mobilecoin-ts/account";
import { MOB_TOKEN_ID } from "@mobilecoin-ts/transaction";
import { submitTransaction } from "../../../engine/payments/submit-transaction.ts";
import type { ServiceOrder, TransactionLog, WalletEngine } from "../../../model/engine.ts";
import * as about from "../../shared/values/descriptions.ts";
import { described, nullable, text } from "../../shared/values/results.ts";
import { RpcError } from "../error.ts";
import { method } from "../method.ts";
import { type AccountOrder, orderOf } from "../methods/orders.ts";
import { build, buildAndSubmit, submitParameters } from "../methods/transactions.ts";
import type { ValuesOf } from "../values/parameters.ts";
import * as take from "../values/parameters.ts";
import { inMob } from "./mob.ts";
import { sentLog, transactionLogV1Model } from "./transaction-log-v1.ts";
import { txProposalV1Model, txProposalV1Parameter } from "./tx-proposal-v1.ts";

/** A transaction has at most 16 outputs, one of which is change. */
const MAX_PAYEES = 15;

const termParameters = {
  fee: take.optional(take.u64).describe("The network fee, in picoMOB. Default: the network's minimum."),
  tombstoneBlock: take.optional(take.u64).describe(about.tombstoneParameter),
};

/** The parameters that payments and gift codes share. */
export const orderParametersV1 = {
  accountId: take.code.describe(about.payingAccountId),
  inputTxoIds: take.optional(take.listOf(take.code, 16)).describe(about.inputTxoIds),
  ...termParameters,
  maxSpendableValue: take.optional(take.u64).describe(about.maxSpendableValue),
};

const idempotencyKey = take.optional(take.code).describe(about.keyParameter);

const paymentParameters = {
  ...orderParametersV1,
  addressesAndValues: take
    .withDefault(take.listOf(take.pairOf(take.address, take.u64), MAX_PAYEES), [])
    .describe(
      "Up to 15 pairs of a Base58 address and a value in picoMOB, to pay several payees in one transaction.",
    ),
  recipientPublicAddress: take.optional(take.address).describe(about.payeeAddress),
  valuePmob: take
    .optional(take.u64)
    .describe("The picoMOB that `recipient_public_address` receives. The fee is charged in addition."),
  idempotencyKey,
};

/** Converts v1 parameters to an order. Throws the same errors as `orderOf`. */
export function orderOfV1(
  engine: WalletEngine,
  { fee, ...params }: Parameters<typeof orderOf>[1] & { readonly fee: bigint | undefined },
  payees: ServiceOrder["payees"],
): Promise<AccountOrder> {
  return orderOf(engine, { ...params, feeValue: fee }, payees, { kind: "history" });
}

function paymentOrder(
  engine: WalletEngine,
  params: ValuesOf<typeof paymentParameters>,
): Promise<AccountOrder> {
  const { addressesAndValues, recipientPublicAddress: to, valuePmob, ...terms } = params;
  const payees = addressesAndValues.map(([to, value]) => ({ to, amount: inMob(value) }));
  if (to !== undefined && valuePmob !== undefined) payees.push({ to, amount: inMob(valuePmob) });
  if (payees.length > 0) return orderOfV1(engine, terms, payees);
  throw new RpcError(
    "InvalidParams",
    "the payment has no recipient; specify addresses_and_values, or both recipient_public_address and value_pmob",
  );
}

const proposal = {
  txProposal: described(txProposalV1Model, about.builtProposal),
  transactionLogId: described(text, about.transactionLogId),
};

/** Returns the v1 log of a submitted payment. A failed read only omits a detail, because an error would invite a repayment. */
function submittedLog({ reads }: WalletEngine, log: TransactionLog) {
  return sentLog({ findTxo: (by) => reads.findTxo(by).catch(() => undefined) }, log);
}

export const paymentMethodsV1 = [
  method("build_transaction", "build", {
    spends: "order",
    // full-service's Python client sends these v2 names, and full-service ignores them.
    ignores: ["feeValue", "feeTokenId"],
    summary: "Builds and signs a MOB payment for submit_transaction.",
    // full-service accepts and ignores `log_tx_proposal`.
    params: {
      ...paymentParameters,
      logTxProposal: take.optional(take.bool).describe("Ignored, as in full-service."),
    },
    result: proposal,
    run: async ({ engine }, { logTxProposal: _ignored, ...params }) =>
      build(await paymentOrder(engine, params)),
  }),
  method("build_split_txo_transaction", "build", {
    spends: "order",
    summary:
      "Builds and signs a transaction that splits one MOB output into several within the same account.",
    params: {
      txoId: take.code.describe("The id of the MOB output to split."),
      outputValues: take
        .listOf(take.u64, MAX_PAYEES)
        .refine(({ length }) => length > 0, "is empty")
        .describe("The values of 1 to 15 new outputs, in picoMOB."),
      destinationSubaddressIndex: take
        .withDefault(take.subaddressIndex, DEFAULT_SUBADDRESS)
        .describe("The index of the assigned address that receives the new outputs. Default: 0."),
      ...termParameters,
      idempotencyKey,
    },
    result: proposal,
    async run({ engine }, { txoId, outputValues, destinationSubaddressIndex, ...terms }) {
      const {
        accountId,
        amount,
        subaddressIndex = DEFAULT_SUBADDRESS,
      } = await engine.reads.txo({ id: txoId });
      if (accountId === undefined) {
        throw new RpcError("InvalidParams", `Txo ${txoId} is not spendable by any account of this service`);
      }
      if (amount.tokenId !== MOB_TOKEN_ID) {
        throw new RpcError(
          "InvalidParams",
          `txo_id is an output of token ${amount.tokenId}, but only MOB can be split`,
        );
      }
      const { address: to } = await engine.reads.address(accountId, destinationSubaddressIndex);
      const payees = outputValues.map((value) => ({ to, amount: inMob(value) }));
      const { account, order } = await orderOfV1(
        engine,
        { ...terms, accountId, inputTxoIds: [txoId] },
        payees,
      );
      // The sender memo determines whether the new outputs are deposits. Outputs that stay on the same address are not
      // deposits.
      const senderSubaddress =
        subaddressIndex < FIRST_RESERVED_SUBADDRESS ? subaddressIndex : DEFAULT_SUBADDRESS;
      return build({ account, order: { ...order, memo: { kind: "history", senderSubaddress } } });
    },
  }),
  method("build_and_submit_transaction", "submit", {
    spends: "order",
    summary: "Sends a MOB payment. Calls with the same idempotency_key pay only once.",
    params: { ...paymentParameters, comment: take.optional(take.text).describe(about.commentParameter) },
    result: {
      transactionLog: described(transactionLogV1Model, about.sentLog),
      txProposal: described(nullable(txProposalV1Model), about.sentProposal),
    },
    async run({ engine, watchRequester }, { comment, ...params }) {
      const { transactionLog, txProposal } = await buildAndSubmit(
        await paymentOrder(engine, params),
        comment,
        watchRequester?.(),
      );
      return { transactionLog: await submittedLog(engine, transactionLog), txProposal };
    },
  }),
  method("submit_transaction", "submit", {
    spends: "existing",
    summary:
      "Submits a signed transaction, built here or elsewhere, and returns its log if account_id is given.",
    params: { ...submitParameters, txProposal: txProposalV1Parameter.describe(about.signedProposal) },
    result: { transactionLog: described(nullable(transactionLogV1Model), about.submittedLog) },
    async run({ engine }, { txProposal, ...options }) {
      const isLogShown = options.accountId !== undefined;
      const log = await submitTransaction(engine, { ...txProposal, ...options, isLogShown });
      return {
        transactionLog: log && isLogShown ? await submittedLog(engine, log) : undefined,
      };
    },
  }),
];
