import { AccountKey, type PublicAddress } from "@mobilecoin-ts/account";
import { type Clock, pause, TaskQueue } from "@mobilecoin-ts/runtime";
import {
  type LedgerHeights,
  type OpenWallet,
  type OpenWalletOptions,
  type ScannedBlock,
  SdkError,
  type Subaddresses,
} from "@mobilecoin-ts/sdk";
import type { ExternalSubaddresses } from "@mobilecoin-ts/sdk/internal";
import { INTERNALS } from "@mobilecoin-ts/sdk/internal/values";
import type { BlockCount } from "@mobilecoin-ts/transaction";
import type { EngineHeights, RecoveryProgress } from "../../model/engine.ts";
import type { AccountKeys } from "../../model/records/account-record.ts";
import type { LogRecord } from "../../model/records/log-record.ts";
import { isPlaced, type OwnTxo, stateOf } from "../../model/records/own-txo.ts";
import { collect, read, stream } from "../../storage/database/program.ts";
import { mapEntries } from "../../storage/database/table.ts";
import type { EngineRecords } from "../../storage/stored-value.ts";
import type { Totals } from "../../storage/tables.ts";
import { AccountDeposits } from "../indexing/account-deposits.ts";
import { AccountIndex, type Update } from "../indexing/account-index.ts";
import type { AddressOwner, AssignedAddresses } from "../indexing/assigned-addresses.ts";
import { LogIndex } from "../indexing/log-index.ts";
import { PaymentIndexer } from "../indexing/payment-indexer.ts";
import { inputKeysOf } from "../indexing/payment-view.ts";
import { type RebuildContext, rebuildLogs, rebuildOutputs, removeStaleRows } from "../indexing/rebuild.ts";
import { isAdopted, VERIFIED_SOURCE } from "../ledger/adoption.ts";
import { otherStore } from "../ledger/chain-guard.ts";
import { findEarliest, findOldestOutput } from "../ledger/starting-block.ts";
import { AccountTxos } from "./account-txos.ts";
import type { FailureFinality } from "./failure-finality.ts";
import type { HardwareWallet } from "./hardware-wallet.ts";
import type { RestoreHorizon } from "./restore-horizon.ts";
import { readSubmittedInputs, StoredKeyImages } from "./stored-key-images.ts";
import { UnassignedPayments } from "./unassigned-payments.ts";

/** The number of blocks after which an idle wallet syncs in full and saves its state. It bounds the rescan after a crash. */
const BLOCKS_PER_SAVE = 128n;

/** The delay before a failed recovery scan continues, in milliseconds. */
const RECOVERY_RETRY_MS = 2_000;

/** A spend check starts once no address has been added for this many milliseconds, so that a batch shares one pass. */
const SCAN_DELAY_MS = 2_000;

/** The number of times that new addresses can postpone a spend check. */
const MAX_SCAN_DELAYS = 5;

/** The first type byte of all authenticated sender memos. */
const SENDER_MEMO_CATEGORY = 0x01;

/** The dependencies that all accounts of an engine share. */
export interface AccountContext extends RebuildContext {
  readonly openWallet: (
    options: Pick<
      OpenWalletOptions,
      "account" | "firstBlock" | "knownBlockCount" | "rescan" | "signer" | "subaddresses" | "throttle"
    > &
      Pick<WalletOwner, "earlierSubaddresses" | "external">,
  ) => Promise<OpenWallet>;
  readonly records: EngineRecords;
  readonly finality: FailureFinality;
  readonly horizon: RestoreHorizon;
  readonly hardwareWallet: HardwareWallet;
  readonly clock: Clock;
  readonly heights: () => EngineHeights;
  /** Returns the network's block count, or undefined until a quorum has responded. */
  readonly confirmedBlockCount: () => BlockCount | undefined;
  /** Resolves once an account's scan may report more outputs. */
  readonly throttle: (accountId: string) => Promise<void>;
  /** Called whenever an account may have stopped being idle. */
  readonly onActivity: (accountId: string) => void;
  readonly onLog: (log: LogRecord) => void;
  readonly onFailure: (error: unknown) => void;
}

/** Describes the account that owns a wallet, including the block at which scanning starts. */
export interface WalletOwner {
  readonly id: string;
  readonly keys: AccountKeys;
  readonly mainAddress: PublicAddress;
  readonly isManagedByHardwareWallet: boolean;
  readonly deviceAccountIndex: number;
  readonly firstBlock: bigint;
  /** Whether the account may have received funds before `firstBlock`. */
  readonly hasUnscannedPast: boolean;
  /** The stored start of the verified scan. It can be after `firstBlock`. */
  readonly startingBlock: bigint | undefined;
  readonly subaddresses: readonly Subaddresses[];
  readonly earlierSubaddresses: OpenWalletOptions["earlierSubaddresses"];
  readonly external: ExternalSubaddresses;
  readonly isAssigned: (subaddressIndex: bigint) => boolean;
  /** Called as the last step of opening the wallet. */
  readonly onOpen: (opened: AccountWallet) => Promise<void>;
}

/** The reason why an account's background scan is not advancing. The scan retries automatically. */
export interface ScanFailure {
  /** The block that the scan needs next. */
  readonly blockIndex: bigint;
  readonly error: unknown;
}

/** An account as the tables and the deposit feed see it. */
export interface OpenedAccount extends AddressOwner {
  readonly assigned: AssignedAddresses;
  readonly opened: AccountWallet;
  readonly isInStep: boolean;
  readonly nextBlockIndex: bigint;
}

/** An account's SDK wallet. It passes every change that the wallet reports on to the unspent outputs and the tables. */
export class AccountWallet {
  owner: Pick<WalletOwner, "id" | "keys" | "mainAddress" | "firstBlock" | "external">;
  /** Whether a background scan has yet to add earlier blocks. They may contain any payment. */
  skipsBlocks: boolean;
  readonly wallet: OpenWallet;
  readonly txos: AccountTxos;
  readonly index: AccountIndex;
  readonly deposits: AccountDeposits;
  readonly unassigned: UnassignedPayments;
  readonly payments: PaymentIndexer;
  /** Whether the wallet opened without a synced state, or after the service had used another source of outputs. */
  readonly isFirstSync: boolean;
  /** The block count of the state that the wallet opened with. After a crash, the tables can have later outputs. */
  readonly savedBlockCount: BlockCount;
  readonly #context: AccountContext;
  /** The logs that were pending when the account was opened. The first complete sync clears them. */
  #inherited: LogRecord[] = [];
  readonly #syncs = new TaskQueue();
  readonly #recoveries = new TaskQueue();
  #recoveryProgress: RecoveryProgress | undefined;
  #hasScanStarted = false;
  #scanFailure: ScanFailure | undefined;
  readonly #closing = new AbortController();
  /** Differs between accounts, so that they do not all save their states at the same block. */
  readonly #savePhase: bigint;
  /** The updates that wait for a rebuild of the account's rows, which they would otherwise precede. */
  #deferred: Update[] | undefined = [];
  #needsSync = true;
  /** The wallet's block count when the last `sync` finished, or undefined until one has reached the network's. */
  #settledCount: BlockCount | undefined;
  /** The lowest confirmed block count since the wallet was opened. A later one could stay ahead of Fog forever. */
  #catchUpTarget: BlockCount | undefined;
  /** The number of `lookAt` calls so far, by which a sync detects calls that were made while it was running. */
  #lookups = 0;
  #finishedLookups: number | undefined;
  /** Whether Fog lacked a record when the wallet's changes were last stored. */
  #hadMissingRecords = false;
  #repairs = 0;
  #isReverted = false;
  #hasStaleRows = false;
  readonly #keyImages: StoredKeyImages;

  private constructor(
    owner: WalletOwner,
    context: AccountContext,
    wallet: OpenWallet,
    totals: Totals,
    expectedInputs: Set<string>,
  ) {
    this.owner = owner;
    this.wallet = wallet;
    this.skipsBlocks = this.scanStart > owner.firstBlock;
    this.txos = new AccountTxos(!(owner.keys instanceof AccountKey), (txo) => this.isChecking(txo));
    this.unassigned = new UnassignedPayments(wallet, owner.isAssigned);
    this.#context = context;
    this.#keyImages = new StoredKeyImages(owner, context, wallet, this.txos, expectedInputs);
    this.savedBlockCount = wallet.blockCount;
    this.isFirstSync = wallet.blockCount === 0n || totals.outputSource === "";
    const usesFogView = this.skipsBlocks || ["fogOnly", "recovered"].includes(wallet.coverage.kind);
    this.deposits = new AccountDeposits(owner, usesFogView, (publicKey) =>
      this.#spendChecks.findEnd(publicKey),
    );
    this.index = new AccountIndex(
      owner,
      context,
      {
        blockCount: () => wallet.blockCount,
        restoreCount: () => context.horizon.restoreCount,
        onOutputs: (txos, arrivals) => {
          this.deposits.note(txos, arrivals);
          context.onActivity(owner.id);
        },
        onLog: (log) => {
          this.#keyImages.noteLog(log);
          context.onLog(log);
        },
      },
      totals,
    );
    this.payments = new PaymentIndexer({
      wallet,
      ledger: context.ledger,
      blockCount() {
        const { network } = context.heights();
        if (wallet.blockCount > network) return wallet.blockCount;
        return network;
      },
      add: (update) => this.#add(update),
      flush: () => context.writer.flush(),
    });
    this.#savePhase = BigInt(Buffer.from(this.index.key, "base64url").readUInt8());
    wallet.watch({
      // Clients receive a transaction only through `payments.exportTransaction`.
      isPrivate: true,
      onRemoval: () => this.markRowsStale(),
      output: ({ output }) => {
        const txo: OwnTxo = output;
        this.#keyImages.noteOutput(txo);
        this.unassigned.note(txo);
        // Without key images, the only sign of a spend is its change, which never has a sender memo.
        const mayBeChange = stateOf(txo) === "unverified" && txo.memoPayload?.[0] !== SENDER_MEMO_CATEGORY;
        this.#add({ txo, isExternal: mayBeChange || (txo.spentIn !== undefined && !this.txos.isHeld(txo)) });
      },
      payment: (payment, built) => {
        const isPending = payment.status.state === "underWay" && built !== undefined;
        // The spend of a held input looks like the payment's own, until the payment fails or is rebuilt.
        const landed = payment.attempts.find(({ state }) => state === "paid");
        if (this.txos.hasLostInput(payment.id, landed?.keyImages ?? []))
          this.#add({ totals: { hasExternalSpend: true } });
        this.txos.hold(payment.id, isPending ? inputKeysOf(built) : []);
        this.payments.index(payment, built).catch(context.onFailure);
        context.onActivity(owner.id);
      },
    });
  }

  static async open(
    owner: WalletOwner,
    context: AccountContext,
    forcesRescan = false,
  ): Promise<AccountWallet> {
    const { keys, subaddresses, startingBlock = owner.firstBlock } = owner;
    const { isOverFog, verifiesBlocks = false } = context.ledger;
    const scannedSource = verifiesBlocks ? VERIFIED_SOURCE : "ledger";
    const outputSource = isOverFog ? "fog" : scannedSource;
    // A state that was built with another setting may depend on Fog's blocks, or lack a spend that Fog withheld.
    const rescan = forcesRescan || verifiesBlocks !== (await isAdopted(context, owner.id));
    const oldest = verifiesBlocks ? await findOldestOutput(context, owner.id) : undefined;
    const firstBlock = findEarliest(owner.firstBlock, oldest);
    const totals = await removeStaleRows(
      context,
      context.tables.hash("account", owner.id),
      rescan ? undefined : outputSource,
    );
    const mayLackKeyImages = !(keys instanceof AccountKey) && !totals.hasCaughtUp;
    const expectedInputs = mayLackKeyImages
      ? await readSubmittedInputs(context, owner.id)
      : new Set<string>();
    const usesDevice = owner.isManagedByHardwareWallet && !(keys instanceof AccountKey);
    const wallet = await context.openWallet({
      account: walletAccountOf(keys, owner.mainAddress),
      // An earlier block would discard the stored state.
      firstBlock: rescan ? firstBlock : startingBlock,
      subaddresses,
      earlierSubaddresses: owner.earlierSubaddresses,
      external: owner.external,
      rescan,
      throttle: () => context.throttle(owner.id),
      ...(usesDevice && {
        signer: context.hardwareWallet.signerFor(owner.id, {
          account: keys,
          accountIndex: owner.deviceAccountIndex,
        }),
      }),
    });
    // The wallet does not replay spent outputs, so it must be watched before its first sync can apply a block.
    const opened = new AccountWallet({ ...owner, firstBlock }, context, wallet, totals, expectedInputs);
    try {
      if (rescan) {
        // The tables will lack the outputs of the discarded state, so a restart must not load that state.
        await wallet.save();
      }
      await opened.#startIndexing(outputSource);
      await owner.onOpen(opened);
      opened.startScan();
      return opened;
    } catch (error) {
      // The first error is the one to report.
      await wallet.close().catch(() => {});
      throw error;
    }
  }

  get scanStart(): bigint {
    const { coverage } = this.wallet;
    return coverage.kind === "fromBlock" ? coverage.firstBlock : 0n;
  }

  /** The number of blocks that the account's balances and tables cover. */
  get blockCount(): BlockCount {
    return this.index.blockCount;
  }

  /** Whether there are new subaddresses to look up through Fog, unindexed changes or unsettled payments. */
  get needsSync(): boolean {
    if (!this.index.totals.hasCaughtUp && this.hasCaughtUp) return true;
    if (this.#keyImages.hasBacklog) return true;
    // Sending a payment also syncs the wallet, but settles only that payment.
    return this.#needsSync || this.payments.hasBacklog || this.#settledCount !== this.wallet.blockCount;
  }

  get isClosed(): boolean {
    return this.#closing.signal.aborted;
  }

  /** Whether only a new block can create work for the account. After that, `onActivity` reports any other work. */
  get isIdle(): boolean {
    const hasWork = this.needsSync || this.deposits.hasArrivals || this.index.totals.hasExternalSpend;
    return !hasWork && !this.isClosed && this.index.isCommitted && this.index.totals.hasCaughtUp;
  }

  /** Makes the next sync look up all unverified outputs among the migrated key images. */
  retryKeyImages(): void {
    for (const txo of this.txos.unverified) this.#keyImages.noteOutput(txo);
  }

  get settledCount(): BlockCount | undefined {
    return this.#settledCount;
  }

  /**
   * Whether the wallet has scanned the blocks that the network had when the account was added or rescanned. Until then,
   * the rest of the ledger may contain a payment with any idempotency key, even if the local ledger is fully scanned.
   */
  get hasCaughtUp(): boolean {
    return this.index.totals.hasCaughtUp || this.#reachesNetwork(this.wallet.blockCount);
  }

  /** Whether the wallet has scanned the blocks that the network had when the wallet was opened. */
  get hasReachedNetwork(): boolean {
    return (
      this.#reachesNetwork(this.wallet.blockCount) && this.#settledCount !== undefined && !this.skipsBlocks
    );
  }

  /** Whether the logs have been checked against those blocks, and against the ledger since the service started. */
  get hasSettled(): boolean {
    return this.#settledCount !== undefined && this.index.totals.hasCaughtUp;
  }

  /** The number of `lookAt` calls so far, and how many of them a sync has covered, once one has reached the network. */
  get lookups(): { readonly started: number; readonly finished: number | undefined } {
    return { started: this.#lookups, finished: this.#finishedLookups };
  }

  /** Whether Fog has lost or withheld a record whose output may not be in the tables. */
  get hasMissingRecords(): boolean {
    return this.#hadMissingRecords || this.wallet.coverage.hasMissingRecords === true;
  }

  /** The number of times that a recovery scan has found all missing records. */
  get repairs(): number {
    return this.#repairs;
  }

  /** Starts tracking these subaddresses. Earlier payments to them are found no later than the next sync. */
  lookAt(subaddresses: Subaddresses): void {
    this.wallet.trackSubaddresses(subaddresses);
    this.deposits.resume(subaddresses);
    this.#lookups++;
    this.#needsSync = true;
    this.#context.onActivity(this.owner.id);
  }

  /** Applies the next block to an idle wallet. Returns false if a `sync` has to follow, as it does if outputs changed. */
  applyBlock(block: ScannedBlock, heights: LedgerHeights): boolean {
    if (this.blockCount > block.index) return this.isIdle;
    const isSaveDue = (block.index + this.#savePhase) % BLOCKS_PER_SAVE === 0n;
    if (isSaveDue || !this.isIdle || this.#context.horizon.isProvisional) return false;
    if (!this.wallet[INTERNALS].applyBlock(block, heights) || !this.index.isCommitted) return false;
    this.#settledCount = this.wallet.blockCount;
    return true;
  }

  /**
   * Scans the new blocks. Throws the same `SdkError`s as `OpenWallet.sync`.
   *
   * @param target The block count at which the account counts as synced with the network.
   */
  sync(target: BlockCount): Promise<void> {
    return this.#syncs.run(async () => {
      if (this.isClosed) return;
      const lookups = this.#lookups;
      const blockCount = await this.wallet
        .catchUp({ signal: this.#closing.signal, acceptsLag: true })
        .catch((error: unknown) => {
          this.#isReverted ||=
            error instanceof SdkError && error.is("StoredState") && error.data.reason === "reverted";
          throw error;
        });
      await this.payments.retryAll(this.#context.onFailure);
      await this.#keyImages.apply(this.#closing.signal);
      this.startScan();
      await this.#flush();
      // Fog ledger sees the requests, and any incoming payment can look like the change of a view-only account.
      const hidesArrivals = this.#context.ledger.isOverFog && !(this.owner.keys instanceof AccountKey);
      if (this.index.totals.hasExternalSpend || (hidesArrivals && blockCount !== this.#settledCount))
        await this.#reconcileFailures();
      if (!this.index.totals.hasCaughtUp && this.#reachesNetwork(blockCount)) {
        await this.wallet.save();
        this.index.add({ totals: { hasCaughtUp: true } });
        await this.#context.writer.flush();
      }
      if (this.#settledCount === undefined) {
        if (blockCount < target) return;
        await this.#context.horizon.set(blockCount, await Array.fromAsync(this.#listOvertaken()));
        this.#inherited = [];
      }
      await this.#context.horizon.correct(blockCount);
      this.#settledCount = blockCount;
      this.#finishedLookups = lookups;
      this.#needsSync = this.#lookups !== lookups;
    });
  }

  /** Saves the wallet's state, unless the wallet is closed: a rescan may have replaced that state. */
  save(): Promise<void> {
    return this.#syncs.run(async () => {
      if (!this.isClosed) await this.wallet.save();
    });
  }

  /**
   * Checks that the wallet's state may be discarded. After a devnet revert, that state is the only evidence that the
   * deposit feed is wrong.
   *
   * @throws SdkError `LedgerMismatch`
   */
  requireNotReverted(): void {
    if (this.#isReverted)
      throw otherStore("the devnet was reverted, and the deposit feed may list discarded payments");
  }

  /** Whether a recovery has removed outputs or spends, so that the account must be reopened to rebuild its rows. */
  get hasStaleRows(): boolean {
    return this.#hasStaleRows;
  }

  /** Causes the account's output rows to be rebuilt when it is next opened. */
  markRowsStale(): void {
    this.#hasStaleRows = true;
    // No source has this name.
    this.#add({ totals: { outputSource: "replaced" } });
  }

  /** Whether the background scan of old verified blocks has work. Syncs and payments continue meanwhile. */
  get isScanning(): boolean {
    return this.#hasScanStarted || this.skipsBlocks || this.hasSpendChecks;
  }

  /** Whether the balances lack old outputs that may be unspent. */
  get hasSpendChecks(): boolean {
    return this.#spendChecks.size > 0;
  }

  /** Returns whether the background scan has yet to show whether an output was spent. */
  isChecking({ txOut }: OwnTxo): boolean {
    return this.#spendChecks.has(txOut.publicKey);
  }

  get #spendChecks() {
    return this.wallet[INTERNALS].outputs.spendChecks;
  }

  /** Starts the background scan if it has work. If it is running already, it includes that work. */
  startScan(): void {
    for (const { txOutPublicKey } of this.#spendChecks.list()) this.txos.noteCheck(txOutPublicKey);
    if (this.#hasScanStarted || !this.isScanning) return;
    this.#hasScanStarted = true;
    if (!this.skipsBlocks) void this.#recoveries.run(() => this.#awaitMoreAddresses());
    this.recover(async () => {
      await this.#syncs.run(() => this.#reconcileFailures());
      // `scanFrom` may have lowered the first block during the scan.
      this.skipsBlocks = this.scanStart > this.owner.firstBlock;
      if (!this.skipsBlocks) this.deposits.noteScan(undefined);
      this.#needsSync = true;
      this.#context.onActivity(this.owner.id);
      this.#hasScanStarted = false;
      this.startScan();
    }, this.owner.firstBlock);
  }

  /** Makes the background scan add the verified blocks from a block before `scanStart`. */
  scanFrom(firstBlock: bigint): void {
    this.owner = { ...this.owner, firstBlock: findEarliest(firstBlock, this.owner.firstBlock) };
    this.skipsBlocks = true;
    this.deposits.noteScan(0n);
    this.startScan();
  }

  /** The background scan's last failure, until the scan advances again. */
  get scanFailure(): ScanFailure | undefined {
    return this.#scanFailure;
  }

  /** The position of the recovery scan, once it has read a block in this process. */
  get recoveryProgress(): RecoveryProgress | undefined {
    return this.#recoveryProgress;
  }

  /**
   * Runs the recovery scan in the background, and retries it until it finishes or the wallet closes.
   *
   * @param onFinished Called once the outputs that the scan found are in the tables.
   */
  recover(onFinished: () => Promise<void>, firstBlock?: bigint): void {
    const { clock, onFailure } = this.#context;
    const { signal } = this.#closing;
    const scan = async () => {
      await this.wallet.recover({
        signal,
        firstBlock,
        onProgress: ({ blocks, of }) => {
          this.#recoveryProgress = { scannedBlockCount: blocks, targetBlockCount: of };
          if ((this.#spendChecks.position ?? 0n) > (this.#scanFailure?.blockIndex ?? 0n))
            this.#scanFailure = undefined;
        },
      });
      await this.#flush();
      this.#recoveryProgress = undefined;
      this.#scanFailure = undefined;
      await onFinished();
    };
    void this.#recoveries.run(async () => {
      while (!signal.aborted) {
        try {
          return await scan();
        } catch (error) {
          const blockIndex = this.#spendChecks.position ?? this.owner.firstBlock;
          if (this.isScanning) this.#scanFailure = { blockIndex, error };
          else if (!signal.aborted) onFailure(error);
          await pause(clock, RECOVERY_RETRY_MS, signal);
        }
      }
    });
  }

  async close(): Promise<void> {
    this.#closing.abort();
    this.#context.onActivity(this.owner.id);
    await this.#syncs.run(async () => {});
    await this.#recoveries.run(async () => {});
    await this.wallet.close();
    await this.payments.flush();
  }

  async #awaitMoreAddresses(): Promise<void> {
    for (let delays = 0, lookups = -1; delays < MAX_SCAN_DELAYS && lookups !== this.#lookups; delays++) {
      lookups = this.#lookups;
      await pause(this.#context.clock, SCAN_DELAY_MS, this.#closing.signal);
    }
  }

  #reachesNetwork(blockCount: BlockCount): boolean {
    const confirmed = this.#context.confirmedBlockCount();
    if (confirmed !== undefined && confirmed <= (this.#catchUpTarget ?? confirmed))
      this.#catchUpTarget = confirmed;
    return this.#catchUpTarget !== undefined && blockCount >= this.#catchUpTarget;
  }

  /** Stores the wallet's changes, and then reports the recovery scan's coverage to the deposit classifier. */
  async #flush(): Promise<void> {
    const { coverage } = this.wallet;
    await this.#context.writer.flush();
    if (this.#hadMissingRecords && !coverage.hasMissingRecords) this.#repairs++;
    this.#hadMissingRecords = coverage.hasMissingRecords === true;
    if (coverage.kind !== "recovered" || coverage.firstBlock > this.owner.firstBlock) return;
    this.deposits.noteScan(coverage.blockCount);
    if (this.deposits.hasArrivals) this.#context.onActivity(this.owner.id);
  }

  #add(update: Update): void {
    this.#context.onActivity(this.owner.id);
    if (this.#deferred === undefined) this.index.add(update);
    else this.#deferred.push(update);
  }

  async #startIndexing(outputSource: string): Promise<void> {
    const context = this.#context;
    const { index, wallet } = this;
    const { totals } = index;
    const unclassified = context.tables.unclassified.list(
      { account: index.key },
      mapEntries(({ value }) => value),
    );
    this.deposits.note([], (await read(context.connection, collect(unclassified))).filter(isPlaced));
    if (totals.outputSource === "") await rebuildOutputs(context, index, wallet);
    const skipped = totals.hasLogs ? [] : await rebuildLogs(context, index, wallet);
    for (const update of this.#deferred ?? []) index.add(update);
    this.#deferred = undefined;
    if (totals.outputSource === "") index.add({ totals: { outputSource, hasLogs: skipped.length === 0 } });
    await this.payments.flush();
    // The wallet has replayed its open payments. Others may have ended just before a crash.
    const open = new Set(wallet.openPayments.map(({ id }) => id));
    const reindex = (idempotencyKey: string) =>
      this.payments.reindex(idempotencyKey).catch((error: unknown) => {
        // The next sync retries a change that was read but could not be indexed.
        if (this.payments.findUnindexed(idempotencyKey) === undefined) throw error;
      });
    for (const status of ["built", "signed", "pending"]) {
      for await (const log of this.#listLogs(status)) {
        if (status === "pending") this.#inherited.push(log);
        if (!open.has(log.idempotencyKey)) await reindex(log.idempotencyKey);
      }
    }
    for (const idempotencyKey of skipped) await reindex(idempotencyKey);
  }

  /** Lets the wallet decide whether another store, such as the original of a restored backup, has paid a failed payment. */
  async #reconcileFailures(): Promise<void> {
    const { blockCount } = this.wallet;
    for await (const { idempotencyKey } of this.#listLogs("failed")) {
      this.#closing.signal.throwIfAborted();
      // A migrated log may have no payment.
      if ((await this.wallet.payment(idempotencyKey)) === undefined) continue;
      if ((await this.wallet.reconcile(idempotencyKey)).status.state !== "void")
        await this.payments.reindex(idempotencyKey);
    }
    if (this.wallet.blockCount === blockCount) this.index.add({ totals: { hasExternalSpend: false } });
    await this.#context.writer.flush();
  }

  async *#listOvertaken(): AsyncIterable<LogRecord> {
    for (const log of this.#inherited) {
      const status = (await this.wallet.payment(log.idempotencyKey))?.status;
      if (status?.state === "void" && status.reason === "inputSpent") yield log;
    }
  }

  #listLogs(status: string): AsyncIterable<LogRecord> {
    const { connection, tables } = this.#context;
    return stream(connection, new LogIndex(tables).listByStatus(this.owner.id, status));
  }
}

/** Returns an account in the SDK's form. The address is included because view keys do not determine a Fog address. */
function walletAccountOf(keys: AccountKeys, address: PublicAddress): OpenWalletOptions["account"] {
  if (keys instanceof AccountKey || address.fogReportUrl === "") return keys;
  return { viewPrivate: keys.viewPrivateKey.toBytes(), spendPublic: keys.spendPublicKey.encode(), address };
}
