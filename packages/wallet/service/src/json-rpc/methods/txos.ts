import { decryptMemo, validateConfirmationNumber, validateSenderMemo } from "@mobilecoin-ts/transaction";
import type { Txo, TxoFilter, WalletEngine } from "../../engine/engine.ts";
import { WalletServiceError } from "../../engine/error.ts";
import { RpcError } from "../error.ts";
import { method } from "../method.ts";
import { txOutModel } from "../models/protocol.ts";
import { txoModel } from "../models/txo.ts";
import { known } from "../values/known.ts";
import * as take from "../values/parameters.ts";
import { bool, listOf, mapOf, text } from "../values/results.ts";
import { findAssigned } from "./addresses.ts";
import { pageOver } from "./page-over.ts";
import { settled } from "./settled.ts";

export const TXO_STATUSES = [
  "created",
  "orphaned",
  "pending",
  "secreted",
  "spent",
  "unspent",
  "unverified",
] as const satisfies readonly Txo["status"][];

/** Whether the owner of an address made the sender memo of an output. */
function isSentBy(engine: WalletEngine, txo: Txo, sender: Parameters<typeof validateSenderMemo>[1]): boolean {
  const { accountId, subaddressIndex, sharedSecret, txOut } = txo;
  if (accountId === undefined) return false;
  if (subaddressIndex === undefined || sharedSecret === undefined) {
    throw new RpcError(
      "Unavailable",
      "the output was paid to an address that the account has not assigned yet",
    );
  }
  const { accountKey } = engine.account(accountId).secrets();
  if (accountKey === undefined) {
    throw new WalletServiceError("ViewOnly", "the memo can be checked only where the account's spend key is");
  }
  const payload = decryptMemo(txOut.eMemo, sharedSecret);
  const viewPrivateKey = accountKey.subaddressViewPrivateKey(subaddressIndex);
  return validateSenderMemo(payload, sender, viewPrivateKey, txOut.publicKey);
}

const txoQuery = {
  accountId: take.optional(take.code),
  address: take.optional(take.address),
  status: take.optional(take.oneOf(...TXO_STATUSES)),
  tokenId: take.optional(take.u64),
  minReceivedBlockIndex: take.optional(take.u64),
  maxReceivedBlockIndex: take.optional(take.u64),
  offset: take.optional(take.count),
  limit: take.optional(take.count),
};

/** Lists the outputs of an address, of an account or of all accounts, newest first. */
export function findTxos(
  engine: WalletEngine,
  query: Partial<take.ValuesOf<typeof txoQuery>>,
): readonly Txo[] {
  const { accountId, address, offset = 0, limit, ...filter } = query;
  const assigned = address && findAssigned(engine, address);
  const owner = assigned?.accountId ?? accountId;
  const accounts = owner === undefined ? engine.accounts : [settled(engine, owner)];
  const wanted = { ...filter, subaddressIndex: assigned?.subaddressIndex, newestFirst: true };
  return pageOver(accounts, { offset, limit }, (account, page) =>
    account.txos({ ...(known(wanted) satisfies TxoFilter), ...page }),
  );
}

export const txoMethods = [
  method("get_txo", {
    summary: "Tells an output of the accounts, by its id or public key.",
    params: { txoId: take.optional(take.code), txoPublicKey: take.optional(take.bytes32) },
    result: { txo: txoModel },
    run({ engine }, { txoId: id, txoPublicKey: publicKey }) {
      if (id !== undefined && publicKey === undefined) return { txo: engine.txo({ id }) };
      if (publicKey !== undefined && id === undefined) return { txo: engine.txo({ publicKey }) };
      throw new RpcError("InvalidParams", "exactly one of txo_id and txo_public_key has to be given");
    },
  }),
  method("get_txos", {
    summary: "Lists the outputs of an address, of an account, or of all, the last received first.",
    params: txoQuery,
    result: { txoIds: listOf(text), txoMap: mapOf(txoModel) },
    run({ engine }, query) {
      const found = findTxos(engine, query);
      return { txoIds: found.map(({ id }) => id), txoMap: found.map((txo) => [txo.id, txo] as const) };
    },
  }),
  method("get_mc_protocol_txo", {
    summary: "Tells an output of the accounts as it stands in the ledger.",
    params: { txoId: take.code },
    result: { txo: txOutModel },
    run: ({ engine }, { txoId }) => ({ txo: engine.txo({ id: txoId }).txOut }),
  }),
  method("validate_confirmation", {
    summary: "Tells whether whoever has a confirmation number made an output.",
    params: { accountId: take.code, txoId: take.code, confirmation: take.bytes32 },
    result: { validated: bool },
    run({ engine }, { accountId, txoId, confirmation }) {
      const { viewPrivateKey } = engine.account(accountId).secrets().viewAccountKey;
      const { publicKey } = engine.txo({ id: txoId }).txOut;
      return { validated: validateConfirmationNumber(confirmation, publicKey, viewPrivateKey) };
    },
  }),
  method("validate_sender_memo", {
    summary: "Tells whether the owner of an address sent an output, as its memo says.",
    params: { txoId: take.code, senderAddress: take.address },
    result: { validated: bool },
    run: ({ engine }, { txoId, senderAddress }) => ({
      validated: isSentBy(engine, engine.txo({ id: txoId }), senderAddress),
    }),
  }),
];
