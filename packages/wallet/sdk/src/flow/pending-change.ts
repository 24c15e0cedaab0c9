/** A review waits for the change of pending payments, unless they are stuck. */
import { SdkError } from "../error.ts";
import { INTERNALS } from "../internals-key.ts";
import { isBlockedByAttestation } from "../network/untrusted-enclave.ts";
import type { Payee, PayOptions } from "../payments/payee.ts";
import { findAttempt, listRunningAttempts } from "./attempts.ts";
import { watchChanges } from "./change-feed.ts";
import { toError } from "./external-store.ts";
import type { FlowWallet } from "./flow-wallet.ts";
import { getFeed } from "./wallet-feed.ts";

/** Works like `quote`, but waits if a pending payment holds the funds and can land without the user's approval. */
export async function quoteAfterChange(
  wallet: FlowWallet,
  payee: Payee,
  options: PayOptions,
  signal?: AbortSignal,
) {
  for (let hasWaited = false; ; hasWaited = true) {
    signal?.throwIfAborted();
    // The payments are read before and after the quote, because one can finish or start while it runs.
    const before = listPending(wallet);
    try {
      return await wallet.quote(payee, options);
    } catch (error) {
      if (!(error instanceof SdkError)) throw error;
      const pending = [...before, ...listPending(wallet)];
      let holders: readonly string[] = [];
      if (error.is("InsufficientFunds")) {
        const { tokenId, required } = error.data;
        holders = pending.filter((payment) => payment.tokenId === tokenId).map(({ id }) => id);
        if (wallet.snapshot.balance(tokenId).total < required || !(await mayReturnChange(wallet, holders)))
          throw error;
      } else {
        // Fog can report a payment's inputs as spent before it returns the change.
        const isLagging = error.retryable && error.data.blocksBehind !== undefined;
        if (!isLagging || !(hasWaited || pending.length > 0)) throw error;
      }
      if (!(await waitForChange(wallet, holders, signal))) throw error;
    }
  }
}

/** Returns the largest amount that merges allow, once the payments that are now pending have returned their change. */
export async function readMaxAfterChange(wallet: FlowWallet, tokenId: bigint, signal?: AbortSignal) {
  const sent = listPending(wallet).filter((payment) => payment.tokenId === tokenId);
  let holders = [...sent.map(({ id }) => id), ...listRunningAttempts(wallet, tokenId)];
  while ((await mayReturnChange(wallet, holders)) && (await waitForChange(wallet, holders, signal)))
    holders = holders.filter((id) => isPending(wallet, id));
  return (await wallet.maxSpendable(tokenId)).afterMerging;
}

function listPending(wallet: FlowWallet) {
  return wallet.openPayments.filter(({ status }) => status.state === "underWay");
}

function isPending(wallet: FlowWallet, id: string): boolean {
  return findAttempt(wallet, id)?.isRunning || listPending(wallet).some((payment) => payment.id === id);
}

async function mayReturnChange(wallet: FlowWallet, ids: readonly string[]): Promise<boolean> {
  // The next poll repeats a failed read.
  const steps = await Promise.all(ids.map((id) => wallet[INTERNALS].findNextStep(id).catch(toError)));
  return steps.some((step) => step !== "approveFee" && !isBlockedByAttestation(step));
}

/**
 * Waits until one of some payments ends, or all of them are stuck. Returns false if the wallet is closed first. An incoming
 * payment must not end the wait, because the wallet's requests would then reveal it.
 */
async function waitForChange(wallet: FlowWallet, holders: readonly string[], signal?: AbortSignal) {
  signal?.throwIfAborted();
  const isHeld = async () => holders.every((id) => isPending(wallet, id)) && mayReturnChange(wallet, holders);
  const { promise, resolve, reject } = Promise.withResolvers<boolean>();
  const abort = () => reject(signal?.reason);
  const watch = watchChanges(wallet, async () => {
    if (getFeed(wallet).read().isClosed) resolve(false);
    else if (!(await isHeld())) resolve(true);
  });
  signal?.addEventListener("abort", abort);
  void watch.follow("poll", "block", "payments");
  return promise.finally(() => {
    watch.stop();
    signal?.removeEventListener("abort", abort);
  });
}
