import type { PublicAddress } from "@mobilecoin-ts/account";
import { validateConfirmationNumber } from "@mobilecoin-ts/transaction";
import type { Txo, TxoFilter, WalletEngine } from "../../engine/engine.ts";
import { RpcError } from "../error.ts";
import { method } from "../method.ts";
import { txOutModel } from "../models/protocol.ts";
import { txoModel } from "../models/txo.ts";
import { known } from "../values/known.ts";
import * as take from "../values/parameters.ts";
import { bool, listOf, mapOf, text } from "../values/results.ts";
import { findAssigned } from "./addresses.ts";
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

/** Returns whether the owner of an address wrote the sender memo of an output. */
function isSentBy(engine: WalletEngine, txo: Txo, sender: PublicAddress): boolean {
  if (txo.accountId === undefined) return false;
  if (txo.subaddressIndex === undefined) {
    throw new RpcError(
      "Unavailable",
      "the output was paid to an address that the account has not assigned yet",
      {
        fullService: {
          serverError: `TxoOrphaned("${txo.id}")`,
          details: `Unknown subaddress index for txo_id ${txo.id}. Can't validate.`,
        },
      },
    );
  }
  return engine.account(txo.accountId).isSenderOf(txo, sender);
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

/**
 * Lists the outputs received by an address, an account or all accounts, newest first. As in full-service, outputs sent
 * to others are included in only two cases: if the status filter is `created` or `secreted`, or if all accounts are
 * listed without a status filter. In the second case, they appear at the end of the list.
 */
export function findTxos(
  engine: WalletEngine,
  query: Partial<take.ValuesOf<typeof txoQuery>>,
): readonly Txo[] {
  const { accountId, address, offset = 0, limit = Number.POSITIVE_INFINITY, ...filter } = query;
  const assigned = address && findAssigned(engine, address);
  const owner = assigned?.accountId ?? accountId;
  const accounts = owner === undefined ? engine.accounts : [settled(engine, owner)];
  const wanted: TxoFilter = known({
    ...filter,
    subaddressIndex: assigned?.subaddressIndex,
    newestFirst: true,
  });
  const end = offset + limit;
  if (filter.status === "created" || filter.status === "secreted") {
    const sent = accounts.flatMap((account) => account.txos({ ...wanted, limit: end })).slice(offset, end);
    // The payee may be another account in this service. If so, that account has more details about the output.
    return sent.map(({ txOut: { publicKey } }) => engine.txo({ publicKey }));
  }
  const received = { ...wanted, receivedOnly: true };
  if (owner !== undefined) return accounts.flatMap((account) => account.txos({ ...received, offset, limit }));
  const found = accounts.flatMap((account) => account.txos({ ...received, limit: end })).sort(newestFirst);
  if (filter.status !== undefined || found.length >= end) return found.slice(offset, end);
  const isExternal = ({ accountId, txOut: { publicKey } }: Txo) =>
    accountId === undefined && engine.txo({ publicKey }).accountId === undefined;
  return found
    .concat(accounts.flatMap((account) => account.txos(wanted).filter(isExternal)))
    .slice(offset, end);
}

function newestFirst({ receivedBlockIndex: a = 0n }: Txo, { receivedBlockIndex: b = 0n }: Txo): number {
  return Number(b - a);
}

export const txoMethods = [
  method("get_txo", {
    summary: "Returns an output, by its id or public key.",
    params: { txoId: take.optional(take.code), txoPublicKey: take.optional(take.bytes32) },
    result: { txo: txoModel },
    run({ engine }, { txoId: id, txoPublicKey: publicKey }) {
      if (id !== undefined && publicKey === undefined) return { txo: engine.txo({ id }) };
      if (publicKey !== undefined && id === undefined) return { txo: engine.txo({ publicKey }) };
      throw new RpcError("InvalidParams", "specify exactly one of txo_id and txo_public_key", {
        fullService: {
          serverError: 'InvalidQuery("")',
          details: "Query is missing required parameters or has inconsistent parameters",
        },
      });
    },
  }),
  method("get_txos", {
    summary: "Lists the outputs of an address, of an account or of all accounts, newest first.",
    params: txoQuery,
    result: { txoIds: listOf(text), txoMap: mapOf(txoModel) },
    run({ engine }, query) {
      const found = findTxos(engine, query);
      return { txoIds: found.map(({ id }) => id), txoMap: found.map((txo) => [txo.id, txo] as const) };
    },
  }),
  method("get_mc_protocol_txo", {
    summary: "Returns an output in the format of the ledger.",
    params: { txoId: take.code },
    result: { txo: txOutModel },
    run: ({ engine }, { txoId }) => ({ txo: engine.txo({ id: txoId }).txOut }),
  }),
  method("validate_confirmation", {
    summary: "Checks that a confirmation number belongs to an output.",
    params: { accountId: take.code, txoId: take.code, confirmation: take.bytes32 },
    result: { validated: bool },
    run({ engine }, { accountId, txoId, confirmation }) {
      const { viewPrivateKey } = engine.account(accountId).secrets().viewAccountKey;
      const { publicKey } = engine.txo({ id: txoId }).txOut;
      return { validated: validateConfirmationNumber(confirmation, publicKey, viewPrivateKey) };
    },
  }),
  method("validate_sender_memo", {
    summary: "Checks that an output's sender memo was written by the owner of an address.",
    params: { txoId: take.code, senderAddress: take.address },
    result: { validated: bool },
    run: ({ engine }, { txoId, senderAddress }) => ({
      validated: isSentBy(engine, engine.txo({ id: txoId }), senderAddress),
    }),
  }),
];
