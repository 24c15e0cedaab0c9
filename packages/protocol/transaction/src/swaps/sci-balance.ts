import { mulRoundUp } from "@mobilecoin-ts/crypto";
import { rejectedAs } from "../rejection.ts";
import { revealAmount } from "../tx/input-rules.ts";
import type { Amount } from "../tx-out/amount.ts";
import { requireRules, type SignedContingentInput, sciError } from "./signed-contingent-input.ts";

/** A change in the balance of one token, in the token's smallest unit. */
export interface BalanceChange {
  readonly tokenId: bigint;
  /** The amount of the change: negative if paid, positive if received. */
  readonly value: bigint;
}

/**
 * Returns the balance changes for an offer's signer if the offer is filled, sorted by token id (02 section 2.19). The
 * signer pays the input and receives the required outputs. In a partial fill, the signer also receives the unfilled
 * change and a proportional share of each partial fill output. The counterparty's balances change by the opposite
 * amounts.
 *
 * @param fillValue The amount taken from the partial fill change. Pass 0 for all-or-nothing offers.
 * @throws TransactionError in area `sci`: `MissingRules`, `RevealedTxOut`, `ZeroPartialFillChange`, or
 * `PartialFillValueTooLarge` if `fillValue` exceeds the change or is nonzero for an all-or-nothing offer.
 */
export function sciBalance(sci: SignedContingentInput, fillValue = 0n): readonly BalanceChange[] {
  const rules = requireRules(sci);
  const balances = new Map<bigint, bigint>();
  const add = ({ value, tokenId }: Amount, sign: 1n | -1n): void => {
    balances.set(tokenId, (balances.get(tokenId) ?? 0n) + sign * value);
  };
  add(sci.pseudoOutputAmount, -1n);
  for (const amount of sci.requiredOutputAmounts) add(amount, 1n);

  const { partialFillChange, partialFillOutputs } = rules;
  if (partialFillChange === undefined) {
    if (fillValue !== 0n)
      throw sciError("PartialFillValueTooLarge", "the offer does not allow partial fills");
  } else {
    const change = rejectedAs("sci", "RevealedTxOut", () => revealAmount(partialFillChange));
    if (change.value === 0n) throw sciError("ZeroPartialFillChange", "the partial fill change is zero");
    if (fillValue > change.value) {
      throw sciError("PartialFillValueTooLarge", "the fill value exceeds the partial fill change");
    }
    add({ value: change.value - fillValue, tokenId: change.tokenId }, 1n);
    for (const output of partialFillOutputs) {
      const { value, tokenId } = rejectedAs("sci", "RevealedTxOut", () => revealAmount(output));
      add({ value: fractionOf(value, fillValue, change.value), tokenId }, 1n);
    }
  }
  return [...balances]
    .map(([tokenId, value]) => ({ tokenId, value }))
    .sort((a, b) => (a.tokenId < b.tokenId ? -1 : 1));
}

/** Returns ⌈value · part / whole⌉. `part` must not exceed `whole`, so the result never exceeds `value`. */
export function fractionOf(value: bigint, part: bigint, whole: bigint): bigint {
  const fraction = mulRoundUp({ numerator: part, denominator: whole }, value);
  if (fraction === undefined) throw new RangeError("the part must not exceed the whole");
  return fraction;
}
