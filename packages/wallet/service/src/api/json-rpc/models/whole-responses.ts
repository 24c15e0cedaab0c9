/** The responses that programs pass back to a method, instead of selecting the fields that it needs. */
import { depositJson, withdrawalJson } from "../../shared/feed-items.ts";
import { WHOLE_INVOICE, type WholeObject } from "../../shared/whole-objects.ts";
import { accountModel, addressModel } from "./account.ts";
import { transactionLogModel } from "./transaction-log.ts";

export const WHOLE_LOG: WholeObject = { markers: [["output_txos"]], schemas: [transactionLogModel.schema] };

export const WHOLE_EVENT: WholeObject = { markers: [["account_id", "payees"]], schemas: [withdrawalJson] };

export const WHOLE_ACCOUNT: WholeObject = {
  markers: [["id", "main_address", "next_block_index"]],
  schemas: [accountModel.schema],
};

/** The responses that have an `account_id`. */
export const WHOLE_RESPONSES: readonly WholeObject[] = [
  WHOLE_LOG,
  WHOLE_EVENT,
  // Without `metadata`, a caller could mean the other fields as the filters of a list.
  {
    markers: [["account_id", "public_address_b58", "subaddress_index", "metadata"]],
    schemas: [addressModel.schema],
  },
  { markers: [["account_id", "txo_id", "public_key", "amount"]], schemas: [depositJson.schema] },
  WHOLE_INVOICE,
];
