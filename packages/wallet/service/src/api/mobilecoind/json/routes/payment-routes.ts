import { create } from "@bufbuild/protobuf";
import * as Api from "@mobilecoin-ts/wire/gen/mobilecoind_api_pb";
import { z } from "zod";
import { enumJson, messageJson, u64Text } from "../../../shared/proposals/message-shape.ts";
import {
  receiptsJson,
  receiverReceiptJson,
  txProposalJson,
  unspentTxOutJson,
} from "../../../shared/proposals/transaction-shapes.ts";
import { limitSize, MAX_CANDIDATE_INPUTS } from "../../../shared/request-limits.ts";
import { type PathValues, posted, type Route } from "../route.ts";
import { requestedJson } from "./code-routes.ts";
import { SUBADDRESS } from "./monitor-routes.ts";

const inputChoice = z.object({
  max_input_utxo_value: u64Text.nullish(),
  change_subaddress: u64Text.nullish(),
});

/** Returns the paying subaddress from the path, and the caller's choice of inputs and change. */
function senderOf(values: PathValues, choice: z.output<typeof inputChoice>) {
  return {
    senderMonitorId: values.bytes("monitor"),
    senderSubaddress: values.integer("subaddress"),
    maxInputUtxoValue: choice.max_input_utxo_value ?? 0n,
    overrideChangeSubaddress: typeof choice.change_subaddress === "bigint",
    changeSubaddress: choice.change_subaddress ?? 0n,
  };
}

const outlayOf = ({ receiver, value }: Api.ParseRequestCodeResponse) => ({ receiver, value });

const proposedJson = { txProposal: txProposalJson };

const txStatusJson = enumJson([
  "unknown",
  "verified",
  "failed",
  "invalid_confirmation",
  "public_keys_in_different_blocks",
  "transaction_failure_key_image_block_mismatch",
  "transaction_failure_key_image_already_spent",
]);

const statusJson = z.object({ status: txStatusJson });

/** Routes that send payments and report their status. */
export const paymentRoutes: readonly Route[] = [
  posted(
    `${SUBADDRESS}/build-and-submit`,
    inputChoice.extend({ request_data: requestedJson }),
    receiptsJson,
    (client, body, values, options) =>
      paid(
        client.sendPayment({ ...senderOf(values, body), outlayList: [outlayOf(body.request_data)] }, options),
      ),
    "unpaid",
  ),
  posted(
    `${SUBADDRESS}/pay-address-code`,
    inputChoice.extend({ receiver_b58_address_code: z.string(), value: u64Text }),
    receiptsJson,
    (client, { receiver_b58_address_code: receiverB58Code, value: amount, ...choice }, values, options) =>
      paid(client.payAddressCode({ ...senderOf(values, choice), receiverB58Code, amount }, options)),
    "unpaid",
  ),
  posted(
    `${SUBADDRESS}/generate-request-code-transaction`,
    z.object({
      input_list: limitSize(z.array(unspentTxOutJson), MAX_CANDIDATE_INPUTS),
      transfer: requestedJson,
    }),
    messageJson(Api.GenerateTxResponseSchema, proposedJson),
    (client, { input_list: inputList, transfer }, values) =>
      client.generateTx({
        senderMonitorId: values.bytes("monitor"),
        changeSubaddress: values.integer("subaddress"),
        inputList,
        outlayList: [outlayOf(transfer)],
      }),
  ),
  posted(
    "/submit-tx",
    messageJson(Api.SubmitTxRequestSchema, proposedJson),
    receiptsJson,
    (client, body) => client.submitTx(body),
    "unknown",
  ),
  posted("/tx/status-as-sender", receiptsJson, statusJson, (client, body) =>
    client.getTxStatusAsSender(body),
  ),
  posted(
    "/monitors/:monitor/tx-status-as-receiver",
    receiverReceiptJson,
    statusJson,
    (client, receipt, values) =>
      client.getTxStatusAsReceiver({ receipt, monitorId: values.bytes("monitor") }),
  ),
];

/** Waits for a payment and returns its receipts, without the rest of the response. */
async function paid(payment: Promise<Api.SendPaymentResponse>): Promise<Api.SubmitTxResponse> {
  const { senderTxReceipt, receiverTxReceiptList } = await payment;
  return create(Api.SubmitTxResponseSchema, { senderTxReceipt, receiverTxReceiptList });
}
