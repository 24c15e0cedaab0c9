/**
 * An account assigns its next address only while nothing suggests that a customer already has it. A restore and a payment
 * to an unassigned address both put the next index in doubt, and only the operator's statement ends that doubt. A service
 * may have been started from a snapshot, so it scans for such payments after every start and every import.
 *
 * The ledger does not show an address that was never paid, so an unmarked copy or an import can still repeat one.
 */

import { abortable, type Clock, pause } from "@mobilecoin-ts/runtime";
import { WalletServiceError } from "../../model/error.ts";
import type { AccountRecord } from "../../model/records/account-record.ts";
import type { AccountWallet } from "../wallet/account-wallet.ts";

/** The time for which an assignment waits for the account's scan, in milliseconds. */
const SCAN_WAIT_MS = 10_000;
const CHECK_INTERVAL_MS = 20;

const REMEDY =
  "call `set_next_subaddress_index` at /wallet/v2 with a `next_subaddress_index` above every index that it has ever assigned";

const DOUBTS = {
  restore: "the store was restored",
  payment: "the account has received a payment at an address that this store has not assigned",
  stored: "this store may lack some of the account's assignments",
};

interface Account {
  readonly id: string;
  readonly record: AccountRecord;
  readonly opened: AccountWallet;
}

interface Context {
  readonly clock: Clock;
  readonly horizon: { readonly restoreCount: bigint };
}

/** Decides whether an account may assign its next address. */
export class NextIndex {
  readonly #account: Account;
  readonly #context: Context;
  /** Whether the account was created, or its next index was specified, since this process started. It then needs no scan. */
  #isStated = false;
  #isScanned = false;

  constructor(account: Account, context: Context) {
    this.#account = account;
    this.#context = context;
  }

  /** The reason why a customer may already have the next address, if there is one. */
  get doubt(): keyof typeof DOUBTS | undefined {
    const { record, opened } = this.#account;
    const { restoresWhenIndexKnown = 0n, blocksWhenIndexKnown = 0n } = record;
    if (this.#isNamed) return undefined;
    if (restoresWhenIndexKnown !== this.#context.horizon.restoreCount) return "restore";
    if (opened.unassigned.findEnd() > blocksWhenIndexKnown) return "payment";
    return record.hasStoredDoubt ? "stored" : undefined;
  }

  /** Whether the account has yet to scan the blocks that could put its next index in doubt. */
  get awaitsScan(): boolean {
    return !this.#isStated && !this.#isScanned && !this.#isNamed;
  }

  /** Whether the doubt must be stored, because the wallet does not report a spent output again after a restart. */
  get hasUnstoredDoubt(): boolean {
    const { record, opened } = this.#account;
    if (this.#isNamed || record.hasStoredDoubt) return false;
    return opened.unassigned.findTrackedEnd() > (record.blocksWhenIndexKnown ?? 0n);
  }

  noteStatement(): void {
    this.#isStated = true;
  }

  /** Updates `awaitsScan`. Throws the store's errors. */
  async checkScan(): Promise<void> {
    const { opened } = this.#account;
    if (this.#isScanned || !opened.hasReachedNetwork) return;
    await opened.unassigned.excludeGifts();
    this.#isScanned = true;
  }

  /** Returns the fields with which the account's record ends the doubt about everything that has been found so far. */
  describeStatement(): Partial<AccountRecord> {
    const { record, opened } = this.#account;
    const end = opened.unassigned.findEnd();
    return {
      hasStoredDoubt: undefined,
      restoresWhenIndexKnown: this.#context.horizon.restoreCount,
      // A rescan may not have reached the payments that an earlier statement covered.
      blocksWhenIndexKnown: end > (record.blocksWhenIndexKnown ?? 0n) ? end : record.blocksWhenIndexKnown,
    };
  }

  /** Waits briefly for the scan, and returns the time at which an assignment stops waiting, on the service's clock. */
  async awaitScan(): Promise<number> {
    const { clock } = this.#context;
    const deadline = clock.now() + SCAN_WAIT_MS;
    const isWaiting = () => this.awaitsScan && this.doubt === undefined && !this.#account.opened.isClosed;
    while (isWaiting() && clock.now() < deadline) {
      await clock.sleep(CHECK_INTERVAL_MS);
      await this.checkScan();
    }
    return deadline;
  }

  /**
   * Searches Fog view for payments to the next address, because Fog reports only the addresses that it is queried for.
   *
   * @throws WalletServiceError `NotSynced` at the deadline, and the errors of a sync.
   */
  async searchFog(index: bigint, deadline: number): Promise<void> {
    if (this.#isStated) return;
    const { clock } = this.#context;
    const { opened } = this.#account;
    const finished = new AbortController();
    const timeout = new AbortController();
    void pause(clock, Math.max(deadline - clock.now(), 0), finished.signal).then(() => timeout.abort());
    opened.lookAt(index);
    try {
      await abortable(opened.wallet.catchUp({ acceptsLag: true }), timeout.signal);
    } catch (error) {
      throw timeout.signal.aborted ? this.#notSynced() : error;
    } finally {
      finished.abort();
    }
  }

  /** Checks that the next address may be assigned. @throws WalletServiceError `InvalidArgument`, `NotSynced` */
  requireKnown(): void {
    const { doubt } = this;
    if (doubt !== undefined) {
      throw new WalletServiceError(
        "InvalidArgument",
        `${DOUBTS[doubt]}, so a customer may already have this account's next address: ` +
          `if the account assigns its addresses sequentially, ${REMEDY}. Until then, assign_address_for_account needs subaddress_index`,
        { data: { id: this.#account.id } },
      );
    }
    if (this.awaitsScan) throw this.#notSynced();
  }

  /** Whether the caller names all indices, so that the account has no next one. */
  get #isNamed(): boolean {
    const { subaddressIndexLimit, hasStoredDoubt } = this.#account.record;
    return subaddressIndexLimit !== undefined && !hasStoredDoubt;
  }

  #notSynced(): WalletServiceError {
    return new WalletServiceError(
      "NotSynced",
      `the account has not caught up with the network since its import or the service's start, so a customer may already have paid its next address: retry when it has, or ${REMEDY}`,
      { retryable: true, data: { id: this.#account.id } },
    );
  }
}
