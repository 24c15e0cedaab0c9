import type { LedgerAccess } from "@mobilecoin-ts/sdk";

/**
 * Wraps a ledger for the duration of one command. The wrapper rejects submissions unless `canSubmit` is set. Without
 * this check, a read-only command could start a stopped devnet, because an open wallet resubmits pending payments in
 * the background.
 *
 * Disposing the wrapper waits for any submissions in progress, so that the connection is not closed while the devnet is
 * starting.
 */
export function sessionLedger(ledger: LedgerAccess, canSubmit: boolean): LedgerAccess & AsyncDisposable {
  const submissions: Promise<unknown>[] = [];
  const submit = <T>(call: () => Promise<T>): Promise<T> => {
    if (!canSubmit) return rejectSubmission();
    const result = call();
    submissions.push(result);
    return result;
  };
  const fogResolver = ledger.fogResolver?.bind(ledger);
  return {
    scanThreads: ledger.scanThreads,
    revertibleBlockCount: ledger.revertibleBlockCount,
    networkState: (options) => ledger.networkState(options),
    blocks: (from, to) => ledger.blocks(from, to),
    provenTxOuts: (indices, options) => ledger.provenTxOuts(indices, options),
    propose: (tx, options) => submit(() => ledger.propose(tx, options)),
    ...(fogResolver && { fogResolver: (...args) => submit(() => fogResolver(...args)) }),
    ...(ledger.heights && { heights: ledger.heights.bind(ledger) }),
    ...(ledger.spentIn && { spentIn: ledger.spentIn.bind(ledger) }),
    ...(ledger.txOutIndex && { txOutIndex: ledger.txOutIndex.bind(ledger) }),
    async [Symbol.asyncDispose]() {
      await Promise.allSettled(submissions);
    },
  };
}

/** Rejects with a plain error. Such an error does not mark a payment as failed, so the wallet keeps it pending. */
export function rejectSubmission(): Promise<never> {
  return Promise.reject(new Error("this command does not submit payments"));
}
