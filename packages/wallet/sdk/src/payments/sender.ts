import {
  AccountKey,
  CHANGE_SUBADDRESS,
  GIFT_CODE_SUBADDRESS,
  type PublicAddress,
} from "@mobilecoin-ts/account";
import { hasSenderMemo } from "../account/memo-reader.ts";
import type { UnverifiedTxOut } from "../account/outputs/wallet-tx-out.ts";
import { SdkError } from "../error.ts";
import type { AccountKeys } from "../signing/account-keys.ts";
import { isOwnAddress } from "./contacts.ts";

/**
 * Returns whether an output is income from another account that owns the address `sender`.
 *
 * @throws SdkError `InvalidPayment` if the wallet has only view keys, which cannot authenticate a sender.
 */
export function isPaidBy(account: AccountKeys, output: UnverifiedTxOut, sender: PublicAddress): boolean {
  if (!(account instanceof AccountKey)) {
    const message = "a view-only wallet cannot verify who sent a payment; open it with the recovery phrase";
    throw new SdkError("InvalidPayment", message);
  }
  if ([CHANGE_SUBADDRESS, GIFT_CODE_SUBADDRESS].includes(output.subaddressIndex)) return false;
  return hasSenderMemo(account, output, sender) && !isOwnAddress(account, sender);
}
