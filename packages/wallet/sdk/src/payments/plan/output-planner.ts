/**
 * Plans merges, moves and splits from the values of an account's outputs.
 *
 * Merges are counted along one sequence for any set of outputs, in which each merge spends the largest outputs. Every plan is
 * a prefix of that sequence, so the maximum, a quote, a sweep and the merges themselves agree. A round regroups a plan's
 * outputs into merges with disjoint inputs. Each one that lands shortens the plan by one, whatever happens to the others.
 */
import { MAX_INPUTS, MAX_OUTPUTS, RING_SIZE } from "@mobilecoin-ts/transaction";

/** The limit on an output's value, and on a payment's amount plus its fee, which its memo records. */
export const MAX_VALUE = (1n << 64n) - 1n;

/** A merge adds the merged output and a decoy to the ledger. */
export const MERGE_OUTPUTS = 2n;

/** The most merges in one round. It limits the pending transactions that a wallet stores, tracks and proposes again. */
export const MAX_ROUND_MERGES = 16;

/** A pool is refilled once it has fewer than this share of its outputs, so that a payment rarely causes a split. */
const REFILL_SHARE = 0.75;

/** A move must be worth this many fees, so that dust cannot use up a fee budget. */
const MIN_MOVE_FEES = 10n;

/** The network's conditions for transactions in one token. */
export interface Conditions {
  /** The fee of each transaction. */
  readonly fee: bigint;
  /** The number of outputs in the ledger. Rings cannot share members, so a small ledger limits the number of inputs. */
  readonly txOutCount: bigint;
}

/** Returns the maximum number of inputs that a transaction can have, which is 0 if the ledger cannot fill one ring. */
export function countInputSlots(txOutCount: bigint): number {
  return Math.min(MAX_INPUTS, Number(txOutCount / BigInt(RING_SIZE)));
}

interface Stage {
  /** The number of merges so far. */
  readonly merges: number;
  /** The value that one transaction can spend, including its fee. */
  readonly spendable: bigint;
}

/** The limits on the inputs of the transaction that the merges prepare for. */
export interface InputLimits {
  /** The maximum number of the planned outputs that it can spend. */
  readonly maxInputs?: number | undefined;
  /** The number of its inputs that are not among the planned outputs. */
  readonly otherInputs?: number | undefined;
}

/** Yields the state before any merge and after each one, for as long as a merge adds more value than it costs. */
function* listStages(
  values: readonly bigint[],
  { fee, txOutCount }: Conditions,
  { maxInputs = MAX_INPUTS, otherInputs = 0 }: InputLimits = {},
): Generator<Stage, void> {
  const held = values.filter((value) => value > 0n).sort(compare);
  for (let merges = 0, previous = -1n; ; merges++) {
    const slots = countInputSlots(txOutCount + MERGE_OUTPUTS * BigInt(merges));
    const spendable = sum(takeLast(held, Math.min(maxInputs, slots - otherInputs)));
    if (spendable <= previous) return;
    yield { merges, spendable };
    previous = spendable;
    const merged = computeMerged(held.splice(Math.max(0, held.length - slots)), fee);
    if (merged <= 0n) return;
    held.splice(held.findLastIndex((value) => value <= merged) + 1, 0, merged);
  }
}

/** The value that a transaction can spend, for each number of merges that precede it. */
export interface InputTotals {
  /** The number of the account's outputs that the transaction can spend. */
  readonly inputs: number;
  /** The value of those outputs, indexed by the number of merges. It has at least one element, and never decreases. */
  readonly totals: readonly bigint[];
}

/** Returns the value that a transaction with these limits can spend now, and after each merge that adds value. */
export function listInputTotals(
  values: readonly bigint[],
  conditions: Conditions,
  { maxInputs = MAX_INPUTS, otherInputs = 0 }: InputLimits,
): InputTotals {
  const inputs = Math.min(maxInputs, countInputSlots(conditions.txOutCount) - otherInputs);
  const stages = [...listStages(values, conditions, { maxInputs: inputs })];
  return { inputs, totals: stages.map(({ spendable }) => min(spendable, MAX_VALUE)) };
}

function computeMerged(inputs: readonly bigint[], fee: bigint): bigint {
  return min(sum(inputs) - fee, MAX_VALUE);
}

export interface MergePlan {
  /** The number of merges, which may be 0. */
  readonly merges: number;
  /** The number of outputs that the first merge spends. They are the largest ones. */
  readonly inputs: number;
  /** The value of the first merge's output. */
  readonly mergeAmount: bigint;
}

/** Returns the fewest merges after which one transaction can spend `target`, or undefined if merging cannot reach it. */
export function planMerges(
  values: readonly bigint[],
  target: bigint,
  conditions: Conditions,
  limits?: InputLimits,
): MergePlan | undefined {
  for (const { merges, spendable } of listStages(values, conditions, limits)) {
    if (spendable < target) continue;
    const inputs = listLargest(values, conditions);
    return { merges, inputs: inputs.length, mergeAmount: computeMerged(inputs, conditions.fee) };
  }
  return undefined;
}

/**
 * Returns the number of inputs of each merge in a plan's first round. The merges spend consecutive groups of `largest`.
 *
 * @param largest The positive values in descending order.
 * @param plan The result of `planMerges` for the other arguments. It must have at least one merge.
 */
export function planRound(
  largest: readonly bigint[],
  target: bigint,
  { fee, txOutCount }: Conditions,
  { merges, inputs }: MergePlan,
  maxInputs = MAX_INPUTS,
): readonly number[] {
  const slots = countInputSlots(txOutCount);
  const round = [inputs];
  // On a small ledger, the plan may count on the mixins that its own merges add.
  if (countInputSlots(txOutCount + MERGE_OUTPUTS * BigInt(merges)) > slots) return round;

  // The merged outputs must be worth less than their payment (see `findSpared`), so the last needed output stays unmerged.
  let missing = target + fee * BigInt(merges);
  const last = largest.findIndex((value) => {
    missing -= value;
    return missing <= 0n;
  });
  // A merge with spare inputs shortens the plan only if the payment can spend all merged outputs and the last needed one.
  const mustBeFull = merges >= Math.min(maxInputs, slots);
  while (round.length < Math.min(merges, MAX_ROUND_MERGES)) {
    const start = round.length * slots;
    const group = largest.slice(start, Math.min(start + slots, last));
    if (mustBeFull && group.length < slots) break;
    if (sum(group.slice(1)) <= fee) break;
    if (sum(largest.slice(0, start + group.length)) - fee * BigInt(round.length + 1) >= target) break;
    round.push(group.length);
  }
  return round;
}

/** Returns the largest amount that one transaction can pay without merging. It needs only the 16 largest values. */
export function computeMaxPayment(values: readonly bigint[], conditions: Conditions): bigint {
  return deductFee(sum(listLargest(values, conditions)), conditions.fee);
}

/**
 * Returns the largest amount that can be paid after merging, so that `reserve` remains after all fees. The amount is 0
 * if nothing can be paid.
 */
export function planSweep(values: readonly bigint[], conditions: Conditions, reserve = 0n) {
  const { fee } = conditions;
  const budget = sum(values) - reserve;
  let best = { amount: 0n, merges: 0 };
  for (const { merges, spendable } of listStages(values, conditions)) {
    const amount = deductFee(min(spendable, budget - fee * BigInt(merges)), fee);
    if (amount > best.amount) best = { amount, merges };
  }
  return best;
}

export interface MovableOutput {
  readonly value: bigint;
  /** Whether the output has waited long enough for others to share its fee. */
  readonly isDue: boolean;
}

/**
 * Returns the inputs of the next move, which is a merge that takes outputs off their subaddresses. It spends the largest
 * outputs once they fill a transaction, or once the due ones justify a fee. Until then, the result is empty. Dust only fills
 * spare inputs.
 */
export function planMove<Output extends MovableOutput>(
  outputs: readonly Output[],
  { fee, txOutCount }: Conditions,
): readonly Output[] {
  const slots = countInputSlots(txOutCount);
  const largest = outputs.filter(({ value }) => value > 0n).sort((a, b) => compare(b.value, a.value));
  const total = (some: readonly Output[]) => sum(some.slice(0, slots).map(({ value }) => value));
  const batch = largest.slice(0, slots);
  const isFull = batch.length === slots && batch.every(({ value }) => value > fee);
  if (total(isFull ? batch : largest.filter(({ isDue }) => isDue)) < MIN_MOVE_FEES * fee) return [];
  while (total(batch) > MAX_VALUE) batch.pop();
  return batch;
}

/** The size of an account's pool of spendable outputs in one token. */
export interface PoolSize {
  /** The number of outputs, which is the number of payments that can share a block. */
  readonly outputs: number;
  /** The value, in smallest units, below which an output does not count. Choose a typical payment plus its fee. */
  readonly minValue: bigint;
}

export interface PoolOutput {
  readonly value: bigint;
  readonly blockIndex: bigint;
  /** Whether a merge created the output. */
  readonly isMerged: boolean;
  /** Whether a split may spend the output. */
  readonly isFree: boolean;
}

export interface Pool<Output extends PoolOutput> extends PoolSize {
  /** The unspent outputs that are worth at least `minValue`. */
  readonly members: readonly Output[];
  /** The value of all unspent outputs, including the small ones. */
  readonly balance: bigint;
  /** The amounts that one transaction must be able to pay, if they are less than the balance. */
  readonly payable: readonly bigint[];
}

/** A self-payment that divides an output into `payees` outputs of `amount` and change of at least `amount`. */
export interface Split<Output> {
  readonly input: Output;
  readonly payees: number;
  readonly amount: bigint;
}

/** Returns whether a pool with this many members needs more. */
export function isPoolShort(members: number, { outputs }: PoolSize): boolean {
  return members < REFILL_SHARE * outputs;
}

/**
 * Returns the splits that refill a pool with few transactions. It prefers small outputs, so that the large ones remain
 * available for large payments. Two rules keep splits and merges from alternating:
 *
 * - A split never undoes a merge. Until a merged output is spent, only outputs from later blocks are split.
 * - A split never makes a merge necessary. One transaction can still pay each `payable` amount afterwards.
 */
export function planSplits<Output extends PoolOutput>(
  pool: Pool<Output>,
  conditions: Conditions,
): readonly Split<Output>[] {
  const { members, minValue } = pool;
  if (!isPoolShort(members.length, pool)) return [];
  const { fee } = conditions;
  const merged = members.filter(({ isMerged }) => isMerged);
  const countPayees = ({ value }: Output) => Number((value - fee) / minValue) - 1;
  const candidates = members
    .filter((output) => output.isFree && countPayees(output) > 0)
    .filter((output) => merged.every(({ blockIndex }) => output.blockIndex > blockIndex))
    .sort((a, b) => compare(a.value, b.value));
  const payable = pool.payable.filter((amount) => amount < pool.balance);
  const splits: Split<Output>[] = [];
  let values: readonly bigint[] = members.map(({ value }) => value);
  const apply = ({ input: { value }, payees, amount }: Split<Output>) => [
    ...values.toSpliced(values.indexOf(value), 1),
    ...Array<bigint>(payees).fill(amount),
    value - fee - amount * BigInt(payees),
  ];
  const isAllowed = (split: Split<Output>) =>
    payable.every((amount) => amount <= computeMaxPayment(apply(split), conditions));
  while (values.length < pool.outputs) {
    const wanted = Math.min(pool.outputs - values.length, MAX_OUTPUTS - 1);
    // If no output is large enough, the index is -1, which selects the largest one.
    const [input] = candidates.splice(
      candidates.findIndex((output) => countPayees(output) >= wanted),
      1,
    );
    if (input === undefined) break;
    const split = listSplits(input, Math.min(wanted, countPayees(input)), minValue, fee).find(isAllowed);
    if (split === undefined) break;
    splits.push(split);
    values = apply(split);
  }
  return splits;
}

/**
 * Returns the ways to split an output, in order of preference. Equal pieces serve the most payments, and pieces of
 * `minValue` leave the most value in one output.
 */
function listSplits<Output extends PoolOutput>(input: Output, payees: number, minValue: bigint, fee: bigint) {
  const equal = { input, payees, amount: (input.value - fee) / BigInt(payees + 1) };
  return [
    equal,
    ...Array.from({ length: payees }, (_, i) => ({ input, payees: payees - i, amount: minValue })),
  ];
}

/** Returns the largest values that one transaction can spend. */
function listLargest(values: readonly bigint[], { txOutCount }: Conditions): readonly bigint[] {
  return takeLast(values.filter((value) => value > 0n).sort(compare), countInputSlots(txOutCount));
}

function deductFee(spendable: bigint, fee: bigint): bigint {
  return spendable > fee ? min(spendable, MAX_VALUE) - fee : 0n;
}

function takeLast(values: readonly bigint[], count: number): readonly bigint[] {
  return count > 0 ? values.slice(-count) : [];
}

function sum(values: readonly bigint[]): bigint {
  return values.reduce((total, value) => total + value, 0n);
}

function min(a: bigint, b: bigint): bigint {
  return a < b ? a : b;
}

function compare(a: bigint, b: bigint): number {
  return Number(a > b) - Number(a < b);
}
