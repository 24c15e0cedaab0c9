import { isDeepStrictEqual } from "node:util";
import { bytesToHex } from "@mobilecoin-ts/crypto";
import { txHash } from "@mobilecoin-ts/transaction";
import { GIFT } from "../world/parties.ts";
import type { History, Violation } from "./history.ts";
import { describeIntent, fulfills, type Intent, isMerge, paysExactly } from "./intent.ts";
import { fingerprintOf, type LandedTx, type LedgerFacts } from "./read-ledger.ts";

const fulfillsAny = (landed: LandedTx, intents: readonly Intent[]) =>
  intents.some(({ terms }) => fulfills(landed, terms));

const describeAny = (intents: readonly Intent[]) => intents.map(describeIntent).join(" or ");

/** Checks that the payees really were paid in the block that each `paid` report specifies. */
export function* checkPaid(history: History, { transactions }: LedgerFacts): Iterable<Violation> {
  for (const { by, intents, blockIndex } of history.paid) {
    const block = transactions.filter((one) => one.blockIndex === blockIndex);
    if (block.some((one) => fulfillsAny(one, intents))) continue;
    if (intents.some((intent) => isCopiedClaim(intent, block, history))) continue;
    const message = `${by} reported ${describeAny(intents)} as paid in block ${blockIndex}, but that block does not contain the payment`;
    yield { property: "falsePaid", message };
  }
}

/**
 * Returns whether a block spends a gift and contains exact copies of all outputs of the account's claim. Blocks do not
 * link inputs to outputs, so such a block contains everything that the claim itself would have added.
 */
export function isCopiedClaim(
  { terms }: Intent,
  block: readonly LandedTx[],
  { exposures }: History,
): boolean {
  if (terms.kind !== "collect" || !block.some(({ keyImages }) => keyImages.includes(terms.keyImage)))
    return false;
  const landed = block.flatMap(({ tx }) => tx.prefix.outputs);
  return exposures.some(
    ({ prefix, keyImages }) =>
      keyImages.includes(terms.keyImage) &&
      paysExactly(prefix, []) &&
      prefix.outputs.every((txOut) => landed.some((one) => isDeepStrictEqual(one, txOut))),
  );
}

/**
 * Checks that each idempotency key or keyless order resulted in at most one payment, that deliberate repeats were paid, and
 * that the account spent funds only on request.
 */
export function* checkSpending(history: History, { transactions }: LedgerFacts): Iterable<Violation> {
  const intents = [...new Set(history.requests.map(({ intent }) => intent))];
  const transfers = intents.filter(({ terms }) => terms.kind === "transfer");
  for (const [key, variants] of Map.groupBy(transfers, (intent) => intent.key)) {
    const blocks = transactions.filter((one) => fulfillsAny(one, variants)).map((one) => one.blockIndex);
    const repeats = history.repeats.filter((repeat) => repeat.key === key);
    if (blocks.length > 1 + repeats.length)
      yield {
        property: "paidTwice",
        message: `"${key}" was paid more than once, in blocks ${blocks.join(", ")}`,
      };
    if (repeats.some(({ isConfirmed }) => isConfirmed) && blocks.length <= repeats.length)
      yield {
        property: "falsePaid",
        message: `the deliberate repeat of "${key}" was confirmed, but not paid`,
      };
  }
  for (const landed of transactions) {
    // Anyone who has a gift's code may spend the gift.
    if (landed.spent.every(({ holder }) => holder === GIFT) || fulfillsAny(landed, intents)) continue;
    const message = `a transaction in block ${landed.blockIndex} spends the account's money and matches no request`;
    yield { property: "unauthorizedSpend", message };
  }
}

/** Checks that each merge in the ledger has an approval of its own, which covers its fee. */
export function* checkMerges({ requests }: History, { transactions }: LedgerFacts): Iterable<Violation> {
  const descending = (a: bigint, b: bigint) => Number(b - a);
  const intents = [...new Set(requests.map(({ intent }) => intent))];
  const approved = intents
    .flatMap(({ terms }) => (terms.kind === "merge" ? [terms.fee] : []))
    .sort(descending);
  const fees = transactions
    .filter(isMerge)
    .map(({ tx }) => tx.prefix.fee)
    .sort(descending);
  if (fees.every((fee, i) => fee <= (approved[i] ?? -1n))) return;
  const message = `the merges cost [${fees.join(", ")}], but the approved fees are [${approved.join(", ")}]`;
  yield { property: "unauthorizedSpend", message };
}

/** Checks that if a payment was reported as void, none of its transactions ever landed. */
export function* checkVoid({ voids }: History, { transactions }: LedgerFacts): Iterable<Violation> {
  for (const { by, intents, txHash: reportedHash, exposed } of voids) {
    for (const landed of transactions.filter((one) => fulfillsAny(one, intents))) {
      // Check exposed transactions only for transfers, because only a transfer's terms are unique to its key.
      const wasExposed =
        intents.every(({ terms }) => terms.kind === "transfer") &&
        exposed.some(({ fingerprint }) => fingerprint === fingerprintOf(landed.tx.prefix));
      if (!wasExposed && reportedHash !== bytesToHex(txHash(landed.tx))) continue;
      const message = `${by} reported ${describeAny(intents)} as void, but it landed in block ${landed.blockIndex}`;
      yield { property: "falseVoid", message };
    }
  }
}

/** Checks that no transaction left a wallet for a payment that was discarded while it waited for change. */
export function* checkDiscarded({ discarded, exposures }: History): Iterable<Violation> {
  for (const { key, terms } of discarded) {
    if (exposures.some(({ prefix }) => paysExactly(prefix, terms.legs)))
      yield { property: "falseVoid", message: `"${key}" was discarded while it waited, but it was sent` };
  }
}

/** Checks that a key that was reported as cancelled never paid, although the final phase requests it again. */
export function* checkCancelled(history: History, { transactions }: LedgerFacts): Iterable<Violation> {
  for (const key of history.cancelled) {
    const landed = transactions.find((one) => fulfillsAny(one, history.intentsOf(key)));
    if (landed !== undefined)
      yield {
        property: "falseVoid",
        message: `"${key}" was cancelled, but it landed in block ${landed.blockIndex}`,
      };
  }
}
