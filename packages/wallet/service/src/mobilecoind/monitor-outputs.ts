import type { Txo, TxoFilter, WalletEngine } from "../engine/engine.ts";
import { isWatched, type Monitor } from "./monitor.ts";

/** Returns the monitor's outputs that are unspent in the ledger, including the inputs of pending payments. */
export function unspentOutputs(
  engine: WalletEngine,
  monitor: Monitor,
  filter: Pick<TxoFilter, "subaddressIndex" | "tokenId"> = {},
): readonly Txo[] {
  const account = engine.account(monitor.accountId);
  const minReceivedBlockIndex = monitor.firstBlock;
  return (["unspent", "pending"] as const)
    .flatMap((status) => account.txos({ ...filter, status, minReceivedBlockIndex }))
    .filter(({ subaddressIndex }) => isWatched(monitor, subaddressIndex));
}

/** Returns the balance of a subaddress in smallest units. It may exceed the range of a u64. */
export function balanceOf(
  engine: WalletEngine,
  monitor: Monitor,
  subaddressIndex: bigint,
  tokenId: bigint,
): bigint {
  if (!isWatched(monitor, subaddressIndex)) return 0n;
  const account = engine.account(monitor.accountId);
  if (account.firstBlockIndex < monitor.firstBlock) {
    const outputs = unspentOutputs(engine, monitor, { subaddressIndex, tokenId });
    return outputs.reduce((sum, { amount }) => sum + amount.value, 0n);
  }
  const balance = account.balancesOf(subaddressIndex).get(tokenId);
  return balance === undefined ? 0n : balance.unspent + balance.pending;
}
