import { DEFAULT_SUBADDRESS } from "@mobilecoin-ts/account";
import { MOB_TOKEN_ID } from "@mobilecoin-ts/transaction";
import type { AssignedAddress } from "../../../model/engine.ts";
import * as about from "../../shared/values/descriptions.ts";
import { address, constant, decimal, described, mapOf, model, text } from "../../shared/values/results.ts";
import { listMethod } from "../list-method.ts";
import { method } from "../method.ts";
import { addressList, defineAssignmentMethods } from "../methods/addresses.ts";
import { describeCode, paymentRequestCode } from "../methods/codes.ts";
import * as take from "../values/parameters.ts";
import { inMob } from "./mob.ts";
import { pageParameters } from "./paging.ts";

const addressModel = model(
  "AddressV1",
  {
    object: constant(text, "address"),
    publicAddress: described(address, about.payerAddress),
    accountId: described(text, about.addressAccountId),
    metadata: described(text, about.metadata),
    subaddressIndex: described(decimal, about.subaddressIndex),
  },
  ({ address, comment: metadata, ...rest }: AssignedAddress) => ({
    ...rest,
    publicAddress: address,
    metadata,
  }),
);

export const addressMethodsV1 = [
  ...defineAssignmentMethods(addressModel),
  listMethod("get_addresses_for_account", "read", {
    summary: "Lists an account's assigned addresses, 100 at a time by default.",
    params: { accountId: take.code.describe(about.accountId), ...pageParameters },
    result: { ...addressList, item: addressModel },
    run: ({ engine }, { accountId, ...page }) => engine.reads.addresses(accountId, page),
  }),
  method("create_payment_request", "build", {
    summary: "Creates a code that requests an amount of MOB for an assigned address.",
    params: {
      accountId: take.code.describe(about.receivingAccountId),
      subaddressIndex: take
        .withDefault(take.subaddressIndex, DEFAULT_SUBADDRESS)
        .describe(about.requestSubaddress),
      amountPmob: take.u64.describe("The amount to request, in picoMOB."),
      memo: take.withDefault(take.text, "").describe(about.requestMemo),
    },
    result: { paymentRequestB58: described(text, about.paymentRequest) },
    run: async ({ engine }, { amountPmob, ...request }) => ({
      paymentRequestB58: await paymentRequestCode(engine, { ...request, amount: inMob(amountPmob) }),
    }),
  }),
  method("check_b58_type", "read", {
    summary: "Returns the type and contents of a base58 code.",
    differences: ["The result has `token_id` if a payment request is not for MOB."],
    params: { b58Code: take.text.describe(about.b58Code) },
    result: {
      b58Type: described(text, about.b58Type),
      data: described(
        mapOf(text),
        "The `public_address_b58`, and for a payment request also the `value`, the `memo`, and any `token_id` other than MOB's. It is empty for a transfer code.",
      ),
    },
    run(_context, { b58Code }) {
      const { b58Type, data } = describeCode(b58Code);
      // v1 has no token ids, so omit the id for MOB. Keep any other token id, so that a request for another token does
      // not look like a request for MOB.
      const isImplied = (name: string, value: string) => name === "token_id" && value === `${MOB_TOKEN_ID}`;
      return { b58Type, data: [...data].filter(([name, value]) => !isImplied(name, value)) };
    },
  }),
];
