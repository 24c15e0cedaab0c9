import { equalBytes } from "@mobilecoin-ts/crypto";
import { txPrefixCodec, txPrefixHash } from "@mobilecoin-ts/transaction";
import { z } from "zod";
import * as about from "../../shared/values/descriptions.ts";
import type { Json } from "../../shared/values/json.ts";
import {
  address,
  described,
  formatAddress,
  hex,
  listOf,
  model,
  nullable,
  type Result,
  text,
} from "../../shared/values/results.ts";
import { RpcError } from "../error.ts";
import { method } from "../method.ts";
import { amountModel } from "../models/amounts.ts";
import { decoded, encoded } from "../models/encoded.ts";
import { transactionLogModel } from "../models/transaction-log.ts";
import {
  logIdOf,
  MAX_TX_BYTES,
  type SignedTransaction,
  unsignedInputModel,
  viewOfBuilt,
} from "../models/tx-proposal.ts";
import * as take from "../values/parameters.ts";
import { type AccountOrder, paymentParameters, readPaymentOrder } from "./orders.ts";
import { buildSigned } from "./transactions.ts";

const outputContextModel = model(
  "OutputContext",
  {
    txOutPublicKey: described(hex, about.outputPublicKey),
    confirmationNumber: described(hex, about.confirmationNumber),
    sharedSecret: described(hex, about.sharedSecret),
    recipientPublicAddressB58: described(address, about.outputRecipient),
    amount: described(amountModel, about.outputAmount),
  },
  viewOfBuilt,
);

/** The memos that the outputs will carry, in the reference implementation's format. */
const memoPlanModel: Result<AccountOrder> = {
  schema: z.xor([z.literal("Empty"), z.looseObject({})]).meta({ title: "MemoPlan" }),
  write({ account, order: { memo } }): Json {
    if (memo?.kind !== "history") return "Empty";
    const { senderSubaddress = 0n, paymentRequestId } = memo;
    const sender = {
      subaddress_index: senderSubaddress,
      sender_credentials_identify_as: formatAddress(account.addressAt(senderSubaddress)),
    };
    return paymentRequestId === undefined
      ? { RTH: sender }
      : { RTHWithPaymentRequestId: { ...sender, payment_request_id: paymentRequestId } };
  },
};

const blueprintModel = model(
  "TxBlueprintProposal",
  {
    txBlueprintProtoBytesHex: described(
      encoded(txPrefixCodec),
      "The transaction's `TxPrefix` protobuf message, in hex.",
    ),
    accountIdHex: described(text, about.payingAccountId),
    memo: described(
      memoPlanModel,
      "The memos that the outputs carry: `Empty`, or an object with the key `RTH` or `RTHWithPaymentRequestId`.",
    ),
    unsignedInputTxos: described(listOf(unsignedInputModel), about.inputs),
    payloadTxoContexts: described(listOf(outputContextModel), about.payeeOutputs),
    changeTxoContexts: described(listOf(outputContextModel), about.changeOutputs),
  },
  ({ account, order, built }: AccountOrder & { readonly built: SignedTransaction }) => ({
    txBlueprintProtoBytesHex: built.tx.prefix,
    accountIdHex: account.id,
    memo: { account, order },
    unsignedInputTxos: built.inputs,
    payloadTxoContexts: built.outputs,
    changeTxoContexts: built.change,
  }),
);

/**
 * The schema of a blueprint that a caller sends back. The service stores the transaction, so the blueprint is used only
 * to identify that transaction.
 */
const blueprintParameter = take.object(
  {
    txBlueprintProtoBytesHex: take.optional(decoded(txPrefixCodec, MAX_TX_BYTES)),
    payloadTxoContexts: take.listOf(take.object({ txOutPublicKey: take.bytes32 }), 16),
  },
  blueprintModel.schema,
);

export const blueprintMethods = [
  method("build_tx_blueprint", "build", {
    spends: "order",
    summary: "Builds a payment for review, which sign_and_submit_tx_blueprint submits.",
    differences: [
      "This method already signs the transaction, so a Ledger device prompts before `sign_and_submit_tx_blueprint`. The blueprint's bytes are the transaction's prefix.",
    ],
    params: paymentParameters,
    result: {
      accountId: described(text, about.payingAccountId),
      txBlueprintProposal: described(
        blueprintModel,
        "The payment to review, and then to pass to `sign_and_submit_tx_blueprint`.",
      ),
    },
    async run({ engine }, params) {
      const order = await readPaymentOrder(engine, params);
      const built = await buildSigned(order);
      return { accountId: order.account.id, txBlueprintProposal: { ...order, built } };
    },
  }),
  method("sign_and_submit_tx_blueprint", "submit", {
    spends: "existing",
    summary: "Submits a payment from build_tx_blueprint; repeating the call never pays twice.",
    differences: [
      "Only the service that built a blueprint can submit it. A blueprint is rejected if its payment has been rebuilt since.",
    ],
    params: {
      txBlueprintProposal: blueprintParameter.describe(
        "The result of `build_tx_blueprint`. It only identifies the transaction that the service has stored.",
      ),
      accountId: take
        .optional(take.code)
        .describe(
          "The `id` of the paying account. If it is present, the blueprint must belong to that account.",
        ),
    },
    result: { transactionLog: described(nullable(transactionLogModel), about.sentLog) },
    async run({ engine }, { txBlueprintProposal, accountId }) {
      const publicKeys = txBlueprintProposal.payloadTxoContexts.map(({ txOutPublicKey }) => txOutPublicKey);
      const log = await engine.reads.transactionLog(logIdOf(publicKeys));
      if (accountId !== undefined) await engine.reads.ownLog(accountId, log.id);
      const prefix = txBlueprintProposal.txBlueprintProtoBytesHex;
      const isOpen = log.status !== "succeeded" && log.status !== "failed";
      const tx = isOpen ? await engine.transaction(log.id) : undefined;
      if (prefix && tx && !equalBytes(txPrefixHash(prefix), txPrefixHash(tx.prefix))) {
        throw new RpcError(
          "InvalidParams",
          `nothing was submitted, because the payment was rebuilt after this blueprint; check transaction log ${log.id}, and build it again only with the same idempotency_key`,
        );
      }
      return { transactionLog: await engine.account(log.accountId).submit(log.id, tx && { tx }) };
    },
  }),
];
