import { setImmediate } from "node:timers/promises";
import { type Clock, pause } from "@mobilecoin-ts/runtime";
import { type FogAccess, type LedgerAccess, type NetworkState, SdkError } from "@mobilecoin-ts/sdk";
import { read } from "../database/program.ts";
import type { AccountWallet } from "./accounts/account-wallet.ts";
import type { ManagedAccount, ManagedAccountContext } from "./accounts/managed-account.ts";
import type { DepositFeed } from "./deposits/deposit-feed.ts";
import type { EngineEvent, EngineHeights, SyncStatus } from "./engine.ts";
import { type ChainGuard, type ChainProblem, otherStore } from "./ledger/chain-guard.ts";
import { SyncMonitor } from "./sync-monitor.ts";

/** The interval between queries of the network's fees and height, in milliseconds. */
const STATE_INTERVAL_MS = 2_000;

/** The number of blocks by which a healthy Fog service can lag behind consensus on a busy network. */
const USUAL_FOG_LAG = 2n;

export interface FollowerOptions {
  readonly network: LedgerAccess | FogAccess;
  /** The guard of a service that has both a local ledger and a network. */
  readonly chainGuard: ChainGuard | undefined;
  readonly clock: Clock;
  /** The interval between checks for new blocks, in milliseconds. */
  readonly pollInterval: number;
  readonly isStalled: () => boolean;
  readonly accounts: ReadonlyMap<string, ManagedAccount>;
  readonly context: Pick<ManagedAccountContext, "connection" | "ledger" | "onFailure" | "queries">;
  readonly feed: DepositFeed;
  readonly onSynced: (account: ManagedAccount) => void;
  readonly emit: (event: EngineEvent) => void;
}

/** Syncs the accounts as blocks arrive, publishes their deposits, and reports how current the service is. */
export class BlockFollower {
  readonly #options: FollowerOptions;
  readonly #monitor: SyncMonitor;
  readonly #syncing = new Map<ManagedAccount, Promise<void>>();
  /** The wallets whose last sync found that their stored state is from a different ledger. */
  readonly #mismatched = new Set<AccountWallet>();
  #work: Promise<unknown> = Promise.resolve();
  #signal = AbortSignal.abort();
  #state: NetworkState | undefined;
  #storeProblem: string | undefined;
  #local = 0n;
  #publishedBlockCount = 0n;
  #late: Promise<void> | undefined;

  constructor(options: FollowerOptions) {
    this.#options = options;
    this.#monitor = new SyncMonitor(options.clock);
  }

  /** Follows the network until the signal aborts. */
  start(signal: AbortSignal): void {
    this.#signal = signal;
    this.#work = Promise.all([this.#followNetwork(), this.#followLedger()]);
  }

  /** Resolves once the signal has aborted and all work has finished. */
  async stopped(): Promise<void> {
    await this.#work;
    await Promise.all(this.#syncing.values());
    await this.#late;
  }

  get heights(): EngineHeights {
    const { accounts, context } = this.#options;
    const network: bigint = this.#monitor.networkBlockCount;
    const known = network > this.#local ? network : this.#local;
    if (!context.ledger.isOverFog || accounts.size === 0) return { local: this.#local, network: known };
    // Over Fog, `#local` is the consensus height. Only the accounts' progress shows how many blocks Fog itself has served.
    let served = 0n;
    for (const { scannedBlockCount } of accounts.values())
      if (scannedBlockCount > served) served = scannedBlockCount;
    return { local: served < known ? served : known, network: known };
  }

  /** The last known transaction fee for each token, keyed by token id. */
  get minimumFees(): ReadonlyMap<bigint, bigint> {
    return this.#state?.minimumFees ?? new Map();
  }

  /** The reason why the stored funds may not be the network's, if there is one. */
  get chainProblem(): ChainProblem | undefined {
    const problem = this.#options.chainGuard?.problem;
    if (problem !== undefined || this.#mismatched.size === 0) return problem;
    const account = this.#accounts.find(({ opened }) => this.#mismatched.has(opened));
    return account && otherStore("an account's stored outputs do not match the ledger");
  }

  async networkState(): Promise<NetworkState> {
    this.#state = await this.#options.network.networkState();
    this.#monitor.noteResponse(this.#state.blockCount);
    return this.#state;
  }

  /** Returns the number of blocks that are available to scan. */
  async readHeight(): Promise<bigint> {
    const { network } = this.#options;
    const known = "heights" in network ? await network.heights?.() : undefined;
    return (known ?? (await network.networkState())).blockCount + 0n;
  }

  updateStatus(): Omit<SyncStatus, "unservedAccountIds"> {
    const accounts = this.#accounts;
    const hasBacklog =
      this.#options.feed.hasBacklog(accounts) || accounts.some(({ opened }) => opened.needsSync);
    const problem = this.chainProblem;
    const storeProblem = this.#storeProblem;
    const isStalled = problem !== undefined || storeProblem !== undefined || this.#options.isStalled();
    const status = this.#monitor.update({ heights: this.heights, accounts, hasBacklog, isStalled });
    if (problem?.code === "LedgerMismatch")
      return { ...status, state: "ledgerMismatch", mismatch: problem.message };
    return storeProblem === undefined ? status : { ...status, state: "storeUnavailable", storeProblem };
  }

  get #accounts(): readonly ManagedAccount[] {
    return [...this.#options.accounts.values()];
  }

  async #followNetwork(): Promise<void> {
    const { clock, context } = this.#options;
    while (!this.#signal.aborted) {
      await this.networkState().catch(context.onFailure);
      await pause(clock, STATE_INTERVAL_MS, this.#signal);
    }
  }

  async #followLedger(): Promise<void> {
    const { pollInterval, clock, context, accounts } = this.#options;
    while (!this.#signal.aborted) {
      this.#storeProblem = context.connection.findProblem?.();
      try {
        this.#local = await this.readHeight();
        for (const account of accounts.values()) {
          const { blockCount, needsSync } = account.opened;
          const isDue = blockCount < this.#local || needsSync || !account.isInStep;
          if (isDue && !this.#syncing.has(account))
            this.#syncing.set(
              account,
              this.#sync(account).finally(() => this.#syncing.delete(account)),
            );
        }
        await this.#publishProgress();
      } catch (error) {
        context.onFailure(error);
      }
      this.updateStatus();
      await pause(clock, pollInterval, this.#signal);
    }
  }

  async #sync(account: ManagedAccount): Promise<void> {
    const { context, onSynced } = this.#options;
    const { opened } = account;
    try {
      await opened.sync(this.heights.network);
      this.#mismatched.delete(opened);
      const tolerance = context.ledger.isOverFog ? USUAL_FOG_LAG : 0n;
      if (account.opened.blockCount + tolerance >= this.#local) await account.markCaughtUp();
      await this.#publishProgress();
      onSynced(account);
    } catch (error) {
      if (error instanceof SdkError && error.is("StoredState")) this.#mismatched.add(opened);
      context.onFailure(error);
    }
  }

  async #publishDeposits(): Promise<void> {
    const { feed, context, emit } = this.#options;
    const added = await feed.collect(this.#accounts, this.#publishedBlockCount);
    for (const deposit of await read(context.connection, context.queries.describeDeposits(added)))
      emit({ type: "deposit", deposit });
  }

  /** Publishes deposits from earlier blocks in batches, so that they do not delay newer deposits. */
  async #publishLateDeposits(): Promise<void> {
    while (this.#options.feed.hasLate && !this.#signal.aborted) {
      await this.#publishDeposits();
      await setImmediate();
    }
  }

  /** Publishes new deposits, and reports the block count that all synced accounts have reached. */
  async #publishProgress(): Promise<void> {
    const { chainProblem } = this;
    if (chainProblem !== undefined) throw chainProblem;
    let blockCount = this.#local;
    for (const { isInStep, nextBlockIndex } of this.#accounts) {
      if (isInStep && nextBlockIndex < blockCount) blockCount = nextBlockIndex;
    }
    await this.#publishDeposits();
    this.#late ??= this.#publishLateDeposits()
      .catch(this.#options.context.onFailure)
      .finally(() => {
        this.#late = undefined;
      });
    if (blockCount <= this.#publishedBlockCount) return;
    this.#publishedBlockCount = blockCount;
    this.#options.emit({ type: "blocks", blockCount });
  }
}
