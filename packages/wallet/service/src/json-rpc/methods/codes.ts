import { DEFAULT_SUBADDRESS, decodePrintable, encodePrintable } from "@mobilecoin-ts/account";
import { RpcError } from "../error.ts";
import { method } from "../method.ts";
import { amountParameter } from "../models/amounts.ts";
import * as take from "../values/parameters.ts";
import { formatAddress, mapOf, text } from "../values/results.ts";

export const codeMethods = [
  method("create_payment_request", {
    summary: "Writes a code by which others pay an amount to an assigned address.",
    params: {
      accountId: take.code,
      subaddressIndex: take.withDefault(take.subaddressIndex, DEFAULT_SUBADDRESS),
      amount: amountParameter,
      memo: take.withDefault(take.text, ""),
    },
    result: { paymentRequestB58: text },
    run({ engine }, { accountId, subaddressIndex, amount, memo }) {
      const { address } = engine.account(accountId).assignedAddress(subaddressIndex);
      const request = { address, ...amount, memo, paymentId: 0n };
      return { paymentRequestB58: encodePrintable({ kind: "paymentRequest", request }) };
    },
  }),
  method("check_b58_type", {
    summary: "Tells what a printable code is, and what stands in it.",
    params: { b58Code: take.text },
    result: { b58Type: text, data: mapOf(text) },
    run(_context, { b58Code }) {
      const content = decodePrintable(b58Code);
      switch (content.kind) {
        case "publicAddress":
          return { b58Type: "PublicAddress", data: Object.entries({ public_address_b58: b58Code }) };
        case "transferPayload":
          return { b58Type: "TransferPayload", data: [] };
        case "paymentRequest": {
          const { address, value, tokenId, memo } = content.request;
          const data = {
            public_address_b58: formatAddress(address),
            value: value.toString(),
            token_id: tokenId.toString(),
            memo,
          };
          return { b58Type: "PaymentRequest", data: Object.entries(data) };
        }
        default:
          throw new RpcError(
            "Unavailable",
            "the code is neither an address nor a payment request nor a transfer code",
          );
      }
    },
  }),
];
