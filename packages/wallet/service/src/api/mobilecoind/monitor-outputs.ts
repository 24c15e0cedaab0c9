import { sumValues } from "../../model/amounts.ts";
import type { Txo, TxoFilter, WalletEngine } from "../../model/engine.ts";
import { type UnspentTxOut, unspentTxOutOf } from "../shared/proposals/unspent-tx-out.ts";
import type { OpenDaemon } from "./daemon.ts";
import { isWatched, type Monitor } from "./monitor.ts";

export interface OutputFilter extends Pick<TxoFilter, "subaddressIndex" | "tokenId"> {
  /** Whether to omit the inputs of pending payments. */
  readonly isFree?: boolean;
}

/** Returns the monitor's outputs that are unspent in the ledger, including the inputs of pending payments. */
export async function unspentOutputs(
  open: OpenDaemon,
  monitor: Monitor,
  filter: OutputFilter = {},
): Promise<readonly UnspentTxOut[]> {
  return describeUnspent(open, monitor, await listUnspent(open.engine, monitor, filter));
}

/** Converts a monitor's outputs to mobilecoind's form, which includes the latest attempt to spend each one. */
export async function describeUnspent(
  { attempts }: OpenDaemon,
  { accountId }: Monitor,
  txos: readonly Txo[],
): Promise<readonly UnspentTxOut[]> {
  const found = await attempts.find(accountId, txos);
  return txos.map((txo, i) => unspentTxOutOf(txo, found[i]));
}

/** Returns the balance of a subaddress in smallest units. It may exceed the range of a u64. */
export async function balanceOf(
  engine: WalletEngine,
  monitor: Monitor,
  subaddressIndex: bigint,
  tokenId: bigint,
): Promise<bigint> {
  if (!isWatched(monitor, subaddressIndex)) return 0n;
  if (engine.account(monitor.accountId).firstBlockIndex < monitor.firstBlock) {
    return sumValues(await listUnspent(engine, monitor, { subaddressIndex, tokenId }));
  }
  const balance = (await engine.reads.balancesOf(monitor.accountId, subaddressIndex)).get(tokenId);
  return balance === undefined ? 0n : balance.unspent + balance.pending;
}

/** Returns the first block for which the monitor's outputs and spends may be incomplete. */
export async function findNextBlock(engine: WalletEngine, monitor: Monitor): Promise<bigint> {
  const { id, coverage, recovery, nextBlockIndex } = engine.account(monitor.accountId);
  const { firstBlock } = monitor;
  if (nextBlockIndex < firstBlock) return firstBlock;
  if (recovery === undefined) return nextBlockIndex;

  if (coverage.kind === "fromBlock" && coverage.firstBlock > firstBlock) return firstBlock;
  const unverified = engine.reads.txos(id, { status: "unverified", minReceivedBlockIndex: firstBlock });
  for await (const { subaddressIndex, receivedBlockIndex = firstBlock } of unverified)
    if (isWatched(monitor, subaddressIndex) && receivedBlockIndex < nextBlockIndex) return receivedBlockIndex;
  return nextBlockIndex;
}

async function listUnspent(
  { reads }: WalletEngine,
  monitor: Monitor,
  { isFree, ...filter }: OutputFilter,
): Promise<readonly Txo[]> {
  // An output whose status changes between the lists must not appear twice.
  const txos = new Map<string, Txo>();
  for (const status of isFree ? (["unspent"] as const) : (["unspent", "pending"] as const)) {
    const wanted = { ...filter, status, minReceivedBlockIndex: monitor.firstBlock };
    for await (const txo of reads.txos(monitor.accountId, wanted))
      if (isWatched(monitor, txo.subaddressIndex)) txos.set(txo.id, txo);
  }
  return [...txos.values()];
}
