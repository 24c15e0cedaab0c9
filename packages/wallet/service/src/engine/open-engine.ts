import { AccountKey } from "@mobilecoin-ts/account";
import { type Clock, systemClock } from "@mobilecoin-ts/runtime";
import type { Progress } from "@mobilecoin-ts/runtime/internal";
import { type FogAccess, type LedgerAccess, openWallet, type TransactionSigner } from "@mobilecoin-ts/sdk";
import { LedgerConnection, StoreAccess, threadSigner } from "@mobilecoin-ts/sdk/files";
import { NO_FOG, requireCompleteWrapper } from "@mobilecoin-ts/sdk/internal";
import type { LedgerTransport } from "@mobilecoin-ts/sdk/ledger-device";
import { type Logger, silentLogger } from "@mobilecoin-ts/service";
import { MAX_INPUTS } from "@mobilecoin-ts/transaction";
import type { WalletEngine } from "../model/engine.ts";
import type { SignatureSource, TimeSource } from "../model/ledger-reads.ts";
import type { Connection } from "../storage/database/program.ts";
import { RecordStore } from "../storage/database/record-store.ts";
import { changePassphrase, openKeyring } from "../storage/keyring.ts";
import { upgradeStore } from "../storage/migrations/upgrade-store.ts";
import { StrictRecords } from "../storage/strict-records.ts";
import { Tables } from "../storage/tables.ts";
import type { MergingLimits } from "./accounts/auto-merging.ts";
import type { InvoiceMoveLimits } from "./accounts/invoice-moves.ts";
import type { PoolSizes } from "./accounts/output-pool.ts";
import { DepositTimes } from "./deposits/deposit-times.ts";
import { PolledHeights } from "./deposits/polled-heights.ts";
import { ChainGuard } from "./ledger/chain-guard.ts";
import { LedgerLookups } from "./ledger/ledger-lookups.ts";
import { sharedLedger } from "./ledger/shared-ledger.ts";
import { OpenedEngine } from "./opened-engine.ts";
import { HardwareWallet } from "./wallet/hardware-wallet.ts";

export interface EngineOptions {
  /** The passphrase that decrypts the store. If the store is empty, this value becomes its passphrase. */
  readonly passphrase: string;
  /** A ledger to scan, or a network with Fog. The caller closes it after closing the engine. */
  readonly network: LedgerAccess | FogAccess;
  /**
   * A source of block signatures and timestamps. A ledger that is synced from archives does not store this data itself.
   */
  readonly watcher?: SignatureSource;
  /** @internal The times that the ledger sync records. They date deposits and statements if there is no `watcher`. */
  readonly blockTimes?: TimeSource | undefined;
  /** Returns the reason why the ledger cannot be synced, if there is one. The engine is then neither synced nor ready. */
  readonly syncStall?: (() => object | undefined) | undefined;
  /** @internal Returns the progress of a download whose blocks are not visible yet. */
  readonly downloadProgress?: (() => Progress | undefined) | undefined;
  /** The interval between checks for new blocks, in milliseconds. Defaults to 200, or 1,000 over Fog. */
  readonly pollInterval?: number;
  /** The number of blocks after which a transaction expires. */
  readonly tombstoneDistance?: bigint;
  /**
   * The limits for automatically merging small outputs, keyed by token id. Setting this option enables merging, which
   * is disabled by default.
   */
  readonly merging?: MergingLimits;
  /**
   * The number of spendable outputs to maintain in each account, keyed by token id, so that concurrent payments can share a
   * block. By default, outputs are never split.
   */
  readonly pool?: PoolSizes;
  /**
   * The limits for moving the funds of invoices to the change subaddress, where the recovery phrase finds them. Moves are
   * on by default, except over Fog. Pass false if another service may be using the same accounts.
   */
  readonly invoiceMoves?: InvoiceMoveLimits | false | undefined;
  /** The base-2 logarithm of the scrypt cost for a new store. Defaults to 17. */
  readonly scryptCostLog2?: number;
  /**
   * Returns the signer to use for an account that has a spend key. By default, the service signs with the spend key
   * on a worker thread.
   */
  readonly signerFor?: (account: AccountKey) => TransactionSigner;
  /** Opens a connection to the Ledger device that hardware wallet accounts use. Defaults to USB. */
  readonly connectLedgerDevice?: () => Promise<LedgerTransport>;
  /**
   * Signals that the engine is about to close. Current and later operations on the Ledger device then fail with
   * `Closed`, so that calls in progress can finish without waiting for the device's user.
   */
  readonly shutdown?: AbortSignal;
  readonly clock?: Clock;
  /** Receives the progress of migrations and of rebuilding tables. */
  readonly logger?: Logger;
}

/**
 * Opens the engine on a database that has the current schema, resumes pending payments, and starts scanning blocks. Only
 * one engine may use the database at a time. The caller closes the connection after closing the engine.
 *
 * @throws WalletServiceError `WrongPassphrase`, `StoreTooNew`, `StoreDamaged`, and the connection's `SdkError`s.
 */
export async function openEngineOn(connection: Connection, options: EngineOptions): Promise<WalletEngine> {
  const {
    passphrase,
    network,
    tombstoneDistance,
    signerFor = threadSigner,
    clock = systemClock,
    logger = silentLogger,
  } = options;
  requireCompleteWrapper(network);
  const store = new RecordStore(connection);
  const secret = await openKeyring(store, passphrase, options.scryptCostLog2);
  const records = new StrictRecords(store, secret);
  const tables = new Tables(secret);
  await upgradeStore({ records, connection, tables, logger });
  const polledHeights = new PolledHeights(records, { connection, tables });
  await polledHeights.load();
  const pool: PoolSizes = options.pool ?? new Map();
  const targetOutputCount = Math.max(MAX_INPUTS, ...Array.from(pool.values(), ({ outputs }) => outputs));
  const chainGuard = network instanceof LedgerConnection ? new ChainGuard(network, records) : undefined;
  const readable = "openAccount" in network ? network : sharedLedger(network, chainGuard);
  const trustsFog = "openAccount" in network;
  if (trustsFog) {
    logger.warn(
      "this service trusts Fog, whose operator can invent deposits and hide payments; run wallet-service without --no-verify-blocks, or use a local ledger",
    );
  }
  // An output that Fog invented would make its whole move invalid.
  const { invoiceMoves = !trustsFog && {} } = options;
  return OpenedEngine.open({
    store,
    connection,
    tables,
    records,
    logger,
    chainGuard,
    network: readable,
    ledger: new LedgerLookups(
      readable,
      network instanceof StoreAccess ? network.store : undefined,
      options.watcher,
      options.blockTimes,
    ),
    depositTimes: new DepositTimes(options.watcher ?? options.blockTimes, clock, logger),
    polledHeights,
    hardwareWallet: new HardwareWallet(options.connectLedgerDevice, options.shutdown),
    shutdown: options.shutdown,
    clock,
    pollInterval: options.pollInterval ?? (trustsFog ? 1_000 : 200),
    // Each account's wallet keeps its own records in the same store.
    openWallet: (account) =>
      openWallet({
        ...account,
        network: readable,
        verifyBlocks: !trustsFog,
        clock,
        gapLimit: 0n,
        history: "paged",
        targetOutputCount,
        softReservations: true,
        spendsUnverified: true,
        acceptsUnusualFees: true,
        scansInBackground: true,
        ...(account.account instanceof AccountKey && {
          signer: signerFor(account.account),
          // An account's record fixes its Fog. Only a removal and an import with other `fog_info` can change it.
          moveToFog: account.account.fog ?? NO_FOG,
        }),
        ...(tombstoneDistance === undefined ? {} : { tombstoneDistance }),
      }),
    downloadProgress: options.downloadProgress,
    isStalled(scanned) {
      const stall = options.syncStall?.();
      if (stall === undefined) return false;
      return !("blockIndex" in stall && typeof stall.blockIndex === "bigint" && stall.blockIndex < scanned);
    },
    tombstoneDistance,
    pool,
    invoiceMoves: invoiceMoves || undefined,
    merging: options.merging ?? new Map(),
    changePassphrase: (current, next) => changePassphrase(store, current, next),
  });
}
