/** Applies the SDK's rule for repeats to a payout, which has longer periods, and whose own rows never repeat each other. */

import { UserError } from "@mobilecoin-ts/operations";
import type { OpenWallet } from "@mobilecoin-ts/sdk";
import { type PayoutKeys, readIntentId } from "@mobilecoin-ts/sdk/internal";
import {
  INTERNALS,
  type Repeat,
  type RepeatCheck,
  type RepeatPeriod,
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
  readonly #keys: PayoutKeys;
  readonly #period: RepeatPeriod;

  private constructor(keys: PayoutKeys, period: RepeatPeriod) {
    this.#keys = keys;
    this.#period = period;
  }

  /** Compares rows with the journal and the synced blocks. Throws the store's errors. */
  static async find(wallet: OpenWallet, keys: PayoutKeys, rows: readonly KeyedRow[]): Promise<RowRepeats> {
    const period = { since: Date.now() - REJECTION_MS, firstBlock: wallet.blockCount, includesUndated: true };
    const result = new RowRepeats(keys, period);
    const search = async (searched: readonly KeyedRow[], since: number) => {
      if (searched.length === 0) return [];
      const orders = searched.map(({ to, amount, idempotencyKey }) => ({
        payee: { to, amount },
        idempotencyKey,
      }));
      const found = await wallet[INTERNALS].findRepeatsOfEach(orders, { ...period, since });
      return searched.map(
        (row, i) => [row, found[i]?.filter((one) => result.#isOutside(one)) ?? []] as const,
      );
    };

    for (const [row, repeats] of await search(rows, Date.now() - WARNING_MS))
      if (repeats.length > 0) result.warnings.set(row, repeats);
    for (const [row, repeats] of await search([...result.warnings.keys()], period.since))
      if (repeats.some((repeat) => needsApproval(row, repeat))) result.rejected.push(row);
    return result;
  }

  /** @throws UserError if a row needs approval. */
  requireNone(): void {
    if (this.rejected.length === 0) return;
    const rows = formatRows(this.rejected.map(({ number }) => number));
    throw new UserError(
      `${rows} would repeat a payment outside this run that is pending, was interrupted, or may be less than two days old`,
      { advice: `${REPEAT_ADVICE}; this command sent no new payment` },
    );
  }

  /**
   * Returns the check for each of a row's transactions.
   *
   * @param isApproved Whether a person has confirmed the summary, and with it exactly the repeats in `warnings`.
   */
  createCheck(row: KeyedRow, isApproved: boolean): RepeatCheck {
    return {
      isKeyless: true,
      period: this.#period,
      approved: isApproved ? (this.warnings.get(row) ?? []).map(({ id }) => id) : undefined,
      rejects: (repeat) => this.#isOutside(repeat) && (isApproved || needsApproval(row, repeat)),
    };
  }

  #isOutside({ paymentIntentId, paymentId = "" }: Repeat): boolean {
    const intentId = readIntentId(paymentId) ?? paymentIntentId;
    return intentId === undefined || !this.#keys.includes(intentId);
  }
}

export const REPEAT_ADVICE =
  "if another payout made that payment, resume it by passing its name to --run; if the payment settles the row, delete the row; to pay again on purpose, add --allow-repeats";

/** Returns whether a repeat within the shorter period pays the row's amount, as opposed to being a pending payment of another one. */
function needsApproval({ amount }: KeyedRow, repeat: Repeat): boolean {
  const hasAmount = repeat.amount?.value === amount.value && repeat.amount.tokenId === amount.tokenId;
  return hasAmount || repeat.blockIndex !== undefined;
}
