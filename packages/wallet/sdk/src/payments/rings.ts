import type { RandomBytes } from "@mobilecoin-ts/curve";
import type { NetworkState, PaymentAccess } from "../network/ledger-access.ts";
import type { PaymentInput, TakenOffer } from "./inputs.ts";
import { chooseMixins } from "./mixins.ts";

/** Returns a ring for each input, with the real output first, and the proofs that an offer lacks, all for one ledger state. */
export async function ringsOf(
  inputs: readonly PaymentInput[],
  taken: TakenOffer | undefined,
  { txOutCount }: NetworkState,
  ledger: PaymentAccess,
  random: RandomBytes,
) {
  const real = inputs.map(({ globalIndex }) => globalIndex);
  const offered = taken?.offer.txOutGlobalIndices ?? [];
  const mixins = chooseMixins(real, txOutCount, random, offered);
  const rings = real.map((index, i) => [index, ...mixins[i]!]);
  const proven = await ledger.provenTxOuts([...rings.flat(), ...offered]);
  let next = 0;
  return {
    rings: rings.map((ring) => ring.map(() => proven[next++]!)),
    offerProofs: proven.slice(next).map(({ proof }) => proof),
  };
}
