import { afterEach, expect, test, vi } from "vitest";
import { MAX_COUNTER } from "../ballot.ts";
import { idOf, numberRules, say, setOf } from "../testing/test-nodes.ts";
import { BallotProtocol } from "./ballot-protocol.ts";
import { assertBallotChange, assertNominationChange } from "./invariants.ts";
import { Nomination } from "./nomination.ts";
import { Slot } from "./slot.ts";
import { type Ballots, initialSlotState } from "./state.ts";

const { compare } = numberRules;
const config = { local: idOf(1), quorumSet: setOf(1, 2), slotIndex: 1n, rules: numberRules };
const at = (counter: number, value = 5) => ({ counter, values: [value] });

afterEach(() => vi.restoreAllMocks());

const nominations = { x: [1], y: [2, 3], z: [2] };

test.each([
  [{ x: [] }, "a vote to nominate ends only"],
  [{ y: [2] }, "an accepted nomination stays"],
  [{ z: [3] }, "a confirmed nomination stays"],
  [{ z: [1, 2] }, "only accepted nominations are confirmed"],
  [{ y: [1, 2, 3] }, "are disjoint"],
])("the nominations cannot change to %j", (change, rule) => {
  expect(() => assertNominationChange(nominations, { ...nominations, ...change }, compare)).toThrow(rule);
});

const preparing: Ballots<number> = {
  phase: "prepare",
  b: at(3),
  p: at(3),
  pp: undefined,
  h: at(2),
  c: undefined,
  told: [],
};
const committing: Ballots<number> = { ...preparing, phase: "commit", c: at(2) };
const decided: Ballots<number> = { ...committing, phase: "externalize" };

// biome-ignore format: one row per line
test.each<[string, Ballots<number>, Partial<Ballots<number>>]>([
  ["never returns to an earlier phase", committing, { phase: "prepare" }],
  ["the current ballot never decreases", preparing, { b: at(2) }],
  ["the current ballot never decreases", preparing, { b: at(3, 4) }],
  ["the values of an accepted commit never change", committing, { b: at(4, 6) }],
  ["the values of an accepted commit never change", decided, { b: at(4, 6) }],
  ["an externalized ballot never changes", decided, { c: at(1) }],
  ["the highest confirmed ballot never decreases", preparing, { h: undefined }],
  ["the highest confirmed ballot never decreases", decided, { h: at(1) }],
  ["an accepted commit has a range", preparing, { phase: "commit" }],
  ["an accepted commit has a range", preparing, { phase: "commit", c: at(1), h: undefined }],
  ["range is not empty", committing, { c: at(3) }],
  ["starts with the current ballot's values", committing, { c: at(2, 6) }],
  ["ends with the current ballot's values", committing, { c: at(1), h: at(2, 6) }],
  ["needs a ballot that is confirmed", preparing, { c: at(3) }],
  ["needs a ballot that is confirmed", { ...preparing, h: undefined }, { c: at(1) }],
  ["never votes to commit an aborted ballot", preparing, { c: at(2), p: at(3, 6) }],
  ["never votes to commit an aborted ballot", preparing, { c: at(2), pp: at(2, 6) }],
])("a ballot change fails the rule: %s", (rule, before, change) => {
  expect(() => assertBallotChange(before, { ...before, ...change }, compare)).toThrow(rule);
});

// biome-ignore format: one row per line
test.each<[string, Ballots<number>, Partial<Ballots<number>>]>([
  ["an infinite ballot takes lower values", { ...preparing, b: at(MAX_COUNTER) }, { b: at(MAX_COUNTER, 4) }],
  ["the accepted range moves down", committing, { c: at(1), h: at(1) }],
  ["a stored commit range is inconsistent", { ...committing, c: at(3, 6) }, { b: at(4) }],
  ["a stored vote to commit is inconsistent", { ...preparing, c: at(3, 4) }, { b: at(4) }],
])("no assertion fails if %s", (_, before, change) => {
  expect(() => assertBallotChange(before, { ...before, ...change }, compare)).not.toThrow();
});

test("a slot with a bug in its ballots throws, and neither states nor exposes the change", () => {
  const slot = new Slot(config, { ...initialSlotState(config), ...preparing });
  const before = slot.state;
  vi.spyOn(BallotProtocol.prototype, "state", "get").mockReturnValue({ ...before, b: at(2) });
  expect(() => slot.timeout(new Set())).toThrow("the current ballot never decreases");
  expect(slot.state).toEqual(before);
  expect(slot.lastMessage).toBeUndefined();
});

test("a slot with a bug in its nominations throws, and neither states nor exposes the change", () => {
  const slot = new Slot(config, { ...initialSlotState(config), ...nominations });
  const before = slot.state;
  vi.spyOn(Nomination.prototype, "state", "get").mockReturnValue({ ...before, y: [2] });
  expect(() => slot.timeout(new Set())).toThrow("an accepted nomination stays accepted");
  expect(slot.state).toEqual(before);
  expect(slot.lastMessage).toBeUndefined();
});

test.each([[[2, 1]], [[1, 1]]])("a slot ignores the nominations %j, which are not a sorted set", (list) => {
  const slot = new Slot(config);
  slot.handle([say(2, setOf(1, 1), { kind: "nominate", x: [], y: list })]);
  slot.handle([say(2, setOf(1, 1), { kind: "nominate", x: list, y: [] })]);
  expect(slot.state.messages).toEqual([]);
});
