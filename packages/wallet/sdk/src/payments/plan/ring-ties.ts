/**
 * A ring may overlap an offer's ring (MCIP 57), with one exception. Consensus requires the inputs to be in strictly
 * ascending order of their rings' lowest public keys, so two rings are *tied* if they have the same lowest member.
 */
import { compareBytes } from "@mobilecoin-ts/crypto";
import { RING_SIZE } from "@mobilecoin-ts/transaction";
import { SdkError } from "../../error.ts";
import type { ProvenTxOut } from "../../network/ledger-access.ts";

type Ring = readonly ProvenTxOut[];

/** Returns whether a ring is tied with an offer. `offered` lists the offers' sorted rings, one after another. */
function isTied(ring: Ring, offered: readonly bigint[]): boolean {
  const { index } = findLowest(ring);
  return offered.some((member, i) => i % RING_SIZE === 0 && member === index);
}

/**
 * Returns the rings with one mixin of each tied ring replaced by a spare. The shared member stays if a spare has a lower
 * key, so that the result does not show whether it is the real input, which comes first.
 *
 * @throws SdkError `InvalidOffer` if the shared member is the real input and no spare has a lower key.
 */
export function breakTies(
  rings: readonly Ring[],
  offered: readonly bigint[],
  spares: readonly ProvenTxOut[],
): readonly Ring[] {
  const unused = new Set(spares);
  return rings.map((ring) => {
    if (!isTied(ring, offered)) return ring;
    const shared = ring.indexOf(findLowest(ring));
    // Witnesses occupy the first mixins' slots.
    const last = ring.findLastIndex((_, slot) => slot !== shared);
    for (const slot of shared === 0 ? [last] : [last, shared]) {
      const spare = [...unused].find((member) => !isTied(ring.with(slot, member), offered));
      if (spare === undefined) continue;
      unused.delete(spare);
      return ring.with(slot, spare);
    }
    throw new SdkError(
      "InvalidOffer",
      "the offer cannot be accepted: its ring starts with one of the payment's inputs, and no mixin has a lower public key; ask for a new offer",
    );
  });
}

function findLowest(ring: Ring): ProvenTxOut {
  return ring.reduce((a, b) => (compareBytes(a.txOut.publicKey, b.txOut.publicKey) < 0 ? a : b));
}
