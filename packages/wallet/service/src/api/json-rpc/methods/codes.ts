import { DEFAULT_SUBADDRESS, decodePrintable, encodePrintable } from "@mobilecoin-ts/account";
import type { WalletEngine } from "../../../model/engine.ts";
import * as about from "../../shared/values/descriptions.ts";
import { described, formatAddress, mapOf, text } from "../../shared/values/results.ts";
import { RpcError } from "../error.ts";
import { method } from "../method.ts";
import { amountParameter } from "../models/amounts.ts";
import * as take from "../values/parameters.ts";
import { readPayable } from "./addresses.ts";

const requestParameters = {
  accountId: take.code.describe(about.receivingAccountId),
  subaddressIndex: take
    .withDefault(take.subaddressIndex, DEFAULT_SUBADDRESS)
    .describe(about.requestSubaddress),
  amount: amountParameter.describe("The amount to request, in smallest units."),
  memo: take.withDefault(take.text, "").describe(about.requestMemo),
};

/** Returns the printable code of a payment request. @throws WalletServiceError `AccountNotFound`, `AddressNotFound` */
export async function paymentRequestCode(
  engine: WalletEngine,
  { accountId, subaddressIndex, amount, memo }: take.ValuesOf<typeof requestParameters>,
): Promise<string> {
  const { address } = await readPayable(engine, accountId, subaddressIndex);
  const request = { address, ...amount, memo, paymentId: 0n };
  return encodePrintable({ kind: "paymentRequest", request });
}

/** Returns the type and contents of a printable code. */
export function describeCode(b58Code: string) {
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
      throw new RpcError("Unavailable", "the code is not an address, a payment request or a transfer code");
  }
}

export const codeMethods = [
  method("create_payment_request", "build", {
    summary: "Creates a payment request code for an amount and an assigned address.",
    params: requestParameters,
    result: { paymentRequestB58: described(text, about.paymentRequest) },
    run: async ({ engine }, params) => ({ paymentRequestB58: await paymentRequestCode(engine, params) }),
  }),
  method("check_b58_type", "read", {
    summary: "Returns the type and contents of a printable code.",
    params: { b58Code: take.text.describe(about.b58Code) },
    result: {
      b58Type: described(text, about.b58Type),
      data: described(
        mapOf(text),
        "The `public_address_b58`, and for a payment request also the `value`, `token_id` and `memo`. It is empty for a transfer code.",
      ),
    },
    run: (_context, { b58Code }) => describeCode(b58Code),
  }),
];
