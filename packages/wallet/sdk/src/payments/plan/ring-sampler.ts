/**
 * An input keeps its ring. Fog ledger's operator sees every ring that a wallet requests, and two independent rings for
 * one input would have only that input in common. Each mixin is therefore derived from a secret, the input's index and
 * the mixin's slot, so that every attempt on every device selects it again without stored state.
 *
 * Do not change the derivation: devices that run different releases must agree on it.
 */
import { blake2b256, blake2b512, compareBytes, u32le, u64le } from "@mobilecoin-ts/crypto";
import { RING_SIZE } from "@mobilecoin-ts/transaction";
import { randomBelow, requireMixins } from "./mixins.ts";

/** The maximum number of witnesses in a transaction. They replace at most half of one ring's mixins. */
export const MAX_WITNESSES = (RING_SIZE - 1) / 2;

export interface SampledInput {
  readonly globalIndex: bigint;
  /** The 32-byte secret from which the ring is derived. Anyone who has it can recognize the real input. */
  readonly secret: Uint8Array;
}

interface RingConstraints {
  /** The members of presigned rings. No output may appear in two rings of a transaction. */
  readonly offered?: readonly bigint[];
  /** Up to `MAX_WITNESSES` outputs that must appear in the transaction's rings. */
  readonly witnesses?: readonly bigint[];
}

/** A mixin's position in a ring. */
interface Slot {
  readonly seed: Uint8Array;
  /** The number of candidates that were rejected because they were already ring members. */
  collisions: number;
  index: bigint;
}

/**
 * Returns the global indexes of each input's ring, with the real input first. The mixins are uniformly distributed over
 * the ledger. A slot changes only if the ledger's growth moves it to a new output, or because of a collision or a witness.
 *
 * @throws SdkError `NotEnoughMixins`, as `chooseMixins` does.
 */
export function sampleRings(
  inputs: readonly SampledInput[],
  txOutCount: bigint,
  { offered = [], witnesses = [] }: RingConstraints = {},
): readonly (readonly bigint[])[] {
  const real = inputs.map(({ globalIndex }) => globalIndex);
  requireMixins(real, txOutCount, offered);
  const rings = inputs.map(({ globalIndex, secret }) => {
    const seed = blake2b256("mobilecoin-ts ring", secret, u64le(globalIndex));
    const slots = Array.from({ length: RING_SIZE - 1 }, (_, position): Slot => {
      const slotSeed = blake2b256("mobilecoin-ts ring slot", seed, u32le(position));
      return { seed: slotSeed, collisions: 0, index: drawIndex(slotSeed, 0, txOutCount) };
    });
    // Complete each ring separately first, so that other inputs affect only the slots that they collide with.
    resolveCollisions(slots, new Set([globalIndex]), txOutCount);
    return { globalIndex, slots, rank: blake2b256("mobilecoin-ts ring rank", seed) };
  });
  // A rank is independent of the input's position, and reveals neither the seed nor which input is older.
  const slots = [...rings].sort((a, b) => compareBytes(a.rank, b.rank)).flatMap((ring) => ring.slots);
  const members = new Set([...real, ...offered]);
  resolveCollisions(slots, members, txOutCount);
  // A displaced member is known to be a mixin, so witnesses always take the first slots.
  const missing = [...new Set(witnesses)].filter((index) => !members.has(index));
  for (const slot of slots.slice(0, MAX_WITNESSES)) {
    if (!witnesses.includes(slot.index)) slot.index = missing.shift() ?? slot.index;
  }
  return rings.map((ring) => [ring.globalIndex, ...ring.slots.map(({ index }) => index)]);
}

/**
 * Adds the slots' outputs to `members`, and redraws those that are already there. All slots claim their outputs before
 * any replacement does, so a collision never spreads to another slot.
 */
function resolveCollisions(slots: readonly Slot[], members: Set<bigint>, txOutCount: bigint): void {
  const queue = [...slots];
  for (const slot of queue) {
    if (members.has(slot.index)) {
      slot.index = drawIndex(slot.seed, ++slot.collisions, txOutCount);
      queue.push(slot);
    } else members.add(slot.index);
  }
}

/**
 * Returns a consistent hash below `txOutCount`: the first such value in a descending sequence, in which each value is
 * uniform below the previous one. The result is exactly uniform. The sequence does not depend on the count, so growth
 * from n to m outputs changes the result with probability 1 - n/m, which is the least that uniformity allows.
 */
function drawIndex(seed: Uint8Array, collisions: number, txOutCount: bigint): bigint {
  let counter = 0;
  let unread: Uint8Array = new Uint8Array(0);
  const readBytes = (length: number) => {
    if (unread.length < length)
      unread = blake2b512("mobilecoin-ts ring mixin", seed, u32le(collisions), u32le(counter++));
    const bytes = unread.subarray(0, length);
    unread = unread.subarray(length);
    return bytes;
  };
  let index = 1n << 64n;
  while (index >= txOutCount) index = randomBelow(index, readBytes);
  return index;
}
