import type { Txo, TxoFilter } from "../engine.ts";
import type { TransactionLogs } from "../logs/transaction-logs.ts";
import type { AccountTxos } from "./account-txos.ts";
import type { AddressOwner } from "./assigned-addresses.ts";
import { createdTxo, receivedTxo } from "./txo-views.ts";

/** Returns one page of an account's outputs. */
export function listTxos(
  owner: AddressOwner,
  txos: AccountTxos,
  logs: TransactionLogs,
  { offset = 0, limit = Number.POSITIVE_INFINITY, ...filter }: TxoFilter,
): readonly Txo[] {
  const found: Txo[] = [];
  let left = offset;
  for (const view of txoViews(owner, txos, logs, filter)) {
    if (found.length >= limit) break;
    if (left > 0) left--;
    else found.push(view());
  }
  return found;
}

function* txoViews(
  owner: AddressOwner,
  txos: AccountTxos,
  logs: TransactionLogs,
  filter: TxoFilter,
): Generator<() => Txo> {
  for (const txo of txos.list(filter)) yield () => receivedTxo(owner, txo, logs.made(txo.name));
  const { status, tokenId, subaddressIndex, minReceivedBlockIndex, maxReceivedBlockIndex } = filter;
  const position = [subaddressIndex, minReceivedBlockIndex, maxReceivedBlockIndex, filter.spentBlockIndex];
  if (filter.receivedOnly || position.some((value) => value !== undefined)) return;
  for (const log of logs.list({ accountId: owner.id })) {
    for (const output of status === "secreted" ? log.outputs : [...log.outputs, ...log.change]) {
      if (txos.find(output.txOut.publicKey) !== undefined) continue;
      if (tokenId !== undefined && output.tokenId !== tokenId) continue;
      const txo = createdTxo({ log, output });
      if (status === undefined || txo.status === status) yield () => txo;
    }
  }
}
