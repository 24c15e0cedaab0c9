import { MOB_TOKEN_ID } from "@mobilecoin-ts/transaction";
import type { WalletEngine } from "../../engine/engine.ts";
import { method } from "../method.ts";
import { type AccountOrder, orderOf, payeesOf } from "../methods/orders.ts";
import { buildAndSubmit, buildSigned } from "../methods/transactions.ts";
import { logIdOf } from "../models/tx-proposal.ts";
import { known } from "../values/known.ts";
import type { ValuesOf } from "../values/parameters.ts";
import * as take from "../values/parameters.ts";
import { nullable, text } from "../values/results.ts";
import { transactionLogV1Model } from "./models-v1.ts";
import { paidPublicKeys, txProposalV1Model, txProposalV1Parameter } from "./tx-proposal-v1.ts";

const paymentParameters = {
  accountId: take.code,
  addressesAndValues: take.withDefault(take.listOf(take.pairOf(take.address, take.u64), 15), []),
  recipientPublicAddress: take.optional(take.address),
  valuePmob: take.optional(take.u64),
  inputTxoIds: take.optional(take.listOf(take.code, 16)),
  fee: take.optional(take.u64),
  tombstoneBlock: take.optional(take.u64),
  maxSpendableValue: take.optional(take.u64),
};

const inMob = (value: bigint) => ({ value, tokenId: MOB_TOKEN_ID });

function paymentOf(
  engine: WalletEngine,
  {
    addressesAndValues,
    recipientPublicAddress,
    valuePmob,
    fee,
    ...params
  }: ValuesOf<typeof paymentParameters>,
): Promise<AccountOrder> {
  const payees = payeesOf({
    addressesAndAmounts: addressesAndValues.map(([to, value]) => [to, inMob(value)]),
    recipientPublicAddress,
    amount: valuePmob === undefined ? undefined : inMob(valuePmob),
  });
  return orderOf(engine, { ...params, feeValue: fee }, payees, { kind: "history" });
}

export const paymentMethodsV1 = [
  method("build_transaction", {
    summary: "Builds and signs a payment, which submit_transaction sends.",
    params: paymentParameters,
    result: { txProposal: txProposalV1Model, transactionLogId: text },
    async run({ engine }, params) {
      const txProposal = await buildSigned(await paymentOf(engine, params));
      return { txProposal, transactionLogId: txProposal.log.id };
    },
  }),
  method("build_and_submit_transaction", {
    summary: "Pays.",
    params: { ...paymentParameters, comment: take.optional(take.text) },
    result: { transactionLog: transactionLogV1Model, txProposal: nullable(txProposalV1Model) },
    async run({ engine }, { comment, ...params }) {
      const order = await paymentOf(engine, params);
      return buildAndSubmit(order, comment);
    },
  }),
  method("submit_transaction", {
    summary: "Sends a transaction that was built here; as often as one likes, it is made once.",
    params: {
      txProposal: txProposalV1Parameter,
      comment: take.optional(take.text),
      accountId: take.optional(take.code),
    },
    result: { transactionLog: nullable(transactionLogV1Model) },
    async run({ engine }, { txProposal, comment, accountId }) {
      const log = engine.transactionLog(logIdOf(paidPublicKeys(txProposal)));
      const submitted = await engine.account(log.accountId).submit(log.id, known({ comment }));
      return { transactionLog: accountId === undefined ? undefined : submitted };
    },
  }),
];
