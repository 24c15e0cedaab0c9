import { setTimeout } from "node:timers/promises";
import type {
  Deposit,
  ServiceClient,
  Settlement,
  WithdrawalRequest,
} from "@mobilecoin-ts/client/service";

export interface Books {
  readCursor(): Promise<string | undefined>;
  /** Credits a deposit unless it is a repeat, and stores its cursor. */
  credit(deposit: Deposit): Promise<void>;
  listOpen(): Promise<{ request: WithdrawalRequest; cancel: boolean }[]>;
  /** Closes an open withdrawal, and refunds it if it is cancelled. */
  close(key: string, settlement: Settlement): Promise<void>;
}

interface Options {
  signal: AbortSignal;
  onRetry: (error: unknown) => void;
  pollInterval?: number;
}

export async function creditDeposits(
  service: ServiceClient,
  books: Books,
  account_id: string,
  options: Options,
) {
  const query = {
    account_id,
    token_id: 0,
    after: await books.readCursor(),
  };
  for await (const deposit of service.follow("deposits", query, options))
    await books.credit(deposit);
}

export async function payWithdrawals(
  service: ServiceClient,
  books: Books,
  options: Options,
) {
  const { signal, onRetry, pollInterval = 1000 } = options;
  const running = new Set<string>();

  async function settle(request: WithdrawalRequest, cancel: boolean) {
    try {
      const settlement = await service.withdrawals.settle(request, {
        ...options,
        cancel,
      });
      await books.close(request.idempotency_key, settlement);
    } catch (error) {
      if (signal.aborted) return;
      // The withdrawal stays open, and the loop below retries it.
      onRetry(error);
      await setTimeout(30 * pollInterval, null, { ref: false });
    }
  }

  for (;;) {
    for (const { request, cancel } of await books.listOpen()) {
      // A cancellation must not wait for the call that is paying.
      const task = `${request.idempotency_key} ${cancel}`;
      if (running.has(task)) continue;
      running.add(task);
      void settle(request, cancel).finally(() => running.delete(task));
    }
    await setTimeout(pollInterval, null, { signal });
  }
}
