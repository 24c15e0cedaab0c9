import { equalBytes } from "@mobilecoin-ts/crypto";
import type { PaymentContext } from "./context.ts";
import { type Attempt, prefixOf } from "./journal/attempt.ts";
import { liveAttempts } from "./journal/state.ts";
import { openOutput } from "./model/outputs.ts";
import { reportLag } from "./plan/shortfall.ts";

interface SweepFunds {
  /** The values of the outputs that the account will have once its pending payments have landed. */
  readonly values: readonly bigint[];
  /** The amounts and fees of the payments that are waiting for those outputs. */
  readonly owed: bigint;
}

/**
 * Returns the funds that a sweep can count on. It counts payments in progress as paid instead of waiting for them, so that
 * a busy account cannot starve a sweep.
 *
 * @throws SdkError `FogUnavailable` if Fog has reported another spend without its change.
 */
export function readSweepFunds(context: PaymentContext, tokenId: bigint, fee: bigint): SweepFunds {
  const { planner, journal } = context.pipeline;
  const { outputs } = context.source;
  const values = planner.available(tokenId).map(({ amount }) => amount.value);

  // A payment's change is among the unspent outputs only once its inputs no longer are.
  const spendable = new Set(outputs.spendable(tokenId));
  const holders = new Set<string>();
  for (const output of outputs.unspent(tokenId)) {
    const holder = planner.pendingHolderOf([output], undefined);
    if (holder !== undefined) holders.add(holder);
    else if (!spendable.has(output))
      throw reportLag({ synced: outputs.blockCount, network: planner.networkBlockCount, usesFog: true });
  }

  let owed = 0n;
  for (const record of journal.open.values()) {
    if (record.state.kind === "waiting" && record.terms.tokenId === tokenId)
      owed += record.terms.amount + fee;
    const attempt = holders.has(record.id) ? liveAttempts(record).at(-1) : undefined;
    if (attempt !== undefined) values.push(...listReturned(context, attempt, tokenId));
  }
  return { values, owed };
}

/** Returns the values that a transaction pays to the account itself, apart from gifts. */
function listReturned({ account }: PaymentContext, { built, outputs }: Attempt, tokenId: bigint): bigint[] {
  const gift = outputs.find(({ role }) => role === "gift");
  return prefixOf(built).outputs.flatMap((txOut) => {
    if (gift !== undefined && equalBytes(gift.publicKey, txOut.publicKey)) return [];
    const amount = openOutput(txOut, account.viewPrivateKey)?.amount;
    return amount?.tokenId === tokenId && amount.value > 0n ? [amount.value] : [];
  });
}
