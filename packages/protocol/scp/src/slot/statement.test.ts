import { expect, test } from "vitest";
import type { Ballot } from "../ballot.ts";
import { idOf, numberRules, setOf } from "../testing/test-nodes.ts";
import type { Topic } from "../topic.ts";
import { type BallotState, initialSlotState } from "./state.ts";
import { clampedPrepared, statementOf, updateAnnounced } from "./statement.ts";

const { compare } = numberRules;
const fresh = initialSlotState({ local: idOf(1), quorumSet: setOf(0), slotIndex: 1n, rules: numberRules });
const ballot = (counter: number, ...values: readonly number[]): Ballot<number> => ({ counter, values });
const state = (changes: Partial<BallotState<number>>): BallotState<number> => ({ ...fresh, ...changes });

test.each([
  ["P below B", ballot(2, 1), undefined, { p: ballot(2, 1), pp: undefined }],
  ["P above B by its values", ballot(3, 3), undefined, { p: ballot(2, 3), pp: undefined }],
  ["P above B by its counter", ballot(9, 1), undefined, { p: ballot(3, 1), pp: undefined }],
  ["PP below P", ballot(3, 2), ballot(3, 1), { p: ballot(3, 2), pp: ballot(3, 1) }],
  ["PP above a clamped P", ballot(9, 1), ballot(8, 3), { p: ballot(3, 1), pp: ballot(2, 3) }],
  ["PP of counter 0 above a clamped P", ballot(1, 3), ballot(0, 4), { p: ballot(1, 3), pp: ballot(0, 4) }],
])("clamps the statement for %s", (_, p, pp, sent) => {
  expect(clampedPrepared(state({ b: ballot(3, 2), p, pp }), compare)).toEqual(sent);
});

test("omits a PP that cannot be clamped below P", () => {
  const own = state({ b: ballot(0, 2), p: ballot(0, 1), pp: ballot(0, 3) });
  expect(clampedPrepared(own, compare)).toEqual({ p: ballot(0, 1), pp: undefined });
});

test("each phase has a statement, and commit counters are sent only for the values of B", () => {
  const nominated = { x: [1], y: [2] };
  const voting = { b: ballot(3, 1), p: ballot(3, 1), h: ballot(2, 1), c: ballot(1, 1) };
  const say = (changes: Partial<BallotState<number>>) => statementOf(nominated, state(changes), compare);
  expect(statementOf({ x: [], y: [] }, fresh, compare)).toBeUndefined();
  expect(say({})).toEqual({ kind: "nominate", ...nominated });
  const prepare = { b: voting.b, p: voting.p, pp: undefined, cn: 1, hn: 2 };
  expect(say(voting)).toEqual({ kind: "nominatePrepare", ...nominated, ...prepare });
  expect(say({ ...voting, phase: "prepare" })).toEqual({ kind: "prepare", ...prepare });
  expect(say({ ...voting, phase: "prepare", h: ballot(2, 5) })).toMatchObject({ cn: 0, hn: 0 });
  expect(say({ ...voting, phase: "commit" })).toEqual({ kind: "commit", b: voting.b, pn: 3, cn: 1, hn: 2 });
  expect(say({ ...voting, phase: "externalize" })).toEqual({ kind: "externalize", c: voting.c, hn: 2 });
});

test("remembers the highest announced ballot for each list of values, up to 32", () => {
  const prepare = (p: Ballot<number>, pp?: Ballot<number>): Topic<number> => ({
    kind: "prepare",
    b: p,
    p,
    pp,
    cn: 0,
    hn: 0,
  });
  let announced = updateAnnounced([], prepare(ballot(4, 2), ballot(3, 1)), compare);
  announced = updateAnnounced(announced, prepare(ballot(5, 1), ballot(2, 2)), compare);
  expect(announced).toEqual([ballot(4, 2), ballot(5, 1)]);
  expect(updateAnnounced(announced, { kind: "nominate", x: [1], y: [] }, compare)).toBe(announced);
  for (let n = 1; n <= 40; n++)
    announced = updateAnnounced(announced, prepare(ballot(10 + n, 10 + n)), compare);
  expect(announced.map(({ counter }) => counter)).toEqual(Array.from({ length: 32 }, (_, i) => i + 19));
});
