import { AccountKey } from "@mobilecoin-ts/account";
import { type Clock, systemClock } from "@mobilecoin-ts/runtime";
import {
  type FogAccess,
  type LedgerAccess,
  openWallet,
  type Store,
  type TransactionSigner,
} from "@mobilecoin-ts/sdk";
import { StoreAccess } from "@mobilecoin-ts/sdk/files";
import type { MergingLimits } from "./accounts/auto-merging.ts";
import type { WalletEngine } from "./engine.ts";
import { LedgerLookups } from "./ledger/ledger-lookups.ts";
import { sharedLedger } from "./ledger/shared-ledger.ts";
import type { SignatureSource } from "./ledger-reads.ts";
import { OpenedEngine } from "./opened-engine.ts";
import { changePassphrase, openKeyring } from "./store/keyring.ts";
import { StrictRecords } from "./store/strict-records.ts";

export interface EngineOptions {
  /** Where all is kept. One engine at a time may use it; the caller closes it, after the engine. */
  readonly store: Store;
  /** Opens the store; that of an empty one is chosen by it. */
  readonly passphrase: string;
  /** A ledger to be read, or a network with Fog; the caller closes it, after the engine. */
  readonly network: LedgerAccess | FogAccess;
  /** Supplies block signatures and timestamps, which a ledger that is synced from archives does not store. */
  readonly watcher?: SignatureSource;
  /** Milliseconds between looks whether there are new blocks: 200 unless given, 1,000 over Fog. */
  readonly pollInterval?: number;
  /** Blocks that a payment may take before it expires. */
  readonly tombstoneDistance?: bigint;
  /** Has accounts merge small outputs unasked, within these limits by token id; they do not unless given. */
  readonly merging?: MergingLimits;
  /** Binary logarithm of what a guess at the passphrase costs, for a new store; 17 unless given. */
  readonly scryptCostLog2?: number;
  /** Returns the signer of an account that has a spend key. By default, the service signs with that key. */
  readonly signerFor?: (account: AccountKey) => TransactionSigner;
  readonly clock?: Clock;
}

/**
 * Opens the engine of a wallet service as it was left: payments go on, and blocks are read from now on.
 *
 * @throws WalletServiceError `WrongPassphrase`, `StoreTooNew`, `StoreDamaged`; SdkError as the store's
 */
export async function openEngine(options: EngineOptions): Promise<WalletEngine> {
  const { store, passphrase, network, tombstoneDistance, signerFor, clock = systemClock } = options;
  const secret = await openKeyring(store, passphrase, options.scryptCostLog2);
  const readable = "openAccount" in network ? network : sharedLedger(network);
  return OpenedEngine.open({
    records: new StrictRecords(store, secret),
    network: readable,
    ledger: new LedgerLookups(
      readable,
      network instanceof StoreAccess ? network.store : undefined,
      options.watcher,
    ),
    clock,
    pollInterval: options.pollInterval ?? ("openAccount" in network ? 1_000 : 200),
    // The wallets of all accounts have records of their own in the same store.
    openWallet: (account) =>
      openWallet({
        ...account,
        ...{ network: readable, store, clock, gapLimit: 0n },
        softReservations: true,
        spendsUnverified: true,
        ...(signerFor !== undefined && account.account instanceof AccountKey
          ? { signer: signerFor(account.account) }
          : {}),
        ...(tombstoneDistance === undefined ? {} : { tombstoneDistance }),
      }),
    merging: options.merging ?? new Map(),
    changePassphrase: (current, next) => changePassphrase(store, current, next),
  });
}
