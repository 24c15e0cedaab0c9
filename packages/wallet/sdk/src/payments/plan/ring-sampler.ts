/**
 * A ring's members are equally plausible inputs, and an input keeps its ring. Fog ledger's operator can see every ring
 * that a wallet requests. People tend to spend recent outputs, so the mixins come from the input's own aligned group of
 * outputs, where any member could have selected the others. Two independent rings for one input would have little else
 * in common, so the selection is derived from a secret and the input's index.
 *
 * Devices that run different releases must agree on the derivation. Changing it exposes inputs that are retried.
 *
 * Once its group is full, an input keeps its ring across retries, cancellations, offers, restarts and devices. Until
 * then, a new output can replace a mixin, which shows that the replaced member is not the input. If the group grows
 * from n to m outputs between two requests, about 10n/m mixins remain. A wallet therefore reuses a stored transaction's
 * ring, and repeats the rings of a payment that failed before it was stored, until the wallet is closed. It keeps no
 * ring for an offer or an inspected gift, and other devices lack these rings.
 *
 * A repeated ring links the attempts, and attempts that share only some inputs let the operator group the members into
 * rings. A witness outside the input's group is recognizable, and an operator that fabricates witnesses can expose five
 * mixins.
 *
 * Consensus accepts an output with an invalid key, but no ring that contains one. Such a member is replaced in a
 * further request, because a sender could otherwise make its neighbors unspendable.
 */
import { blake2b256, compareBytes, u64le } from "@mobilecoin-ts/crypto";
import { RING_SIZE } from "@mobilecoin-ts/transaction";
import { requireMixins } from "./mixins.ts";

/** The number of consecutive outputs from which a ring is drawn. It can hold all rings of the largest transaction. */
const GROUP_SIZE = 256n;

/** The maximum number of witnesses in a transaction. They replace at most half of one ring's mixins. */
export const MAX_WITNESSES = (RING_SIZE - 1) / 2;

export interface SampledInput {
  readonly globalIndex: bigint;
  /** The 32-byte secret from which the ring is derived. Anyone who has it can recognize the real input. */
  readonly secret: Uint8Array;
  /** The ring of an earlier attempt to spend the input. Its members are preferred to the derived ones. */
  readonly storedRing?: readonly bigint[] | undefined;
}

interface RingConstraints {
  /** Up to `MAX_WITNESSES` outputs that must appear in the transaction's rings. */
  readonly witnesses?: readonly bigint[];
  /**
   * Outputs that cannot be ring members. If an input is listed, its ring gets a twelfth member, which the caller must
   * request but not use, so that the request looks like the replacement of a mixin.
   */
  readonly unusable?: readonly bigint[];
}

/** A mixin's position in a ring. */
interface Slot {
  /** The outputs that the ring has not tried yet. All slots of a ring share them. */
  readonly candidates: Iterator<bigint, never>;
  index: bigint;
}

/**
 * Returns the global indexes of each input's ring, with the real input first. The mixins are uniformly distributed over
 * the existing outputs of the input's group, and come from earlier groups if it has too few. A mixin changes only if a
 * new output in that group replaces it, or because of a collision or a witness.
 *
 * @throws SdkError `NotEnoughMixins`, as `chooseMixins` does.
 */
export function sampleRings(
  inputs: readonly SampledInput[],
  txOutCount: bigint,
  { witnesses = [], unusable = [] }: RingConstraints = {},
): readonly (readonly bigint[])[] {
  const real = inputs.map(({ globalIndex }) => globalIndex);
  requireMixins(real, txOutCount, unusable);
  const rings = inputs.map((input) => {
    const { globalIndex, storedRing = [] } = input;
    const seed = deriveSeed(input);
    const candidates = listCandidates(seed, globalIndex, txOutCount, storedRing);
    // Complete each ring separately first, so that other inputs affect only the slots that they collide with.
    const slots = Array.from(
      { length: RING_SIZE - 1 },
      (): Slot => ({ candidates, index: candidates.next().value }),
    );
    // Witnesses take the first slots, which should hold the mixins that new outputs would replace first.
    slots.reverse();
    if (unusable.includes(globalIndex)) slots.push({ candidates, index: globalIndex });
    return { globalIndex, slots, rank: blake2b256("mobilecoin-ts ring rank", seed) };
  });
  // A rank is independent of the input's position, and reveals neither the seed nor which input is older.
  const slots = [...rings].sort((a, b) => compareBytes(a.rank, b.rank)).flatMap((ring) => ring.slots);
  const members = new Set([...real, ...unusable]);
  resolveCollisions(slots, members);
  // A displaced member is known to be a mixin, so witnesses always take the first slots.
  const missing = [...new Set(witnesses)].filter((index) => !members.has(index));
  for (const slot of slots.slice(0, MAX_WITNESSES)) {
    if (!witnesses.includes(slot.index)) slot.index = missing.shift() ?? slot.index;
  }
  return rings.map((ring) => [ring.globalIndex, ...ring.slots.map(({ index }) => index)]);
}

/** Returns the input's next `count` possible mixins that are not in `taken`, which must include the input. A small ledger has fewer. */
export function listSpareMixins(
  input: SampledInput,
  txOutCount: bigint,
  taken: ReadonlySet<bigint>,
  count: number,
): readonly bigint[] {
  const candidates = listCandidates(deriveSeed(input), input.globalIndex, txOutCount, []);
  const unused = Number(txOutCount) - [...taken].filter((index) => index < txOutCount).length;
  const spares: bigint[] = [];
  while (spares.length < Math.min(count, unused)) {
    const { value } = candidates.next();
    if (!taken.has(value)) spares.push(value);
  }
  return spares;
}

function deriveSeed({ secret, globalIndex }: SampledInput): Uint8Array {
  return blake2b256("mobilecoin-ts ring", secret, u64le(globalIndex));
}

/**
 * Adds the slots' outputs to `members`, and redraws those that are already there. All slots claim their outputs before
 * any replacement does, so a collision never spreads to another slot.
 */
function resolveCollisions(slots: readonly Slot[], members: Set<bigint>): void {
  const queue = [...slots];
  for (const slot of queue) {
    if (members.has(slot.index)) {
      slot.index = slot.candidates.next().value;
      queue.push(slot);
    } else members.add(slot.index);
  }
}

/**
 * Yields every output except the input: the stored ring, the input's group, the earlier groups from newest to oldest,
 * and then the later ones. A keyed hash orders each group. It ignores the count, so growth only inserts outputs.
 */
function* listCandidates(
  seed: Uint8Array,
  input: bigint,
  txOutCount: bigint,
  storedRing: readonly bigint[],
): Generator<bigint, never> {
  const isEligible = (index: bigint) => index < txOutCount && index !== input;
  yield* storedRing.filter(isEligible);
  const home = input / GROUP_SIZE;
  for (let step = 0n; step * GROUP_SIZE < txOutCount; step++) {
    const first = (step <= home ? home - step : step) * GROUP_SIZE;
    yield* Array.from({ length: Number(GROUP_SIZE) }, (_, offset) => first + BigInt(offset))
      .filter((index) => isEligible(index) && !storedRing.includes(index))
      .map((index) => ({ index, rank: blake2b256("mobilecoin-ts ring neighbor", seed, u64le(index)) }))
      .sort((a, b) => compareBytes(a.rank, b.rank))
      .map(({ index }) => index);
  }
  throw new RangeError(`the ledger's ${txOutCount} outputs cannot fill the rings`);
}
