import { AccountKey } from "@mobilecoin-ts/account";
import { memoryStore } from "@mobilecoin-ts/sdk";
import { MemoryLedger } from "@mobilecoin-ts/sdk/testing";
import type { WalletEngine } from "../engine/engine.ts";
import { type EngineOptions, openEngine } from "../engine/open-engine.ts";

/** The least fee of payments of MOB in the ledger in memory. */
export const FEE = 400_000_000n;
export const MOB = 10n ** 12n;

/** An engine over the SDK's ledger in memory; for tests. */
export function testEngine(
  options: Partial<Omit<EngineOptions, "network">> & { readonly network: MemoryLedger },
): Promise<WalletEngine> {
  return openEngine({
    ...{ store: memoryStore(), passphrase: "correct horse", pollInterval: 5, scryptCostLog2: 4 },
    ...options,
  });
}

/** A ledger with outputs of strangers to hide among. */
export function ledgerOfStrangers(outputs = 60): MemoryLedger {
  const ledger = new MemoryLedger();
  ledger.fund(AccountKey.random().defaultSubaddress, Array<bigint>(outputs).fill(1n));
  return ledger;
}

/** Resolves when balances and the deposit feed include all blocks. */
export async function synced(engine: WalletEngine, ledger: MemoryLedger): Promise<void> {
  await inStep(engine, ledger);
  while (!engine.syncStatus.isSynced) await new Promise((resolve) => setTimeout(resolve, 2));
}

/** Resolves when all accounts know all blocks. */
export async function inStep(engine: WalletEngine, ledger: MemoryLedger): Promise<void> {
  const { blockCount } = await ledger.networkState();
  const isReached = () => engine.accounts.every(({ nextBlockIndex }) => nextBlockIndex >= blockCount);
  while (!isReached()) await new Promise((resolve) => setTimeout(resolve, 2));
}
