import { randomInt } from "node:crypto";
import { SdkError } from "@mobilecoin-ts/sdk";

/**
 * Returns the number of outputs that a ledger needs to supply `count` mixins and to include all excluded outputs. An
 * input outside the sampled range would be identifiable as the newest member of its ring.
 */
export function outputsNeeded(count: number, excluded: readonly bigint[]): bigint {
  return excluded.reduce(
    (needed, index) => (index < needed ? needed : index + 1n),
    BigInt(count + excluded.length),
  );
}

/**
 * Returns `count` distinct global indices below `txOutCount`, sampled uniformly from the whole ledger.
 *
 * @throws SdkError `NotEnoughMixins`
 */
export function chooseOutputs(
  count: number,
  txOutCount: bigint,
  excluded: readonly bigint[],
  drawBelow: (limit: number) => number = randomInt,
): readonly bigint[] {
  const needed = outputsNeeded(count, excluded);
  if (txOutCount < needed) {
    throw new SdkError("NotEnoughMixins", `the ledger has ${txOutCount} outputs, and ${needed} are needed`, {
      data: { found: txOutCount, needed },
      retryable: excluded.some((index) => index >= txOutCount),
    });
  }
  const taken = new Set(excluded);
  const chosen: bigint[] = [];
  while (chosen.length < count) {
    const index = BigInt(drawBelow(Number(txOutCount)));
    if (taken.has(index)) continue;
    taken.add(index);
    chosen.push(index);
  }
  return chosen;
}
