/**
 * Moves funds from invoice subaddresses, whose indices are too large to search for, to the change subaddress, which every
 * wallet scans. A move is an ordinary merge, so it is neither a deposit nor a withdrawal. This module stores nothing: the
 * unspent outputs show what remains to be moved, and the logs show the fees that were spent.
 */

import { type Clock, pause } from "@mobilecoin-ts/runtime";
import { SdkError } from "@mobilecoin-ts/sdk";
import { type Conditions, isInvoiceIndex, isMoveId, planMove } from "@mobilecoin-ts/sdk/internal";
import { INTERNALS, USUAL_FEES } from "@mobilecoin-ts/sdk/internal/values";
import type { Logger } from "@mobilecoin-ts/service";
import type { WalletEngine } from "../../model/engine.ts";
import type { LogRecord } from "../../model/records/log-record.ts";
import type { OwnTxo } from "../../model/records/own-txo.ts";
import { isInvisibleToFog } from "./admission.ts";
import { sumDailyFees } from "./auto-merging.ts";
import type { ManagedAccount } from "./managed-account.ts";
import { isPayingItself, type OutputPool } from "./output-pool.ts";

const DEFAULT_DELAY_MS = 600_000;

/** The default budget for 24 hours, in minimum fees. The default delay allows 144 moves that are not full. */
const DEFAULT_DAILY_MOVES = 200n;

/** The longest pause after attempts that sent nothing. Each one can sync the account and leave a failed log. */
const MAX_RETRY_MS = 300_000;

export interface InvoiceMoveLimits {
  /**
   * The most that an account may spend on moves in 24 hours, in smallest units by token id. Other tokens are not moved.
   * By default, every token has 200 minimum fees, and moves pause while its fee is above that of the public networks.
   */
  readonly dailyFees?: ReadonlyMap<bigint, bigint> | undefined;
  /** The time for which a payment waits for a full batch, in milliseconds. Defaults to 10 minutes. */
  readonly delayMs?: number | undefined;
}

interface Options extends InvoiceMoveLimits {
  readonly engine: Pick<WalletEngine, "heights" | "ledger" | "syncStatus">;
  readonly accounts: ReadonlyMap<string, ManagedAccount>;
  readonly pool: OutputPool;
  readonly clock: Clock;
  readonly logger: Logger;
  readonly pollInterval: number;
  readonly readConditions: (tokenId: bigint) => Conditions;
  /** Lists an account's merges, most recently submitted first. */
  readonly listMerges: (accountId: string) => AsyncIterable<LogRecord>;
}

export class InvoiceMoves {
  readonly #options: Options;
  /** The network's block counts that were first seen less than the delay ago, oldest first. */
  readonly #recent: { readonly seenAt: number; readonly blockCount: bigint }[] = [];
  /** The number of blocks whose outputs are due. It starts at the network's height, so a restart postpones no move. */
  #dueBlockCount: bigint | undefined;
  /** The account ids and token ids for which moves are being sent or retried. */
  readonly #busy = new Set<string>();

  constructor(options: Options) {
    this.#options = options;
  }

  /** Sends moves until the signal aborts. It polls, because a quiet network has no block that could trigger a move. */
  async run(signal: AbortSignal): Promise<void> {
    const { engine, accounts, dailyFees, clock, pollInterval } = this.#options;
    for (; !signal.aborted; await pause(clock, pollInterval, signal)) {
      if (!engine.syncStatus.isServing) continue;
      this.#noteHeight(engine.heights.network);
      for (const account of accounts.values()) {
        const { txos } = account.opened;
        if (txos.onInvoices.size === 0) continue;
        for (const tokenId of (dailyFees ?? txos.invoiceFunds).keys())
          void this.#moveIfDue(account, tokenId, signal);
      }
    }
  }

  #noteHeight(blockCount: bigint): void {
    const { clock, delayMs = DEFAULT_DELAY_MS } = this.#options;
    const now = clock.now();
    this.#dueBlockCount ??= blockCount;
    if (blockCount > (this.#recent.at(-1)?.blockCount ?? this.#dueBlockCount))
      this.#recent.push({ seenAt: now, blockCount });
    while (this.#recent[0] !== undefined && this.#recent[0].seenAt + delayMs <= now)
      this.#dueBlockCount = this.#recent.shift()!.blockCount;
  }

  /** Retries a move until it is sent or no longer due. It never throws. */
  async #moveIfDue(account: ManagedAccount, tokenId: bigint, signal: AbortSignal) {
    const { clock, logger, pollInterval } = this.#options;
    const name = `${account.id} ${tokenId}`;
    if (this.#busy.has(name)) return;
    this.#busy.add(name);
    for (let retries = 0; !signal.aborted && this.#isDue(account, tokenId); retries++) {
      const { opened } = account;
      try {
        if (await this.#move(account, tokenId, signal)) break;
      } catch (error) {
        // A payment that takes an input moves that input itself.
        const isOvertaken =
          error instanceof SdkError && ["OutputReserved", "SpentByAnotherPayment"].includes(error.code);
        if (!isOvertaken && !signal.aborted && !opened.isClosed)
          logger.warn(
            { accountId: account.id, tokenId, err: error },
            "could not move invoice funds; retrying",
          );
      }
      await pause(clock, Math.min(pollInterval * 2 ** retries, MAX_RETRY_MS), signal);
    }
    this.#busy.delete(name);
  }

  /** Returns whether the account needs a move, without contacting the network. */
  #isDue(account: ManagedAccount, tokenId: bigint): boolean {
    if (!this.#mayMove(account) || isPayingItself(account, tokenId)) return false;
    const conditions = this.#options.readConditions(tokenId);
    // The network does not accept the token.
    if (conditions.fee === 0n) return false;
    const { txos } = account.opened;
    const free = [...txos.onInvoices].filter(
      (txo) => txo.amount.tokenId === tokenId && txos.statusOf(txo) === "unspent",
    );
    return this.#plan(free, conditions).length > 0;
  }

  #mayMove(account: ManagedAccount): boolean {
    const { engine, pool } = this.#options;
    // An account that requires a spend subaddress could not spend the moved funds.
    if (account.kind !== "full" || account.requiresSpendSubaddress) return false;
    // Fog would not report the moved funds.
    if (engine.ledger.isOverFog && isInvisibleToFog(account)) return false;
    const { hasSettled, isClosed } = account.opened;
    return account.isInStep && hasSettled && !isClosed && !pool.isPaused(account);
  }

  /** Sends one move, and returns whether it did. Throws the same errors as `OpenWallet.pay`. */
  async #move(account: ManagedAccount, tokenId: bigint, signal: AbortSignal) {
    const { listMerges, logger, readConditions } = this.#options;
    const { wallet, payments } = account.opened;
    await payments.flush();
    // The logs may lack an earlier move.
    if ([...payments.unindexedKeys].some(isMoveId)) return false;
    const spent = await sumDailyFees(listMerges(account.id), tokenId, "moves");
    const obstacle = this.#findObstacle(tokenId, readConditions(tokenId).fee, spent);
    if (obstacle !== undefined) {
      logger.warn({ accountId: account.id, tokenId }, obstacle);
      return false;
    }
    const payment = await wallet[INTERNALS].moveOutputs(
      tokenId,
      (unused, conditions) => {
        if (this.#findObstacle(tokenId, conditions.fee, spent) !== undefined || !this.#mayMove(account))
          return [];
        return this.#plan(
          unused.filter(({ subaddressIndex }) => isInvoiceIndex(subaddressIndex)),
          conditions,
        );
      },
      { signal },
    );
    return payment !== undefined;
  }

  /** Returns the warning to log if a move must not pay this fee, after `spent` in the last 24 hours. */
  #findObstacle(tokenId: bigint, fee: bigint, spent: bigint): string | undefined {
    const budget = this.#options.dailyFees?.get(tokenId);
    // The default budget grows with the fee, so only the operator can accept a higher one.
    if (budget === undefined && fee > (USUAL_FEES.get(tokenId) ?? fee))
      return "invoice funds are not being moved, because the network's fee is unusually high; to accept it, set a budget with --move-invoice-funds";
    if (spent + fee > (budget ?? DEFAULT_DAILY_MOVES * fee))
      return "invoice funds are not being moved, because the daily fee budget is used up; take a backup, and raise the budget of --move-invoice-funds";
    return undefined;
  }

  #plan<Output extends OwnTxo>(txos: readonly Output[], conditions: Conditions): readonly Output[] {
    const due = this.#dueBlockCount ?? 0n;
    const outputs = txos.map((txo) => ({ txo, value: txo.amount.value, isDue: txo.blockIndex < due }));
    return planMove(outputs, conditions).map(({ txo }) => txo);
  }
}
