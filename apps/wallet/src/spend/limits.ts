/**
 * Decides which amounts an account can spend. The "available" amount is always `Limits.max`: the most that the spend can
 * move after its own fee and the fees of any merges. It comes from the SDK's merge plan, so it can be paid.
 */
import type { Balance } from "@mobilecoin-ts/sdk";
import { estimateFee, INTERNALS } from "@mobilecoin-ts/sdk/internal/values";
import type { Amount, PageWallet } from "@mobilecoin-ts/sdk/worker";
import type { Cost } from "./spend-review.ts";

interface Rules {
  /** Whether the account pays a fee in the amount's token, in addition to the amount. */
  readonly addsFee: boolean;
  /** Whether the other party pays a fee out of the amount. */
  readonly containsFee: boolean;
  readonly canMerge: boolean;
  readonly inputs: { readonly maxInputs?: number; readonly otherInputs?: number };
}

const RULES = {
  payment: { addsFee: true, containsFee: false, canMerge: true, inputs: {} },
  /** A payment that another device signs. The account has no key with which to merge. */
  unsigned: { addsFee: true, containsFee: false, canMerge: false, inputs: {} },
  gift: { addsFee: true, containsFee: true, canMerge: true, inputs: {} },
  /** The amount that an offer gives. It comes from a single output. */
  offer: { addsFee: false, containsFee: true, canMerge: true, inputs: { maxInputs: 1 } },
  /** The amount that accepting an offer costs. The offer is one of the transaction's inputs. */
  swap: { addsFee: false, containsFee: false, canMerge: true, inputs: { otherInputs: 1 } },
} as const satisfies Record<string, Rules>;

export type SpendKind = keyof typeof RULES;

type Wallet = Pick<PageWallet, typeof INTERNALS>;
type Conditions = Awaited<ReturnType<Wallet[typeof INTERNALS]["fetchConditions"]>>;

export interface Limits {
  /** The smallest amount that leaves the other party anything. */
  readonly min: bigint;
  /** The available amount. */
  readonly max: bigint;
  /** The largest amount that needs no merge, or undefined while `max` is an estimate. */
  readonly atOnce: bigint | undefined;
  /** The largest amount after merging, even if the account cannot merge. */
  readonly afterMerging: bigint;
}

/** The network's latest response to each wallet, by token id. */
const knownConditions = new WeakMap<Wallet, ReadonlyMap<bigint, Conditions>>();

/** Requests the conditions of all tokens together, and remembers their fees. Throws if the network is unreachable. */
export async function fetchAllConditions(wallet: Wallet): Promise<ReadonlyMap<bigint, Conditions>> {
  const conditions = await wallet[INTERNALS].fetchAllConditions();
  knownConditions.set(wallet, conditions);
  return conditions;
}

/** Returns a token's fee from the latest `fetchAllConditions`, if there was one. It does not use the network. */
export function findKnownFee(wallet: Wallet, tokenId: bigint): bigint | undefined {
  return knownConditions.get(wallet)?.get(tokenId)?.fee;
}

/** Returns the limits for the account's synced outputs, without using the network. */
export async function computeLimits(
  wallet: Wallet,
  kind: SpendKind,
  tokenId: bigint,
  conditions: Conditions,
): Promise<Limits> {
  const { totals } = await wallet[INTERNALS].listInputTotals(tokenId, conditions, RULES[kind].inputs);
  return deriveLimits(kind, conditions.fee, totals);
}

/** Returns the limits for a balance that needs no merge, at the usual fee unless the network has reported one. */
export function estimateLimits(
  kind: SpendKind,
  { value, tokenId }: Amount,
  fee = estimateFee(tokenId),
): Limits {
  return { ...deriveLimits(kind, fee, [value]), atOnce: undefined };
}

function deriveLimits(kind: SpendKind, fee: bigint, totals: readonly bigint[]): Limits {
  const { addsFee, containsFee, canMerge } = RULES[kind];
  const ownFee = addsFee ? fee : 0n;
  const deductFee = (total = 0n) => (total > ownFee ? total - ownFee : 0n);
  const atOnce = deductFee(totals[0]);
  const afterMerging = deductFee(totals.at(-1));
  return { min: containsFee ? fee + 1n : 1n, max: canMerge ? afterMerging : atOnce, atOnce, afterMerging };
}

/** The reason an account cannot afford an amount. */
export type Shortfall = "balance" | "reserved" | "fee" | "inPieces";

/** Returns why an amount is above the available amount, or undefined if it is not. */
export function findShortfall(
  amount: bigint,
  { max, afterMerging }: Limits,
  { total, spendable }: Pick<Balance, "total" | "spendable">,
): Shortfall | undefined {
  if (amount <= max) return undefined;
  if (amount > total) return "balance";
  if (amount > spendable) return "reserved";
  return amount > afterMerging ? "fee" : "inPieces";
}

/**
 * Returns the cost of the merges that an offer or a swap needs first. Returns undefined if it needs none, or if merging
 * cannot cover it. Throws the same errors as `wallet.minimumFee`.
 */
export async function quoteMerges(
  wallet: Wallet,
  kind: "offer" | "swap",
  { value, tokenId }: Amount,
): Promise<Cost | undefined> {
  const conditions = await wallet[INTERNALS].fetchConditions(tokenId);
  const { inputs, totals } = await wallet[INTERNALS].listInputTotals(tokenId, conditions, RULES[kind].inputs);
  const merges = totals.findIndex((total) => total >= value);
  if (merges <= 0) return undefined;
  return { fee: conditions.fee, tokenId, merges, outputs: inputs };
}

/** Returns the largest part of an offer that `available` can pay for. The price of a part is rounded up. */
export function findMaxFill(maxFill: bigint, fullPrice: bigint, available: bigint): bigint {
  return available >= fullPrice ? maxFill : (available * maxFill) / fullPrice;
}
