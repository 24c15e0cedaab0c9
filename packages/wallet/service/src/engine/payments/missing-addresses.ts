/**
 * Fog finds only the outputs of the addresses that an account tracks, and a restored or imported account may lack some. If
 * a payment or its cancellation spent such an output, the wallet sees the key's lock without a spend, and reports a
 * conflict. Clients close a withdrawal after a conflict, so the service reports an unknown outcome until more is known.
 */

import { type Coverage, SdkError } from "@mobilecoin-ts/sdk";
import { INTERNALS, isKeyError, readKeyRejection } from "@mobilecoin-ts/sdk/internal/values";
import type { BlockIndex } from "@mobilecoin-ts/transaction";
import type { AccountRecord } from "../../model/records/account-record.ts";
import { toUnknownOutcome } from "./error-outcome.ts";
import type { LogsContext, PayingAccount } from "./payment-logs.ts";

interface Account extends PayingAccount {
  readonly record: Pick<AccountRecord, "isImported">;
}

const OVER_FOG: readonly Coverage["kind"][] = ["fogOnly", "recovered"];

const PROBLEM =
  "the ledger shows that this idempotency key was used, but the account has not found the funds that were spent with it, " +
  "because a restored or imported account may lack addresses over Fog";

const ADVICE =
  "assign the missing addresses and repeat the requests of missing invoices, or else call recover_account " +
  "(an imported account must start at block 0)";

const SCAN_PROBLEM =
  "the ledger has an output for this idempotency key, and the account's background scan has yet to show whether the account created it";

const SCAN_ADVICE = "repeat this request once the account's status no longer reports a recovery";

/**
 * Runs a task that is safe to repeat, and lets it report a conflict over its key only if neither missing addresses nor
 * an unfinished scan can be the cause.
 *
 * @throws SdkError `OutcomeUnknown` instead of such a conflict, and any other error of `task`.
 */
export async function deferUncertainConflict<T>(
  { horizon, ledger }: LogsContext,
  account: Account,
  idempotencyKey: string,
  task: () => Promise<T>,
): Promise<T> {
  // An address may have been assigned between the task's error and the check, so only a repeated conflict is reported.
  for (let isRepeat = false; ; isRepeat = true) {
    try {
      return await task();
    } catch (error) {
      const { wallet } = account.opened;
      const isConflict = isKeyError(error) && readKeyRejection(error) !== "cancelled";
      if (isConflict && error.code === "IdempotencyKeyContested" && account.opened.isScanning) {
        const unknown = new SdkError("OutcomeUnknown", SCAN_PROBLEM, { retryable: true });
        throw toUnknownOutcome(unknown, { idempotencyKey }, "unrecorded", SCAN_ADVICE);
      }
      if (horizon.restoreCount === 0n && !account.record.isImported) throw error;
      const isPartialImport =
        ledger.verifiesBlocks && account.record.isImported && wallet.coverage.kind === "fromBlock";
      if (!isConflict || !(isPartialImport || OVER_FOG.includes(wallet.coverage.kind))) throw error;
      if ((await wallet.payment(idempotencyKey))?.outcome === "paid") throw error;
      const blockIndex = await wallet[INTERNALS].findUnfundedLock(idempotencyKey);
      if (blockIndex !== undefined && mayLackOutputs(account, blockIndex)) {
        const unknown = new SdkError("OutcomeUnknown", PROBLEM);
        const fix = isPartialImport ? "import the account again with a lower first_block_index" : ADVICE;
        throw toUnknownOutcome(unknown, { idempotencyKey }, "unrecorded", `${fix}; then repeat this request`);
      }
      if (isRepeat) throw error;
    }
  }
}

/** Returns whether an account over Fog has not scanned all blocks up to `blockIndex` in which it may have been paid. */
function mayLackOutputs({ opened, record }: Account, blockIndex: BlockIndex): boolean {
  const { coverage } = opened.wallet;
  if (coverage.kind !== "recovered") return true;
  return blockIndex >= coverage.blockCount || (record.isImported && coverage.firstBlock > 0n);
}
