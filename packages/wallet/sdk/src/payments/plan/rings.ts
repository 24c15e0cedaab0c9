import type { RandomBytes } from "@mobilecoin-ts/curve";
import { type BlockCount, RING_SIZE, type TxOut, txOutEquals } from "@mobilecoin-ts/transaction";
import { SdkError } from "../../error.ts";
import type { NetworkState, PaymentAccess, PaymentReads } from "../../network/ledger-access.ts";
import { OutputLookup } from "../../network/output-lookup.ts";
import type { PaymentInput, TakenOffer } from "./inputs.ts";
import { chooseMixins, txOutCountFor } from "./mixins.ts";

/**
 * The maximum number of witnesses, which are outputs added to a ring so that consensus checks that they exist (see
 * `ringsOf`). They replace at most half of the first ring's mixins.
 */
const MAX_WITNESSES = (RING_SIZE - 1) / 2;

/**
 * Returns the network state for selecting inputs and mixins. Call it after the sync that finds the inputs.
 *
 * @throws SdkError `FogUnavailable` if Fog ledger is far behind, or any error from `PaymentAccess.networkState`.
 */
export function stateForRings(network: PaymentReads, syncedCount: BlockCount): Promise<NetworkState> {
  return network.networkState({ minTxOutCount: BigInt(RING_SIZE), minBlockCount: syncedCount });
}

/**
 * Returns a ring for each input, with the real output first. If the payment accepts an offer, also returns the
 * membership proofs for the offer's ring, which the offer does not include. All proofs refer to the same ledger state.
 *
 * @param state The result of `stateForRings`. It is requested again if it has too few outputs for these inputs.
 * @param witnesses Outputs that must exist for the payment to be safe. If the wallet uses Fog, they are included as
 * ring members, so that consensus rejects the transaction if Fog fabricated them.
 * @throws SdkError `NotEnoughMixins`, `FogUnavailable`.
 */
export async function ringsOf(
  inputs: readonly PaymentInput[],
  taken: TakenOffer | undefined,
  state: NetworkState,
  ledger: PaymentAccess,
  random: RandomBytes,
  witnesses: readonly TxOut[] = [],
) {
  const real = inputs.map(({ globalIndex }) => globalIndex);
  const offered = taken?.offer.txOutGlobalIndices ?? [];
  const required = "blocks" in ledger || real.length === 0 ? [] : witnesses.slice(0, MAX_WITNESSES);
  const lookup = new OutputLookup(ledger);
  const found = await Promise.all(required.map(({ publicKey }) => lookup.txOutIndex(publicKey)));
  const forced = found
    .filter((index) => index !== undefined)
    .filter((index) => ![...real, ...offered].includes(index));
  const others = [...offered, ...forced];
  const members = BigInt(real.length * RING_SIZE + others.length);
  const minTxOutCount = txOutCountFor([...real, members - 1n]);
  const { txOutCount } =
    state.txOutCount < minTxOutCount ? await ledger.networkState({ minTxOutCount }) : state;
  const mixins = chooseMixins(real, txOutCount, random, others);
  const rings = real.map((index, i) =>
    [index, ...(i === 0 ? forced : []), ...mixins[i]!].slice(0, RING_SIZE),
  );
  const proven = await ledger.provenTxOuts([...rings.flat(), ...offered]);
  if (!required.every((witness) => proven.some(({ txOut }) => txOutEquals(txOut, witness)))) {
    throw new SdkError("FogUnavailable", "Fog ledger returned contradictory outputs; retry later", {
      retryable: true,
    });
  }
  let next = 0;
  return {
    rings: rings.map((ring) => ring.map(() => proven[next++]!)),
    offerProofs: proven.slice(next).map(({ proof }) => proof),
  };
}
