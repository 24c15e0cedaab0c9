import { AccountKey } from "@mobilecoin-ts/account";
import { type Clock, systemClock } from "@mobilecoin-ts/runtime";
import { localSigner } from "@mobilecoin-ts/sdk/internal";
import { MemoryLedger } from "@mobilecoin-ts/sdk/testing";
import { type EngineOptions, openEngineOn } from "../engine/open-engine.ts";
import type { WalletEngine } from "../model/engine.ts";
import type { Connection } from "../storage/database/program.ts";
import { bareSigner } from "./bare-signer.ts";
import { memoryDatabase } from "./test-database.ts";
import type { VerifiedView } from "./verified-view.ts";

/** The minimum MOB fee of the in-memory ledger. */
export const FEE = 400_000_000n;
export const MOB = 10n ** 12n;

/** A clock whose delays all take 5 ms, such as the one before a background scan. */
export const hurriedClock: Clock = {
  now: systemClock.now,
  sleep: (_, signal) => systemClock.sleep(5, signal),
};

/** Returns a signer that uses no thread, so that a test's polls cannot overtake it. */
export function createInlineSigner(account: AccountKey) {
  return localSigner(account, (length) => crypto.getRandomValues(new Uint8Array(length)));
}

/** Returns a signer that computes no proofs, but that a wallet treats as local, like the service's default signer. */
export function createLocalBareSigner(account: AccountKey) {
  return Object.assign(createInlineSigner(account), bareSigner(account));
}

type TestOptions<Network> = Partial<Omit<EngineOptions, "network">> & {
  readonly network: Network;
  /** Defaults to a new database. */
  readonly database?: Connection;
};

/** Opens a test engine on the SDK's in-memory ledger. */
export function testEngine(options: TestOptions<MemoryLedger>): Promise<WalletEngine> {
  return openWithDefaults(options);
}

/** Opens a test engine that treats an in-memory ledger's blocks as verified, and starts its scans without delay. */
export function verifyingEngine(options: TestOptions<VerifiedView>): Promise<WalletEngine> {
  return openWithDefaults({ clock: hurriedClock, ...options });
}

function openWithDefaults({
  database = memoryDatabase(),
  ...options
}: TestOptions<EngineOptions["network"]>): Promise<WalletEngine> {
  return openEngineOn(database, {
    passphrase: "correct horse",
    pollInterval: 5,
    scryptCostLog2: 4,
    signerFor: createInlineSigner,
    ...options,
  });
}

/** Returns a ledger with unrelated outputs to use as mixins. */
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

/** Resolves when all accounts have scanned all blocks. */
export async function inStep(engine: WalletEngine, ledger: MemoryLedger): Promise<void> {
  const { blockCount } = await ledger.networkState();
  const isReached = () => engine.accounts.every(({ nextBlockIndex }) => nextBlockIndex >= blockCount);
  while (!isReached()) await new Promise((resolve) => setTimeout(resolve, 2));
}
