import type { LedgerAccess } from "@mobilecoin-ts/sdk";

/** Restricts the calls of an open wallet, which resubmits pending payments in the background. */
export interface CommandPermissions {
  /** Whether the command may build payments. A read-only command must not start a stopped devnet. */
  readonly canSubmit: boolean;
  /** Returns whether the command has passed its checks and the user's confirmation, and may submit a transaction. */
  readonly isApproved: () => boolean;
}

/**
 * Wraps a ledger for the duration of one command, and rejects the calls that the command does not permit.
 *
 * Disposing the wrapper waits for any submissions in progress, so that the connection is not closed while the devnet is
 * starting.
 */
export function sessionLedger(
  ledger: LedgerAccess,
  { canSubmit, isApproved }: CommandPermissions,
): LedgerAccess & AsyncDisposable {
  const submissions: Promise<unknown>[] = [];
  const submit = <T>(isPermitted: boolean, call: () => Promise<T>): Promise<T> => {
    if (!isPermitted) return rejectSubmission();
    const result = call();
    submissions.push(result);
    return result;
  };
  const fogResolver = ledger.fogResolver?.bind(ledger);
  return {
    scanThreads: ledger.scanThreads,
    localLedger: ledger.localLedger,
    tokens: ledger.tokens,
    revertibleBlockCount: ledger.revertibleBlockCount,
    networkState: (options) => ledger.networkState(options),
    blocks: (from, to) => ledger.blocks(from, to),
    provenTxOuts: (indices, options) => ledger.provenTxOuts(indices, options),
    propose: (tx, options) => submit(isApproved(), () => ledger.propose(tx, options)),
    ...(fogResolver && { fogResolver: (...args) => submit(canSubmit, () => fogResolver(...args)) }),
    ...(ledger.heights && { heights: ledger.heights.bind(ledger) }),
    ...(ledger.readLedgerSizes && { readLedgerSizes: ledger.readLedgerSizes.bind(ledger) }),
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
