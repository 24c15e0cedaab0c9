import { FIRST_RESERVED_SUBADDRESS } from "@mobilecoin-ts/account";
import { type Amount, decryptMemo, parseMemo, TransactionError } from "@mobilecoin-ts/transaction";
import type { ServiceAccount, TransactionLog, Txo, WalletEngine } from "../engine/engine.ts";
import { dayOf } from "./payout-tracker.ts";

/** The range of blocks from `from` (inclusive) to `to` (exclusive). */
export interface BlockRange {
  readonly from: bigint;
  readonly to: bigint;
}

/**
 * Returns the amounts, by token, that an account spent in a range of blocks through transactions that were not
 * submitted from this store. Spending before the UTC day that contains `now` is excluded from the totals. Returns
 * undefined if the range contains no such spending on any day.
 */
export function unloggedSpending(
  engine: WalletEngine,
  account: ServiceAccount,
  { from, to }: BlockRange,
  now: number,
): readonly Amount[] | undefined {
  const inRange = account
    .txos({ status: "spent" })
    .filter(({ spentBlockIndex = to }) => from <= spentBlockIndex && spentBlockIndex < to);
  if (inRange.length === 0) return undefined;
  const landed = engine
    .transactionLogs({ accountId: account.id })
    .filter((log) => log.inputs.length > 0 && isCountedPayment(engine, log));
  const logged = new Set(
    landed.flatMap(({ outputs, change }) => [...outputs, ...change]).map(({ txoId }) => txoId),
  );
  const explained = new Set(landed.flatMap(({ inputs }) => inputs.map(({ txoId }) => txoId)));
  const spent = inRange.filter(({ id }) => !explained.has(id));
  if (spent.length === 0) return undefined;
  const totals = new Map<bigint, bigint>();
  for (const [blockIndex = to, inputs] of Map.groupBy(spent, ({ spentBlockIndex }) => spentBlockIndex)) {
    const received = account.txos({ minReceivedBlockIndex: blockIndex, maxReceivedBlockIndex: blockIndex });
    const time = received[0]?.receivedAt;
    if (time !== undefined && dayOf(Number(time) * 1000) < dayOf(now)) continue;
    for (const [tokenId, ofToken] of Map.groupBy(inputs, ({ amount }) => amount.tokenId)) {
      const outputs = received.filter(({ id, amount }) => amount.tokenId === tokenId && !logged.has(id));
      const value = totalOf(ofToken) - changeAmong(outputs, totalOf(ofToken));
      if (value > 0n) totals.set(tokenId, (totals.get(tokenId) ?? 0n) + value);
    }
  }
  return [...totals].map(([tokenId, value]) => ({ tokenId, value }));
}

/**
 * Returns whether a log accounts for the spending of its inputs, which requires two conditions. First, the transaction
 * must be in the ledger, because otherwise a later payment may have spent the inputs. Second, it must have been
 * submitted from this store before it entered the ledger, because otherwise it was never counted against the submitting
 * API key.
 */
function isCountedPayment(engine: WalletEngine, log: TransactionLog): boolean {
  const { status, outputs, change, submittedBlockIndex, finalizedBlockIndex } = log;
  if (status === "failed" || submittedBlockIndex === undefined || log.isSubmittedElsewhere) return false;
  const blocks =
    status === "succeeded"
      ? [finalizedBlockIndex]
      : [...outputs, ...change].map(({ txoId }) => engine.txo({ id: txoId }).receivedBlockIndex);
  return blocks.some((landedIn) => landedIn !== undefined && submittedBlockIndex <= landedIn);
}

/**
 * Returns the total value of the outputs that are certain to be change. Outputs on reserved subaddresses are always
 * included, because payers do not know those subaddresses. On any other subaddress, a payer can forge a change memo.
 * Outputs there are therefore included only if the totals in all such memos add up to the value of the inputs.
 */
function changeAmong(outputs: readonly Txo[], spent: bigint): bigint {
  const isReserved = ({ subaddressIndex = 0n }: Txo) => subaddressIndex >= FIRST_RESERVED_SUBADDRESS;
  const change = outputs.filter((txo) => isReserved(txo) || outlayOf(txo) !== undefined);
  const stated = change.reduce((sum, txo) => sum + txo.amount.value + (outlayOf(txo) ?? 0n), 0n);
  return totalOf(stated === spent ? change : change.filter(isReserved));
}

/**
 * Returns the amount that a transaction spent, excluding this output's own value, according to the output's change or
 * merge memo.
 */
function outlayOf({ txOut, sharedSecret }: Txo): bigint | undefined {
  try {
    const memo = sharedSecret && parseMemo(decryptMemo(txOut.eMemo, sharedSecret));
    if (memo === undefined || !("totalOutlay" in memo)) return undefined;
    return memo.kind === "defragmentation" ? memo.fee : memo.totalOutlay;
  } catch (error) {
    if (error instanceof TransactionError) return undefined;
    throw error;
  }
}

function totalOf(txos: readonly Txo[]): bigint {
  return txos.reduce((sum, { amount }) => sum + amount.value, 0n);
}
