import { blake2b256, u32le } from "@mobilecoin-ts/crypto";
import { expect, test } from "vitest";
import { chooseMixins, randomBelow } from "./mixins.ts";
import { sampleRings } from "./ring-sampler.ts";

const OUTPUTS = 10_000_000n;
const secret = new Uint8Array(32).fill(7);
const range = (length: number, first = 0) => Array.from({ length }, (_, i) => BigInt(first + i));
const sample = (real: readonly bigint[], count = OUTPUTS, constraints?: Parameters<typeof sampleRings>[2]) =>
  sampleRings(
    real.map((globalIndex) => ({ globalIndex, secret })),
    count,
    constraints,
  );
const sampleOne = (real: bigint, count = OUTPUTS) => sample([real], count).flat();
const listChangedSlots = (before: readonly bigint[], after: readonly bigint[]) =>
  before.flatMap((index, slot) => (index === after[slot] ? [] : [slot]));

/** Applies a chi-squared test to values from 0 to 19. Uniform values exceed the limit with a probability of 1 in 10,000. */
function expectUniform(values: readonly bigint[]): void {
  const expected = values.length / 20;
  const counts = range(20).map((bucket) => values.filter((value) => value === bucket).length);
  expect(counts.reduce((sum, count) => sum + count)).toBe(values.length);
  expect(counts.reduce((sum, count) => sum + (count - expected) ** 2 / expected, 0)).toBeLessThan(51);
}

test("every release derives the same ring", () => {
  expect(sampleOne(5n).map(Number)).toEqual([5, 213, 253, 42, 47, 27, 100, 200, 33, 15, 78]);
});

let draws = 0;
const random = (length: number) => blake2b256("mixins", u32le(draws++)).subarray(0, length);
const GROUP = 9_000_192n;
const sampleFresh = (real: readonly bigint[], count: bigint) => {
  const key = random(32);
  return sampleRings(
    real.map((globalIndex) => ({ globalIndex, secret: key })),
    count,
  )
    .flat()
    .sort((a, b) => Number(a - b));
};

test("random mixins are uniform over 10 million outputs, and independent of each other", () => {
  const mixins = range(500, 9_000_000).flatMap((real) => chooseMixins([real], OUTPUTS, random).flat());
  expectUniform(mixins.map((index) => (20n * index) / OUTPUTS));
  expectUniform(mixins.map((index) => index % 20n));
  expectUniform(
    mixins.map((index, i) => (20n * ((OUTPUTS + index - mixins.at(i - 1)!) % OUTPUTS)) / OUTPUTS),
  );
  expect(new Set(mixins).size).toBeGreaterThan(4990);
});

test("derived mixins cover exactly the input's group, uniformly", () => {
  const mixins = range(256, Number(GROUP)).flatMap((real) =>
    sampleOne(real)
      .slice(1)
      .map((index) => index - GROUP),
  );
  expect(new Set(mixins)).toEqual(new Set(range(256)));
  const distances = mixins.map((offset, i) => (256n + offset - BigInt(i) / 10n) % 256n);
  expect(new Set(distances)).toEqual(new Set(range(255, 1)));
  expectUniform(mixins.filter((offset) => offset < 240n).map((offset) => offset / 12n));
  expectUniform(mixins.filter((offset) => offset >= 16n).map((offset) => offset % 20n));
});

/** Returns the share of trials in which `guess` is right, for an input at each position in a group. */
const measure = (guess: (input: bigint) => boolean) => range(256, Number(GROUP)).filter(guess).length / 256;

test.each([
  [4500n, 0.04, 0.14],
  [128n, 0.04, 0.15],
  [20n, 0.15, 0.31],
  [0n, 1, 1],
])(
  "with %i later outputs, the newest member is the input in a share of %d to %d of the rings",
  (later, least, most) => {
    const share = measure((input) => sampleFresh([input], input + later + 1n).at(-1) === input);
    expect(share).toBeGreaterThanOrEqual(least);
    expect(share).toBeLessThanOrEqual(most);
  },
);

test.each([4500n, 200n])(
  "the closest pair of members is rarely two inputs that arrived within %i outputs",
  (span) => {
    const share = measure((first) => {
      const second = first + 1n + randomBelow(span, random);
      const members = sampleFresh([first, second], OUTPUTS);
      const gaps = members.slice(1).map((index, i) => Number(index - members[i]!));
      const closest = gaps.indexOf(Math.min(...gaps));
      return members[closest] === first && members[closest + 1] === second;
    });
    expect(share).toBeLessThan(0.03);
  },
);

test("a group with too few outputs is used up, and the previous group supplies the rest", () => {
  const mixins = sampleOne(GROUP + 1n, GROUP + 3n).slice(1);
  expect(mixins).toEqual(expect.arrayContaining([GROUP, GROUP + 2n]));
  expect(mixins.filter((index) => index >= GROUP - 256n && index < GROUP)).toHaveLength(8);
});

test("if the first group is used up, the next group supplies the rest", () => {
  const [ring] = sample([0n], 1000n, { unusable: range(253, 1) });
  expect(ring!.filter((index) => index >= 254n && index < 512n)).toHaveLength(10);
});

test("a stored ring is kept, and only its colliding members are replaced", () => {
  const storedRing = [5n, ...range(10, 70_000)];
  const [ring] = sampleRings([{ globalIndex: 5n, secret, storedRing }], OUTPUTS, { unusable: [70_003n] });
  expect(storedRing.filter((index) => !ring!.includes(index))).toEqual([70_003n]);
});

test("an unusable input adds the same output to the request as an unusable mixin", () => {
  const ring = sampleOne(5n);
  const added = ring.map((index) =>
    sample([5n], OUTPUTS, { unusable: [index] })
      .flat()
      .filter((member) => !ring.includes(member)),
  );
  expect(added[0]).toHaveLength(1);
  expect(added).toEqual(ring.map(() => added[0]));
});

test("mixins are uniform despite collisions, and include the first and the last output", () => {
  const mixins = range(150).flatMap((i) =>
    sampleRings([{ globalIndex: 7n, secret: new Uint8Array(32).fill(Number(i)) }], 21n)
      .flat()
      .slice(1),
  );
  expectUniform(mixins.map((index) => (index > 7n ? index - 1n : index)));
});

test("a ring depends on every byte of the secret", () => {
  const rings = [...secret.keys()].map((at) =>
    sampleRings([{ globalIndex: 5n, secret: secret.with(at, 0) }], OUTPUTS),
  );
  expect(new Set([...rings, sampleOne(5n)].map(String)).size).toBe(33);
});

test("growth replaces mixins only with new outputs, and only until the group is full", () => {
  for (const input of range(20, Number(GROUP))) {
    const [before, after] = [sampleOne(input, GROUP + 100n), sampleOne(input, GROUP + 256n)];
    expect(after.filter((index) => !before.includes(index) && index < GROUP + 100n)).toEqual([]);
    expect(sampleOne(input, 2n * OUTPUTS)).toEqual(after);
  }
});

test.each([176n, 400n, 3000n, OUTPUTS])(
  "among %i outputs, other inputs change only the slots that collide, in the same way in any order",
  (count) => {
    const real = range(16, 100);
    const rings = sample(real, count);
    expect(sample(real.toReversed(), count).toReversed()).toEqual(rings);
    expect(rings.map(([first]) => first)).toEqual(real);
    expect(new Set(rings.flat().filter((index) => index < count)).size).toBe(176);
    const separate = real.flatMap((index) => sampleOne(index, count));
    expect(listChangedSlots(separate, rings.flat())).toHaveLength(176 - new Set(separate).size);
  },
);

test.each([1, 2, 5])(
  "any %i witnesses displace the same slots, whatever the order of the inputs",
  (count) => {
    const changes = [1000, 2000].map((first) => {
      const witnesses = range(count, first);
      const rings = sample([5n, 6n], OUTPUTS, { witnesses });
      expect(sample([6n, 5n], OUTPUTS, { witnesses }).toReversed()).toEqual(rings);
      expect(rings.flat()).toEqual(expect.arrayContaining([5n, 6n, ...witnesses]));
      return listChangedSlots(sample([5n, 6n]).flat(), rings.flat());
    });
    expect(changes[0]).toHaveLength(count);
    expect(changes[1]).toEqual(changes[0]);
  },
);

test("a witness that is already a member displaces nothing, and is not displaced", () => {
  const ring = sampleOne(5n);
  const witnesses = [1000n, 1000n, 5n, ring[1]!];
  expect(sample([5n], OUTPUTS, { witnesses })).toEqual([ring.with(2, 1000n)]);
});

test("samples no ring from a ledger that is too small or lacks the input", () => {
  expect(() => sample([1n, 2n], 21n)).toThrow(expect.objectContaining({ code: "NotEnoughMixins" }));
  expect(() => sample([40n], 40n)).toThrow(expect.objectContaining({ retryable: true }));
});

test("the ring that holds a witness does not depend on the age or position of its input", () => {
  const holders = Array.from({ length: 100 }, (_, i) => {
    const inputs = [5n, 900_000n].map((globalIndex) => ({ globalIndex, secret: new Uint8Array(32).fill(i) }));
    return sampleRings(inputs, 1_000_000n, { witnesses: [777n] }).findIndex((ring) => ring.includes(777n));
  });
  for (const ring of [0, 1]) expect(holders.filter((holder) => holder === ring).length).toBeGreaterThan(30);
});
