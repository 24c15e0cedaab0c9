import type { ServiceAccount, Txo } from "../../../model/engine.ts";
import * as about from "../../shared/values/descriptions.ts";
import {
  bool,
  constant,
  decimal,
  described,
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
  { object: constant(text, "account"), accountId: described(text, about.accountId), ...accountFields },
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
    txoIdHex: described(text, about.txoId),
    valuePmob: described(decimal, "The output's value, in smallest units."),
    recipientAddressId: constant(nullable(text), undefined),
    receivedBlockIndex: described(nullable(decimal), about.receivedBlockIndex),
    spentBlockIndex: described(nullable(decimal), about.spentBlockIndex),
    isSpentRecovered: constant(bool, false),
    receivedAccountId: described(nullable(text), about.txoAccountId),
    mintedAccountId: constant(nullable(text), undefined),
    accountStatusMap: described(
      mapOf(
        object({
          txoType: described(text, "Always `txo_type_received`."),
          txoStatus: described(
            text,
            "`txo_status_` followed by `unspent`, `pending`, `spent`, `secreted` or `orphaned`. An unverified output counts as unspent, or as pending while it is being checked.",
          ),
        }),
      ),
      "The output's status, keyed by the id of the receiving account. It is empty if there is none.",
    ),
    targetKey: described(wrappedHex, about.wrappedTargetKey),
    publicKey: described(wrappedHex, about.wrappedPublicKey),
    eFogHint: described(wrappedHex, about.wrappedFogHint),
    subaddressIndex: described(nullable(decimal), about.txoSubaddressIndex),
    assignedAddress: constant(nullable(text), undefined),
    keyImage: described(nullable(wrappedHex), about.wrappedKeyImage),
    confirmation: described(nullable(wrappedHex), about.ownConfirmation),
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
