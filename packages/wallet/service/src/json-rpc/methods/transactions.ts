import { bytesToHex } from "@mobilecoin-ts/crypto";
import { SdkError } from "@mobilecoin-ts/sdk";
import type { Tx } from "@mobilecoin-ts/transaction";
import type { TransactionLog, WalletEngine } from "../../engine/engine.ts";
import { WalletServiceError } from "../../engine/error.ts";
import { RpcError } from "../error.ts";
import { method } from "../method.ts";
import { transactionLogModel } from "../models/transaction-log.ts";
import { type SignedTransaction, txProposalModel, txProposalParameter } from "../models/tx-proposal.ts";
import { known } from "../values/known.ts";
import type { ValuesOf } from "../values/parameters.ts";
import * as take from "../values/parameters.ts";
import { nullable, text } from "../values/results.ts";
import {
  type AccountOrder,
  burnOrder,
  burnParameters,
  historyMemo,
  memoParameters,
  orderOf,
  orderParameters,
  payeeParameters,
  payeesOf,
} from "./orders.ts";

const paymentParameters = { ...orderParameters, ...payeeParameters, ...memoParameters };

const submitParameters = {
  txProposal: txProposalParameter,
  comment: take.optional(take.text),
  accountId: take.optional(take.code),
  idempotencyKey: take.optional(take.code),
};

const proposal = { txProposal: txProposalModel, transactionLogId: text };

async function build(order: AccountOrder) {
  const txProposal = await buildSigned(order);
  return { txProposal, transactionLogId: txProposal.log.id };
}

/** @throws RpcError `InvalidParams` where the spend key is elsewhere */
export async function buildSigned({ account, order }: AccountOrder): Promise<SignedTransaction> {
  const built = account.kind === "full" ? await account.build(order) : undefined;
  if (built?.tx !== undefined) return { ...built, tx: built.tx };
  throw new RpcError(
    "InvalidParams",
    "the account has view keys only: build_unsigned_transaction builds what its owner can sign",
  );
}

export const transactionMethods = [
  method("build_transaction", {
    summary: "Builds and signs a payment, which submit_transaction sends.",
    params: paymentParameters,
    result: proposal,
    run: async ({ engine }, params) =>
      build(await orderOf(engine, params, payeesOf(params), historyMemo(params))),
  }),
  method("build_burn_transaction", {
    summary:
      "Builds and signs a transaction that destroys money, with a memo for whoever gives something for it.",
    params: { ...orderParameters, ...burnParameters },
    result: proposal,
    async run({ engine }, params) {
      const { payees, memo } = burnOrder(params);
      return build(await orderOf(engine, params, payees, memo));
    },
  }),
  method("build_and_submit_transaction", {
    summary: "Pays; with an idempotency_key once, however often it is called.",
    params: { ...paymentParameters, comment: take.optional(take.text) },
    result: { transactionLog: transactionLogModel, txProposal: txProposalModel },
    async run({ engine }, { comment, ...params }) {
      const order = await orderOf(engine, params, payeesOf(params), historyMemo(params));
      const txProposal = await buildSigned(order);
      return {
        transactionLog: await order.account.submit(txProposal.log.id, known({ comment })),
        txProposal,
      };
    },
  }),
  method("submit_transaction", {
    summary: "Sends a transaction that was built; as often as one likes, it is made once.",
    params: submitParameters,
    result: { transactionLog: nullable(transactionLogModel) },
    run: async ({ engine }, params) => ({ transactionLog: await submit(engine, params) }),
  }),
];

/** Programs get the log only where they name its account. */
async function submit(
  engine: WalletEngine,
  { txProposal: { txProto: tx }, comment, accountId, idempotencyKey }: ValuesOf<typeof submitParameters>,
): Promise<TransactionLog | undefined> {
  const log = findLog(engine, tx);
  if (log === undefined) {
    if (accountId === undefined) return sendForeign(engine, tx);
    throw new RpcError(
      "InvalidParams",
      "no account here has built this transaction: leave account_id out to send it",
    );
  }
  const account = engine.account(accountId ?? log.accountId);
  if (account.id !== log.accountId) {
    throw new RpcError("InvalidParams", "account_id is not the account that the transaction was built for");
  }
  if (idempotencyKey !== undefined && idempotencyKey !== log.idempotencyKey) {
    throw new RpcError("InvalidParams", "idempotency_key is not the one that the transaction was built with");
  }
  if (log.status === "built") await account.acceptSigned(log.id, tx);
  const submitted = await account.submit(log.id, known({ comment }));
  return accountId === undefined ? undefined : submitted;
}

/** By the transaction itself, whatever a proposal says of it: a log has the id of one of its outputs. */
function findLog(engine: WalletEngine, { prefix }: Tx): TransactionLog | undefined {
  for (const { publicKey } of prefix.outputs) {
    try {
      return engine.transactionLog(bytesToHex(publicKey));
    } catch (error) {
      if (!(error instanceof WalletServiceError && error.code === "TransactionLogNotFound")) throw error;
    }
  }
  return undefined;
}

/** Sends what was built elsewhere, and keeps nothing of it. */
async function sendForeign(engine: WalletEngine, tx: Tx): Promise<undefined> {
  const outcome = await engine.network.propose(tx);
  if (outcome.accepted) return undefined;
  throw new SdkError("Rejected", `the network refuses the transaction: ${outcome.message}`, {
    data: { result: outcome.result },
  });
}
