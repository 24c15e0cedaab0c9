import { FIRST_RESERVED_SUBADDRESS } from "@mobilecoin-ts/account";
import { type Amount, decryptMemo, parseMemo, TransactionError } from "@mobilecoin-ts/transaction";
import type { ServiceAccount, TransactionLog, Txo, WalletEngine } from "../engine/engine.ts";
import { dayOf } from "./payout-tracker.ts";

/** Blocks `from` to `to - 1`. */
export interface BlockRange {
  readonly from: bigint;
  readonly to: bigint;
}

/**
 * Returns what an account spent in a range of blocks without having submitted it through this store, by token. Blocks from before the UTC day of
 * `now` add nothing. Returns undefined if there is no such spending on any day.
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
    .filter((log) => log.inputs.length > 0 && wasChargedAndLanded(engine, log));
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
 * Returns whether a log explains its inputs. It must have landed, or a later payment may have spent them. This store must also have
 * submitted it before then, or the key that did submit it has not been charged.
 */
function wasChargedAndLanded(engine: WalletEngine, log: TransactionLog): boolean {
  const { status, outputs, change, submittedBlockIndex, finalizedBlockIndex } = log;
  if (status === "failed" || submittedBlockIndex === undefined || log.isSubmittedElsewhere) return false;
  const blocks =
    status === "succeeded"
      ? [finalizedBlockIndex]
      : [...outputs, ...change].map(({ txoId }) => engine.txo({ id: txoId }).receivedBlockIndex);
  return blocks.some((landedIn) => landedIn !== undefined && submittedBlockIndex <= landedIn);
}

/**
 * Returns the value of the outputs that are certain to be change. Payers do not know the reserved subaddresses. On any other,
 * they can forge a change memo, so those count only if all such memos add up to the inputs.
 */
function changeAmong(outputs: readonly Txo[], spent: bigint): bigint {
  const isReserved = ({ subaddressIndex = 0n }: Txo) => subaddressIndex >= FIRST_RESERVED_SUBADDRESS;
  const change = outputs.filter((txo) => isReserved(txo) || outlayOf(txo) !== undefined);
  const stated = change.reduce((sum, txo) => sum + txo.amount.value + (outlayOf(txo) ?? 0n), 0n);
  return totalOf(stated === spent ? change : change.filter(isReserved));
}

/** Returns what a change or merge memo says that its transaction spent besides this output. */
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
