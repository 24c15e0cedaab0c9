import { MAX_INPUTS } from "@mobilecoin-ts/transaction";
import { SdkError } from "../error.ts";
import type { Intent } from "./intent.ts";
import type { Pipeline } from "./pipeline.ts";

/** What a payment costs and takes, as things stand. All amounts are in smallest units of its token. */
export interface Quote {
  readonly tokenId: bigint;
  readonly amount: bigint;
  /** Of the payment itself. */
  readonly fee: bigint;
  /**
   * How many payments to oneself have to come first, because the amount lies in more outputs than one payment can spend: see
   * `OpenWallet.merge`. Each costs `fee`, too.
   */
  readonly merges: number;
  /** What leaves the account: amount and all fees. */
  readonly total: bigint;
}

/** @throws SdkError as `Wallet.prepare`, but for `WouldNeedDefragmentation` */
export async function quoteOf({ drafter, planner }: Pipeline, intent: Intent): Promise<Quote> {
  const { tokenId, amount } = intent.terms;
  const quote = (fee: bigint, merges: number): Quote => {
    return { tokenId, amount, fee, merges, total: amount + fee * BigInt(merges + 1) };
  };
  try {
    await drafter.refresh();
    return quote((await planner.plan(intent)).fee, 0);
  } catch (error) {
    if (!(error instanceof SdkError && error.is("WouldNeedDefragmentation"))) throw error;
    return quote(error.data.mergeFee, error.data.merges);
  }
}

/** The most that can be paid of a token. */
export interface MaxSpendable {
  /** By one payment, now. */
  readonly atOnce: bigint;
  /** After as many merges as help. */
  readonly afterMerging: bigint;
}

const MAX_VALUE = (1n << 64n) - 1n;

/**
 * What outputs of these values can pay, where each transaction costs a fee. The largest are merged first, and only as long as that
 * brings more than it costs.
 */
export function maxSpendableOf(values: readonly bigint[], fee: bigint): MaxSpendable {
  const descending = values.toSorted((a, b) => Number(b > a) - Number(b < a));
  const sum = (from: number, to: number) => descending.slice(from, to).reduce((a, b) => a + b, 0n);
  const payable = (held: bigint) => (held <= fee ? 0n : held - fee > MAX_VALUE ? MAX_VALUE : held - fee);
  let held = sum(0, MAX_INPUTS);
  const atOnce = payable(held);
  for (let next = MAX_INPUTS; next < descending.length; next += MAX_INPUTS - 1) {
    const merged = payable(held) + sum(next, next + MAX_INPUTS - 1);
    if (merged <= held) break;
    held = merged;
  }
  return { atOnce, afterMerging: payable(held) };
}
