import * as fc from "fast-check";
import { describe, expect, inject, test } from "vitest";
import { type Ballot, compareBallots, MAX_COUNTER } from "../ballot.ts";
import { isValidMessage, type Message } from "../message.ts";
import { idOf, numberRules, setOf } from "../testing/test-nodes.ts";
import { compareTopics, type Topic } from "../topic.ts";
import { compareSequences, valueSet } from "../value-set.ts";
import type { SlotConfig } from "./config.ts";
import { Slot, type SlotEffects } from "./slot.ts";
import type { TimerName } from "./timers.ts";

const others = [2, 3, 4, 5];
const { compare } = numberRules;
const config: SlotConfig<number> = {
  local: idOf(1),
  quorumSet: setOf(3, ...others),
  slotIndex: 1n,
  rules: numberRules,
};

// Messages from any mix of honest and Byzantine nodes, including malformed ones, invalid values and infinite counters.
const counter = fc.oneof(
  { weight: 6, arbitrary: fc.integer({ min: 0, max: 4 }) },
  { weight: 1, arbitrary: fc.constantFrom(30, MAX_COUNTER - 1, MAX_COUNTER) },
);
const values = fc.constantFrom([1], [2], [1, 2], [2], [1, 2], [1, 2, 3]);
const ballot: fc.Arbitrary<Ballot<number>> = fc.record({ counter, values });
const optionalBallot = fc.option(ballot, { nil: undefined });
const nominated = fc
  .uniqueArray(fc.integer({ min: 0, max: 4 }), { maxLength: 3 })
  .map((set) => valueSet(set, compare));
const prepare = { b: ballot, p: optionalBallot, pp: optionalBallot, cn: counter, hn: counter };
const topic: fc.Arbitrary<Topic<number>> = fc.oneof(
  fc.record({ kind: fc.constant("nominate" as const), x: nominated, y: nominated }),
  fc.record({ kind: fc.constant("nominatePrepare" as const), x: nominated, y: nominated, ...prepare }),
  fc.record({ kind: fc.constant("prepare" as const), ...prepare }),
  fc.record({ kind: fc.constant("commit" as const), b: ballot, pn: counter, cn: counter, hn: counter }),
  fc.record({ kind: fc.constant("externalize" as const), c: ballot, hn: counter }),
);
/** Generates statements with correctly ordered counters, as honest nodes send them. */
const orderly = topic.map((message): Topic<number> => {
  if (!("cn" in message)) return message;
  const [cn, hn] = [Math.min(message.cn, message.hn), Math.max(message.cn, message.hn)];
  if (message.kind === "commit") return { ...message, cn, hn };
  const [pp, p, b] = [message.pp, message.p, message.b]
    .filter((each) => each !== undefined)
    .sort((x, y) => compareBallots(x, y, compare))
    .slice(-3)
    .reduce<(Ballot<number> | undefined)[]>(
      (all, each) => [...all.slice(1), each],
      [undefined, undefined, undefined],
    );
  const highest = b ?? message.b;
  return {
    ...message,
    b: highest,
    p,
    pp,
    cn: Math.min(cn, highest.counter),
    hn: Math.min(hn, highest.counter),
  };
});
const message: fc.Arbitrary<Message<number>> = fc.record({
  sender: fc.constantFrom(...others.map(idOf)),
  slotIndex: fc.constant(1n),
  quorumSet: fc.oneof(
    { weight: 8, arbitrary: fc.constant(setOf(3, 1, 2, 3, 4)) },
    { weight: 1, arbitrary: fc.constantFrom(setOf(0), setOf(1, 1), setOf(9, 1)) },
  ),
  topic: fc.oneof({ weight: 1, arbitrary: topic }, { weight: 4, arbitrary: orderly }),
});

type Input =
  | { readonly kind: "propose"; readonly values: readonly number[] }
  | { readonly kind: "handle"; readonly messages: readonly Message<number>[] }
  | { readonly kind: "timeout"; readonly timers: readonly TimerName[] };
const input: fc.Arbitrary<Input> = fc.oneof(
  { weight: 1, arbitrary: fc.record({ kind: fc.constant("propose" as const), values: nominated }) },
  {
    weight: 6,
    arbitrary: fc.record({
      kind: fc.constant("handle" as const),
      messages: fc.array(message, { minLength: 1, maxLength: 3 }),
    }),
  },
  {
    weight: 2,
    arbitrary: fc.record({
      kind: fc.constant("timeout" as const),
      timers: fc.subarray<TimerName>(["nomination", "ballot"], { minLength: 1 }),
    }),
  },
);
const inputs = fc.array(input, { maxLength: 25 });

/** Applies an input, firing only the timers that are armed. */
function perform(slot: Slot<number>, step: Input): SlotEffects<number> {
  if (step.kind === "propose") return slot.propose(step.values);
  if (step.kind === "handle") return slot.handle(step.messages);
  return slot.timeout(new Set(step.timers.filter((timer) => slot.state.armed.includes(timer))));
}

const PHASES = ["nominatePrepare", "prepare", "commit", "externalize"];
const byKey = ({ messages, ...rest }: Slot<number>["state"]) => ({
  ...rest,
  messages: new Map(messages.map((each) => [each.sender.responderId, each])),
});
const runs = { numRuns: inject("isFullSize") ? 1500 : 200 };

describe("a slot with arbitrary input", () => {
  test("sends only well-formed statements about valid values", async () => {
    await fc.assert(
      fc.property(inputs, (steps) => {
        const slot = new Slot(config);
        for (const step of steps) {
          const { message: emitted } = perform(slot, step);
          if (emitted === undefined) continue;
          expect(isValidMessage(emitted, compare), JSON.stringify(emitted.topic)).toBe(true);
          expect(JSON.stringify(emitted.topic)).not.toMatch(/-\d|\.\d|429496729[6-9]/);
        }
      }),
      runs,
    );
  });

  test("never regresses in its phase, counter, accepted and confirmed values, or externalized values", async () => {
    await fc.assert(
      fc.property(inputs, (steps) => {
        const slot = new Slot(config);
        for (const step of steps) {
          const before = slot.state;
          perform(slot, step);
          const after = slot.state;
          expect(PHASES.indexOf(after.phase)).toBeGreaterThanOrEqual(PHASES.indexOf(before.phase));
          expect(after.b.counter).toBeGreaterThanOrEqual(before.b.counter);
          // Values change only with a higher counter, unless the counter is already infinite.
          if (after.b.counter === before.b.counter && after.b.counter < MAX_COUNTER) {
            expect(
              before.b.counter === 0 || compareSequences(after.b.values, before.b.values, compare) === 0,
            ).toBe(true);
          }
          expect(after.y).toEqual(expect.arrayContaining([...before.y]));
          expect(after.z).toEqual(expect.arrayContaining([...before.z]));
          expect(after.x.filter((value) => after.y.includes(value))).toEqual([]);
          if (before.phase === "externalize") expect(after.c).toEqual(before.c);
        }
      }),
      runs,
    );
  });

  test("ignores duplicate and older messages", async () => {
    await fc.assert(
      fc.property(inputs, fc.array(message, { maxLength: 4 }), (steps, messages) => {
        const slot = new Slot(config);
        for (const step of steps) perform(slot, step);
        slot.handle(messages);
        const before = slot.state;
        const stored = new Map(before.messages.map((each) => [each.sender, each]));
        const old = messages.filter((each) => {
          const known = stored.get(each.sender);
          return known !== undefined && compareTopics(each.topic, known.topic, compare) <= 0;
        });
        expect(slot.handle(old)).toEqual({ message: undefined, timers: [] });
        expect(slot.state).toEqual(before);
      }),
      runs,
    );
  });

  test("does not depend on the order of messages in a batch", async () => {
    const batch = fc.uniqueArray(message, { maxLength: 4, selector: ({ sender }) => sender.responderId });
    const two = batch.chain((messages) =>
      fc.tuple(fc.constant(messages), fc.shuffledSubarray(messages, { minLength: messages.length })),
    );
    await fc.assert(
      fc.property(inputs, two, (steps, [one, other]) => {
        const [first, second] = [new Slot(config), new Slot(config)];
        for (const step of steps) expect(perform(second, step)).toEqual(perform(first, step));
        expect(second.handle(other)).toEqual(first.handle(one));
        expect(byKey(second.state)).toEqual(byKey(first.state));
      }),
      runs,
    );
  });

  test("behaves identically after a restart", async () => {
    await fc.assert(
      fc.property(inputs, inputs, (before, after) => {
        const slot = new Slot(config);
        for (const step of before) perform(slot, step);
        const restored = new Slot(config, structuredClone(slot.state));
        for (const step of after) expect(perform(restored, step)).toEqual(perform(slot, step));
        expect(restored.state).toEqual(slot.state);
      }),
      runs,
    );
  });
});
