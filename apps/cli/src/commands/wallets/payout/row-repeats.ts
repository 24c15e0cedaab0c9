/** Applies the SDK's rule for repeats to a payout, which has longer periods, and whose own rows never repeat each other. */

import { UserError } from "@mobilecoin-ts/operations";
import type { OpenWallet } from "@mobilecoin-ts/sdk";
import { type PayoutKeys, readIntentId } from "@mobilecoin-ts/sdk/internal";
import {
  INTERNALS,
  type Repeat,
  type RepeatCheck,
  type RepeatPeriod,
  selectRepeats,
} from "@mobilecoin-ts/sdk/internal/values";
import { formatRows } from "./row-problems.ts";
import type { KeyedRow } from "./run-payments.ts";

const DAY_MS = 24 * 60 * 60 * 1000;
/** The age up to which a payment suggests a mistyped run name. Monthly wages are older than this. */
const WARNING_MS = 14 * DAY_MS;
/** The age up to which a payment is repeated only with approval. Weekly wages are older than this. */
const REJECTION_MS = 2 * DAY_MS;

/** The payments outside a run that its remaining rows may repeat. */
export class RowRepeats {
  /** The rows that the summary warns about, each with its repeats, oldest first. */
  readonly warnings = new Map<KeyedRow, readonly Repeat[]>();
  /** The rows that need a person's approval or `--allow-repeats`. */
  readonly rejected: KeyedRow[] = [];
  readonly #wallet: OpenWallet;
  readonly #keys: PayoutKeys;
  /** The period that each transaction's check searches. The remaining rows have been compared with all earlier payments. */
  #period: RepeatPeriod;
  #isApproved = false;

  private constructor(wallet: OpenWallet, keys: PayoutKeys) {
    this.#wallet = wallet;
    this.#keys = keys;
    this.#period = startPeriod(wallet);
  }

  /** Compares rows with the journal and the synced blocks. Throws the store's errors. */
  static async find(wallet: OpenWallet, keys: PayoutKeys, rows: readonly KeyedRow[]): Promise<RowRepeats> {
    const result = new RowRepeats(wallet, keys);
    const search = (searched: readonly KeyedRow[], ms: number) =>
      result.#search(searched, { ...result.#period, since: Date.now() - ms, includesUndated: true });
    for (const [row, repeats] of await search(rows, WARNING_MS))
      if (repeats.length > 0) result.warnings.set(row, repeats);
    for (const [row, repeats] of await search([...result.warnings.keys()], REJECTION_MS))
      if (repeats.some((repeat) => needsApproval(row, repeat))) result.rejected.push(row);
    return result;
  }

  /** Records that a person has confirmed the summary, and with it exactly the repeats in `warnings`. */
  approve(): void {
    this.#isApproved = true;
  }

  /** @throws UserError if a row needs approval. */
  requireNone(): void {
    if (this.rejected.length === 0) return;
    const rows = formatRows(this.rejected.map(({ number }) => number));
    throw new UserError(
      `${rows} would repeat a payment outside this run that is pending, was interrupted, followed the row's first attempt, or may be less than two days old`,
      { advice: `${REPEAT_ADVICE}; this command sent no new payment` },
    );
  }

  /** Returns the check for each of a row's transactions. Call `approve` or `requireNone` first. */
  createCheck(row: KeyedRow): RepeatCheck {
    const isApproved = this.#isApproved;
    return {
      isKeyless: true,
      period: this.#period,
      approved: isApproved ? (this.warnings.get(row) ?? []).map(({ id }) => id) : undefined,
      rejects: (repeat) => this.#isOutside(repeat) && (isApproved || needsApproval(row, repeat)),
    };
  }

  /**
   * Restarts the period of later checks, unless it has a payment that stops a remaining row. Otherwise, every check of a long
   * payout would read all of its earlier payments. Throws the store's errors.
   */
  async restartPeriod(remaining: readonly KeyedRow[]): Promise<void> {
    const next = startPeriod(this.#wallet);
    const found = await this.#search(remaining, this.#period);
    if (found.every(([row, repeats]) => selectRepeats(repeats, this.createCheck(row)).length === 0))
      this.#period = next;
  }

  async #search(rows: readonly KeyedRow[], period: RepeatPeriod) {
    if (rows.length === 0) return [];
    const orders = rows.map(({ to, amount, idempotencyKey }) => ({ payee: { to, amount }, idempotencyKey }));
    const found = await this.#wallet[INTERNALS].findRepeatsOfEach(orders, period);
    return rows.map((row, i) => [row, found[i]?.filter((one) => this.#isOutside(one)) ?? []] as const);
  }

  #isOutside({ paymentIntentId, paymentId = "" }: Repeat): boolean {
    const intentId = readIntentId(paymentId) ?? paymentIntentId;
    return intentId === undefined || !this.#keys.includes(intentId);
  }
}

export const REPEAT_ADVICE =
  "if another payout made that payment, resume it by passing its name to --run; if the payment settles the row, delete the row; to pay again on purpose, add --allow-repeats";

function startPeriod({ blockCount }: OpenWallet): RepeatPeriod {
  return { since: Date.now(), firstBlock: blockCount };
}

/** Returns whether a repeat within the shorter period pays the row's amount, as opposed to being a pending payment of another one. */
function needsApproval({ amount }: KeyedRow, repeat: Repeat): boolean {
  const hasAmount = repeat.amount?.value === amount.value && repeat.amount.tokenId === amount.tokenId;
  return hasAmount || repeat.blockIndex !== undefined;
}
