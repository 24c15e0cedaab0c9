/** Released types that exclude strings. Widening them would break programs that read a value of these types. */
import type { Amount } from "@mobilecoin-ts/transaction";

/**
 * An amount with its token, or a number of smallest units.
 *
 * @deprecated Use `AmountLike`, which also includes strings such as `"12.5 MOB"`.
 */
export type AmountInput = bigint | Amount;

/**
 * The fee limit of a spending call.
 *
 * @deprecated Use `FeeOptions`, which also accepts strings such as `"0.01 MOB"`.
 */
export interface FeeLimit {
  /** The highest fee to pay. */
  readonly maxFee?: AmountInput;
}
