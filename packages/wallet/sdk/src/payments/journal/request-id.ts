import { CHANGE_SUBADDRESS } from "@mobilecoin-ts/account";
import { equalBytes } from "@mobilecoin-ts/crypto";
import { decryptMemo } from "@mobilecoin-ts/transaction";
import { paymentRequestIdOf } from "../../account/memo-reader.ts";
import { readMemo } from "../../account/outputs/wallet-tx-out.ts";
import type { AccountKeys } from "../../signing/account-keys.ts";
import { openOutput } from "../model/outputs.ts";
import { type Attempt, prefixOf } from "./attempt.ts";

/** Returns the request id in the memo of a transaction's change. The journal does not store it anywhere else. */
export function readRequestId(account: AccountKeys, { outputs, built }: Attempt): bigint | undefined {
  const change = outputs.find(({ role }) => role === "change");
  const txOut = change && prefixOf(built).outputs.find((one) => equalBytes(one.publicKey, change.publicKey));
  const opened = txOut && openOutput(txOut, account.viewPrivateKey);
  if (txOut === undefined || opened === undefined) return undefined;
  const memo = readMemo(decryptMemo(txOut.eMemo, opened.sharedSecret), CHANGE_SUBADDRESS);
  return paymentRequestIdOf(memo).paymentRequestId;
}
