import { randomInt } from "node:crypto";
import { SdkError } from "@mobilecoin-ts/sdk";

/**
 * Returns `count` distinct global indices below `txOutCount`, sampled uniformly from the whole ledger.
 *
 * @throws SdkError `NotEnoughMixins`
 */
export function chooseOutputs(
  count: number,
  txOutCount: bigint,
  excluded: readonly bigint[],
): readonly bigint[] {
  const needed = BigInt(count + excluded.length);
  if (txOutCount < needed) {
    throw new SdkError("NotEnoughMixins", `the ledger has ${txOutCount} outputs, and ${needed} are needed`, {
      data: { found: txOutCount, needed },
    });
  }
  const taken = new Set(excluded);
  const chosen: bigint[] = [];
  while (chosen.length < count) {
    const index = BigInt(randomInt(Number(txOutCount)));
    if (taken.has(index)) continue;
    taken.add(index);
    chosen.push(index);
  }
  return chosen;
}
