import { FIRST_RESERVED_SUBADDRESS } from "@mobilecoin-ts/account";
import { u64 } from "@mobilecoin-ts/documents";
import { type Clock, TaskQueue } from "@mobilecoin-ts/runtime";
import type { Amount } from "@mobilecoin-ts/transaction";
import type { ServiceAccount, WalletEngine } from "../engine/engine.ts";
import { WalletServiceError } from "../engine/error.ts";
import { StoredValue } from "../records/stored-value.ts";
import type { AuditLog } from "./audit-log.ts";
import { payoutOf } from "./payout.ts";
import { dayOf } from "./payout-book.ts";

/** How often the block count is stored, in milliseconds. */
const CHECKPOINT_INTERVAL_MS = 10_000;

interface Options {
  readonly engine: WalletEngine;
  readonly log: AuditLog;
  readonly clock: Clock;
  /** Whether any API key has a daily limit or needs approvals. */
  readonly hasLimits: boolean;
}

/**
 * Keeps daily limits valid across a restore. A backup does not record the payments that followed it, but the ledger does:
 * whatever the accounts spent today in blocks that this store did not witness, and has no log of, counts against every key.
 */
export class OfflineSpending implements Disposable {
  readonly #options: Options;
  /** The block count up to which the audit log accounts for all spending. */
  readonly #checkpoint: StoredValue<bigint>;
  readonly #queue = new TaskQueue();
  readonly #unwatch: () => void;
  /** The first block that the store has not witnessed. It is undefined once those blocks are counted. */
  #from: bigint | undefined;
  /** The network's block count when the service first reached it. */
  #to: bigint | undefined;
  #storedAt = Number.NEGATIVE_INFINITY;

  private constructor(options: Options, checkpoint: StoredValue<bigint>, from: bigint | undefined) {
    this.#options = options;
    this.#checkpoint = checkpoint;
    this.#from = from;
    this.#unwatch = options.engine.watch((event) => {
      // A failure is reported to the next payment that has a limit, which repeats the work.
      if (event.type === "blocks") this.#advance(event.blockCount).catch(() => {});
    });
  }

  static async open(options: Options): Promise<OfflineSpending> {
    const { engine, hasLimits } = options;
    const checkpoint = new StoredValue(engine.records, ["payout-limits", "block-count"], u64);
    // Stores of release 9ddaf5b have no checkpoint.
    const lastPayment = engine.transactionLogs({ limit: 1 })[0]?.submittedBlockIndex;
    const from = hasLimits ? ((await checkpoint.get()) ?? lastPayment ?? 0n) : undefined;
    return new OfflineSpending(options, checkpoint, from);
  }

  /**
   * Adds the spending of the missed blocks to the audit log, unless that is already done.
   *
   * @throws WalletServiceError `NotSynced` until the accounts have scanned those blocks; SdkError `NodeUnavailable`.
   */
  async count(): Promise<void> {
    if (this.#from === undefined) return;
    const { engine, log } = this.#options;
    await this.#queue.run(async () => {
      const from = this.#from;
      if (from === undefined) return;
      this.#to ??= (await engine.networkState()).blockCount;
      const to = this.#to;
      const { accounts } = engine;
      if (from < to && accounts.some(({ nextBlockIndex }) => nextBlockIndex < to)) {
        const message = `limits can be checked once all accounts are synced to ${to} blocks; retry shortly`;
        throw new WalletServiceError("NotSynced", message, { retryable: true });
      }
      for (const account of from < to ? accounts : []) {
        const payees = this.#unloggedSpending(account, from, to)?.map((amount) => ({
          to: undefined,
          amount,
        }));
        if (payees === undefined) continue;
        const request = { accountId: account.id, idempotencyKey: `blocks from ${from}` };
        const payout = payoutOf(request, { payees, fee: { value: 0n, tokenId: 0n } });
        await log.add({ by: "ledger", action: "outflow_found", payout });
      }
      await this.#checkpoint.update(() => to);
      this.#from = undefined;
    });
  }

  [Symbol.dispose](): void {
    this.#unwatch();
  }

  async #advance(blockCount: bigint): Promise<void> {
    await this.count();
    const now = this.#options.clock.now();
    if (now - this.#storedAt < CHECKPOINT_INTERVAL_MS) return;
    this.#storedAt = now;
    await this.#checkpoint.update((stored = 0n) => (blockCount > stored ? blockCount : stored));
  }

  /** Returns the inputs that no log explains, less their change, in today's blocks, by token. Returns undefined if there are no such inputs on any day. */
  #unloggedSpending(account: ServiceAccount, from: bigint, to: bigint): readonly Amount[] | undefined {
    const { engine, clock } = this.#options;
    const logs = engine
      .transactionLogs({ accountId: account.id })
      .filter(({ status, inputs }) => status !== "failed" && inputs.length > 0);
    const logged = new Set(logs.flatMap((log) => [...log.outputs, ...log.change]).map(({ txoId }) => txoId));
    // An input is explained only by a transaction that landed. A held one may have lost it to a later payment.
    const hasLanded = ({ outputs, change }: (typeof logs)[number]) =>
      [...outputs, ...change].some(({ txoId }) => engine.txo({ id: txoId }).receivedBlockIndex !== undefined);
    const landed = logs.filter((log) => log.status === "succeeded" || hasLanded(log));
    const explained = new Set(landed.flatMap(({ inputs }) => inputs.map(({ txoId }) => txoId)));
    const spent = account
      .txos({ status: "spent" })
      .filter(({ spentBlockIndex = to }) => from <= spentBlockIndex && spentBlockIndex < to)
      .filter(({ id }) => !explained.has(id));
    if (spent.length === 0) return undefined;
    const totals = new Map<bigint, bigint>();
    for (const [blockIndex = to, inputs] of Map.groupBy(spent, ({ spentBlockIndex }) => spentBlockIndex)) {
      const received = account.txos({ minReceivedBlockIndex: blockIndex, maxReceivedBlockIndex: blockIndex });
      const time = received[0]?.receivedAt;
      if (time !== undefined && dayOf(Number(time) * 1000) < dayOf(clock.now())) continue;
      const sources = new Set(inputs.map(({ subaddressIndex }) => subaddressIndex));
      const change = received.filter(
        ({ id, subaddressIndex: index }) =>
          index !== undefined &&
          (index >= FIRST_RESERVED_SUBADDRESS || sources.has(index)) &&
          !logged.has(id),
      );
      for (const tokenId of new Set(inputs.map(({ amount }) => amount.tokenId))) {
        const value = sumOf(inputs, tokenId) - sumOf(change, tokenId);
        if (value > 0n) totals.set(tokenId, (totals.get(tokenId) ?? 0n) + value);
      }
    }
    return [...totals].map(([tokenId, value]) => ({ tokenId, value }));
  }
}

function sumOf(txos: readonly { readonly amount: Amount }[], tokenId: bigint): bigint {
  return txos.reduce((sum, { amount }) => (amount.tokenId === tokenId ? sum + amount.value : sum), 0n);
}
