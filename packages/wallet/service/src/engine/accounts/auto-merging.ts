import { SdkError } from "@mobilecoin-ts/sdk";
import { isMoveId } from "@mobilecoin-ts/sdk/internal";
import type { Amount } from "@mobilecoin-ts/transaction";
import { sumByToken } from "../../model/amounts.ts";
import type { LogRecord } from "../../model/records/log-record.ts";
import type { ManagedAccount } from "./managed-account.ts";
import { isPayingItself, type OutputPool } from "./output-pool.ts";

const DAY_MS = 24 * 60 * 60 * 1_000;

/**
 * The limits on automatic merging. Small outputs are merged in advance so that a large payment does not have to wait
 * for a merge. Amounts are in smallest units.
 */
export interface MergingLimit {
  /** The amount that an account should be able to pay in one transaction, if its balance is sufficient. */
  readonly payable: bigint;
  /** The maximum amount that an account may spend on merge fees in 24 hours. */
  readonly dailyFees: bigint;
}

/** The merging limits by token id. */
export type MergingLimits = ReadonlyMap<bigint, MergingLimit>;

/** Merges the outputs that accounts have received, within the operator's limits. */
export class AutoMerging {
  readonly #limits: MergingLimits;
  readonly #pool: OutputPool;
  readonly #listMerges: (accountId: string) => AsyncIterable<LogRecord>;
  readonly #busy = new Set<string>();

  /**
   * @param pool No merge is sent while the account's pool is paused.
   * @param listMerges Lists an account's merges, most recently submitted first.
   */
  constructor(
    limits: MergingLimits,
    pool: OutputPool,
    listMerges: (accountId: string) => AsyncIterable<LogRecord>,
  ) {
    this.#limits = limits;
    this.#pool = pool;
    this.#listMerges = listMerges;
  }

  /**
   * Merges an account's outputs if that is needed. Throws the same errors as `OpenWallet.pay`.
   *
   * @param wanted The amounts of a payment that needs a merge. They lower the goal, because the balance may cover them
   * but not the configured amount.
   */
  async run(account: ManagedAccount, signal: AbortSignal, wanted: readonly Amount[] = []): Promise<void> {
    // Accounts that require a spend subaddress are skipped, because merging would move funds out of the customers'
    // subaddresses.
    const isAllowed = account.kind === "full" && account.isInStep && !account.requiresSpendSubaddress;
    if (!isAllowed || this.#busy.has(account.id)) return;
    this.#busy.add(account.id);
    try {
      for (const [tokenId, { payable, dailyFees }] of this.#limits) {
        const amount = sumByToken(wanted).get(tokenId) ?? payable;
        if (amount > payable) continue;
        const limit = { payable: amount, dailyFees };
        if (isDue(account, tokenId, limit)) await this.#merge(account, tokenId, limit, signal);
      }
    } finally {
      this.#busy.delete(account.id);
    }
  }

  async #merge(account: ManagedAccount, tokenId: bigint, limit: MergingLimit, signal: AbortSignal) {
    const goal = { tokenId, amount: limit.payable };
    try {
      for await (const step of account.opened.wallet.merge(goal, { signal })) {
        const spent = await sumDailyFees(this.#listMerges(account.id), tokenId, "merges");
        if (spent + step.fee > limit.dailyFees) return;
        if (this.#pool.isPaused(account)) return;
        await step.approve();
      }
    } catch (error) {
      // Ignore `InsufficientFunds`, which means that the fees would exceed the value of the outputs.
      if (!(error instanceof SdkError && error.is("InsufficientFunds"))) throw error;
    }
  }
}

/**
 * Returns the fees of the last 24 hours, including those of pending transactions. Moves and other merges have separate budgets.
 *
 * @param merges An account's merges, most recently submitted first.
 */
export async function sumDailyFees(
  merges: AsyncIterable<LogRecord>,
  tokenId: bigint,
  budget: "merges" | "moves",
): Promise<bigint> {
  const since = BigInt(Date.now() - DAY_MS);
  let fees = 0n;
  for await (const log of merges) {
    if (log.createdAt <= since) break;
    if (isMoveId(log.idempotencyKey) !== (budget === "moves")) continue;
    if (log.status !== "failed" && log.feeTokenId === tokenId) fees += log.fee;
  }
  return fees;
}

/**
 * Returns whether an account needs a merge: its balance covers the `payable` amount, but it cannot pay that amount in
 * one transaction. The inputs of a pending split are missing from the balance, so it has to land first.
 */
function isDue(account: ManagedAccount, tokenId: bigint, { payable }: MergingLimit): boolean {
  if (isPayingItself(account, tokenId)) return false;
  const balance = account.balances().get(tokenId);
  return balance !== undefined && balance.maxSpendable < payable && balance.unspent > payable;
}
