import { blake2b256, u32le } from "@mobilecoin-ts/crypto";
import { expect, test } from "vitest";
import { chooseMixins } from "./mixins.ts";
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
  expect(sampleOne(5n).map(Number)).toEqual([
    5, 4457447, 4753032, 6277373, 5850404, 8146874, 4671740, 8037237, 4467445, 6576831, 2289083,
  ]);
});

let draws = 0;
const random = (length: number) => blake2b256("mixins", u32le(draws++)).subarray(0, length);

test.each([
  ["derived", (real: bigint) => sampleOne(real).slice(1)],
  ["random", (real: bigint) => chooseMixins([real], OUTPUTS, random).flat()],
])("%s mixins are uniform over 10 million outputs, and independent of each other", (_, draw) => {
  const mixins = range(500, 9_000_000).flatMap(draw);
  expectUniform(mixins.map((index) => (20n * index) / OUTPUTS));
  expectUniform(mixins.map((index) => index % 20n));
  expectUniform(
    mixins.map((index, i) => (20n * ((OUTPUTS + index - mixins.at(i - 1)!) % OUTPUTS)) / OUTPUTS),
  );
  expect(new Set(mixins).size).toBeGreaterThan(4990);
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
  const mixins = [...secret.keys()].flatMap((at) =>
    sampleRings([{ globalIndex: 5n, secret: secret.with(at, 0) }], OUTPUTS)
      .flat()
      .slice(1),
  );
  expect(new Set([...mixins, ...sampleOne(5n)]).size).toBe(331);
});

test.each([OUTPUTS + 100n, 11_000_000n, 2n * OUTPUTS])(
  "growth to %i outputs moves only a proportional share of the mixins, and only to new outputs",
  (count) => {
    const [before, after] = [sample(range(100)).flat(), sample(range(100), count).flat()];
    const moved = after.filter((index, slot) => index !== before[slot]);
    expect(moved.filter((index) => index < OUTPUTS)).toEqual([]);
    const expected = 1000 * (1 - Number(OUTPUTS) / Number(count));
    expect(Math.abs(moved.length - expected)).toBeLessThan(3 * Math.sqrt(expected));
  },
);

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

test("an offer's ring changes only the slots that collide with it", () => {
  const ring = sampleOne(5n);
  expect(listChangedSlots(ring, sample([5n], OUTPUTS, { offered: [ring[3]!, 6n] }).flat())).toEqual([3]);
});

test.each([1, 2, 5])(
  "any %i witnesses displace the same slots, whatever the order of the inputs",
  (count) => {
    const changes = [100, 200].map((first) => {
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
  const witnesses = [100n, 100n, 5n, 6n, ring[1]!];
  expect(sample([5n], OUTPUTS, { offered: [6n], witnesses })).toEqual([ring.with(2, 100n)]);
});

test("samples no ring from a ledger that is too small or lacks the input", () => {
  expect(() => sample([1n, 2n], 21n)).toThrow(expect.objectContaining({ code: "NotEnoughMixins" }));
  expect(() => sample([40n], 40n)).toThrow(expect.objectContaining({ retryable: true }));
});

test("the ring that holds a witness does not depend on the age or position of its input", () => {
  const holders = Array.from({ length: 100 }, (_, i) => {
    const inputs = [5n, 900_000n].map((globalIndex) => ({ globalIndex, secret: new Uint8Array(32).fill(i) }));
    return sampleRings(inputs, 1_000_000n, { witnesses: [77n] }).findIndex((ring) => ring.includes(77n));
  });
  for (const ring of [0, 1]) expect(holders.filter((holder) => holder === ring).length).toBeGreaterThan(30);
});
