import type { ServiceAccount, Txo } from "../../../model/engine.ts";
import {
  bool,
  constant,
  decimal,
  mapOf,
  model,
  nullable,
  object,
  text,
  wrappedHex,
} from "../../shared/values/results.ts";
import { accountFields, describeAccount } from "../models/account.ts";

export const accountV1Model = model(
  "AccountV1",
  { object: constant(text, "account"), accountId: text, ...accountFields },
  (account: ServiceAccount) => ({ accountId: account.id, ...describeAccount(account) }),
);

/**
 * Converts an output status to its v1 name. v1 has no `unverified` or `created` status, so it reports both as unspent,
 * but an output whose spend is being checked is pending.
 */
function txoStatusV1({ status, isChecking }: Txo): string {
  if (isChecking) return "txo_status_pending";
  return `txo_status_${status === "unverified" || status === "created" ? "unspent" : status}`;
}

/** Serializes an output. Some members are constant because full-service never sets them. */
export const txoV1Model = model(
  "TxoV1",
  {
    object: constant(text, "txo"),
    txoIdHex: text,
    valuePmob: decimal,
    recipientAddressId: constant(nullable(text), undefined),
    receivedBlockIndex: nullable(decimal),
    spentBlockIndex: nullable(decimal),
    isSpentRecovered: constant(bool, false),
    receivedAccountId: nullable(text),
    mintedAccountId: constant(nullable(text), undefined),
    accountStatusMap: mapOf(object({ txoType: text, txoStatus: text })),
    targetKey: wrappedHex,
    publicKey: wrappedHex,
    eFogHint: wrappedHex,
    subaddressIndex: nullable(decimal),
    assignedAddress: constant(nullable(text), undefined),
    keyImage: nullable(wrappedHex),
    confirmation: nullable(wrappedHex),
  },
  (txo: Txo) => ({
    ...txo.txOut,
    txoIdHex: txo.id,
    valuePmob: txo.amount.value,
    receivedBlockIndex: txo.receivedBlockIndex,
    spentBlockIndex: txo.spentBlockIndex,
    receivedAccountId: txo.accountId,
    accountStatusMap:
      txo.accountId === undefined
        ? []
        : [[txo.accountId, { txoType: "txo_type_received", txoStatus: txoStatusV1(txo) }] as const],
    subaddressIndex: txo.subaddressIndex,
    keyImage: txo.keyImage,
    confirmation: txo.confirmationNumber,
  }),
);
