import { MAX_INPUTS, RING_SIZE, selectInputs } from "@mobilecoin-ts/transaction";
import { formatTokenAmount } from "../amounts.ts";
import { SdkError } from "../error.ts";
import type { UnverifiedTxOut } from "../sync/wallet-tx-out.ts";
import { insufficientFunds } from "./errors.ts";
import type { PaymentInput } from "./inputs.ts";
import { sumOf } from "./inputs.ts";

/**
 * Outputs of a token that an account keeps: as many as one transaction can spend, so that all it holds can be paid at
 * once, and payments can be made side by side. Payments take the smallest of those beyond along.
 */
const KEPT_OUTPUTS = MAX_INPUTS;

/**
 * The range proof of a transaction covers inputs, payment and change, and costs as much as one for the next power of two: what
 * payments take along fits into the smallest proof that is still quick on a phone, or into one that is needed anyway.
 */
const QUICK_PROOF = 8;

const MAX_VALUE = (1n << 64n) - 1n;

export interface InputChoiceOptions {
  /** Unspent outputs of the token that no other payment spends, oldest first. */
  readonly free: readonly UnverifiedTxOut[];
  /** Groups of outputs to add, one group after another, while the outputs so far cannot pay the amount. */
  readonly fallbacks?: readonly (readonly UnverifiedTxOut[])[];
  /** What the payment spends in any case. */
  readonly fixed: readonly PaymentInput[];
  readonly tokenId: bigint;
  readonly amount: bigint;
  /** Nothing where others pay it. */
  readonly fee: bigint;
  /** Of a payment that merges outputs; as `fee` unless given. */
  readonly mergeFee?: bigint;
  /** How many inputs others bring. */
  readonly otherInputs?: number;
  /** The number of lock outputs, which the range proof also covers. */
  readonly locks?: number;
  /** Number of TxOuts in the ledger: no ring shares a member with another, so a small ledger allows few inputs. */
  readonly txOutCount: bigint;
}

/**
 * Chooses what a payment spends: the oldest outputs that suffice and, where an account holds many, the smallest ones too,
 * which come back merged in the change at no cost.
 *
 * @throws SdkError `InsufficientFunds`; `WouldNeedDefragmentation`, whose `data` says how many payments to oneself merge
 * enough (`merges`), what to pay in the first (`mergeAmount`) and the fee of each (`mergeFee`).
 */
export function chooseInputs(options: InputChoiceOptions): readonly PaymentInput[] {
  const {
    free,
    fallbacks = [],
    fixed,
    tokenId,
    amount,
    fee,
    mergeFee = fee,
    otherInputs = 0,
    txOutCount,
  } = options;
  const target = amount + fee - sumOf(fixed);
  if (target <= 0n) return fixed;
  const limit = Math.max(1, mostInputs(txOutCount) - otherInputs - fixed.length);
  const isCandidate = (output: UnverifiedTxOut) => output.amount.value > 0n && !fixed.includes(output);
  const preferred = free.filter(isCandidate);
  let candidates = preferred;
  let values = candidates.map((output) => output.amount.value);
  let narrow = selectInputs(values, target, limit);
  for (const group of fallbacks) {
    if (narrow.result === "selected") break;
    candidates = [...candidates, ...group.filter(isCandidate)];
    values = candidates.map((output) => output.amount.value);
    narrow = selectInputs(values, target, limit);
  }
  const merging = narrow.result === "wouldNeedDefragmentation" && mergingFor(values, target, mergeFee, limit);
  // Where a small ledger is all that stands in the way, choosing rings says so.
  const selection = merging === undefined ? selectInputs(values, target, MAX_INPUTS - otherInputs) : narrow;
  if (selection.result === "selected") {
    const chosen = [...fixed, ...selection.positions.map((position) => candidates[position]!)];
    return [...chosen, ...worthMerging(preferred, chosen, options)];
  }
  const data = { tokenId, outputs: candidates.length };
  if (merging === undefined || merging === false) {
    const spendable = [...fixed.map((input) => input.amount.value), ...values];
    throw insufficientFunds(
      "the spendable balance does not cover the amount and the fee",
      options,
      spendable,
    );
  }
  const { merges, mergeAmount } = merging;
  const again = merges === 1 ? "" : `; that has to be done ${merges} times`;
  throw new SdkError(
    "WouldNeedDefragmentation",
    `the amount is spread over more than the ${limit} outputs that one payment can spend; first pay ` +
      `${formatTokenAmount(mergeAmount, tokenId)} to yourself, which merges ${limit} outputs into one and costs ` +
      `${formatTokenAmount(mergeFee, tokenId)}${again}`,
    { data: { ...data, merges, mergeAmount, mergeFee } },
  );
}

/** The smallest outputs beyond those an account keeps, as far as rings take up no more than half of the ledger. */
function worthMerging(
  candidates: readonly UnverifiedTxOut[],
  chosen: readonly PaymentInput[],
  { amount, fee, otherInputs = 0, locks = 0, txOutCount }: InputChoiceOptions,
): readonly UnverifiedTxOut[] {
  const others = candidates.filter((output) => !chosen.includes(output));
  const outputCount = 2 + locks;
  const proven = chosen.length + otherInputs + outputCount;
  const room = Math.max(QUICK_PROOF, 2 ** Math.ceil(Math.log2(proven))) - outputCount;
  const most =
    Math.min(room, MAX_INPUTS, Number(txOutCount / BigInt(2 * RING_SIZE)) + otherInputs) - otherInputs;
  // With the change there is one output more than the others.
  const count = Math.min(most - chosen.length, others.length + 1 - KEPT_OUTPUTS);
  if (count <= 0) return [];
  let change = sumOf(chosen) - amount - fee;
  return smallest(others, count).filter((output) => {
    change += output.amount.value;
    return change <= MAX_VALUE;
  });
}

/** So many of the least value, in order; of the same value, the oldest. An account may have very many. */
function smallest(outputs: readonly UnverifiedTxOut[], count: number): readonly UnverifiedTxOut[] {
  const found: UnverifiedTxOut[] = [];
  for (const output of outputs) {
    const last = found.at(-1);
    if (found.length === count && last !== undefined && last.amount.value <= output.amount.value) continue;
    const place = found.findIndex(({ amount }) => amount.value > output.amount.value);
    found.splice(place < 0 ? found.length : place, 0, output);
    if (found.length > count) found.pop();
  }
  return found;
}

/** How many outputs one payment can spend, in a ledger with so many TxOuts. */
export function mostInputs(txOutCount: bigint): number {
  return Math.min(MAX_INPUTS, Math.max(1, Number(txOutCount / BigInt(RING_SIZE))));
}

/**
 * How often the largest outputs have to be merged, `limit` at a time, until `inputs` of them (as many unless given) reach the
 * target; undefined where fees would eat them up.
 */
export function mergingFor(
  values: readonly bigint[],
  target: bigint,
  fee: bigint,
  limit: number,
  inputs = limit,
) {
  const descending = values.toSorted((a, b) => ascending(b, a));
  const sum = (from: number, to: number) => descending.slice(from, to).reduce((a, b) => a + b, 0n);
  let payable = sum(0, inputs);
  let merging = sum(0, limit);
  let mergeAmount: bigint | undefined;
  for (let merges = 1, next = limit; ; merges++, next += limit - 1) {
    const merged = merging - fee < MAX_VALUE ? merging - fee : MAX_VALUE;
    mergeAmount ??= merged;
    const payableThen = merged + sum(next, next + inputs - 1);
    if (payableThen <= payable) return undefined;
    if (payableThen >= target) return { merges, mergeAmount };
    payable = payableThen;
    merging = merged + sum(next, next + limit - 1);
  }
}

function ascending(a: bigint, b: bigint): number {
  return Number(a > b) - Number(a < b);
}
