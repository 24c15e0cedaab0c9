import { expect, test, vi } from "vitest";
import { type Ballot, MAX_COUNTER } from "../ballot.ts";
import { idOf, numberRules, say, setOf } from "../testing/test-nodes.ts";
import type { Topic } from "../topic.ts";
import { BallotProtocol } from "./ballot-protocol.ts";
import { HeardMessages } from "./heard-messages.ts";
import { type BallotState, initialSlotState } from "./state.ts";
import { SlotTimers } from "./timers.ts";

const config = { local: idOf(1), quorumSet: setOf(2, 2, 3, 4), slotIndex: 1n, rules: numberRules };
const ballot = (counter: number, ...values: readonly number[]): Ballot<number> => ({ counter, values });
const prepare = (b: Ballot<number>, rest: { p?: Ballot<number>; cn?: number; hn?: number } = {}) =>
  ({ kind: "prepare", b, p: undefined, pp: undefined, cn: 0, hn: 0, ...rest }) as const;

/**
 * Returns a ballot protocol that has nominated the value 1. Any two of its peers form a quorum with it and are a
 * blocking set.
 */
function started(changes: Partial<BallotState<number>> = {}, canFormBlock = () => true) {
  const heard = new HeardMessages(config);
  const timers = new SlotTimers(["nomination"]);
  const nomination = { combined: () => [1], isConfirmed: true };
  const state = { ...initialSlotState(config), ...changes };
  const ballots = new BallotProtocol(config, heard, timers, nomination, state, canFormBlock);
  ballots.begin();
  const receive = (...topics: readonly Topic<number>[]) => {
    for (const [i, topic] of topics.entries()) heard.hear(say(i + 2, setOf(2, 1, 2, 3, 4), topic));
    return ballots;
  };
  return { ballots, timers, hear: receive };
}

test("a ballot is accepted and confirmed as prepared, then as committed", () => {
  const { ballots, timers, hear } = started();
  const x = ballot(1, 1);
  expect(ballots.state.b).toEqual(x);
  hear(prepare(x), prepare(x)).prepare();
  expect(ballots.state).toMatchObject({ phase: "nominatePrepare", p: x, h: undefined });
  hear(prepare(x, { p: x }), prepare(x, { p: x })).prepare();
  expect(ballots.state).toMatchObject({ phase: "prepare", h: x, c: x });
  expect(timers.takeChanges()).toEqual([{ kind: "cancel", timer: "nomination" }]);
  const voted = prepare(x, { p: x, cn: 1, hn: 1 });
  hear(voted, voted).prepare();
  expect(ballots.state).toMatchObject({ phase: "commit", p: x, h: x, c: x });
  const accepted = { kind: "commit", b: x, pn: 1, cn: 1, hn: 1 } as const;
  hear(accepted, accepted).commit();
  expect(ballots.state).toMatchObject({ phase: "externalize", h: x, c: x });
  const externalized = { kind: "externalize", c: x, hn: 1 } as const;
  hear(externalized, externalized).externalize();
  expect(ballots.state).toMatchObject({ h: ballot(MAX_COUNTER, 1), c: x });
});

test("the timer starts once a quorum reaches the local counter, and restarts if the others are ahead", () => {
  const { ballots, timers, hear } = started();
  hear(prepare(ballot(1, 1))).maybeArmTimer();
  expect(timers.takeChanges()).toEqual([]);
  hear(prepare(ballot(1, 1)), prepare(ballot(1, 1))).maybeArmTimer();
  expect(timers.takeChanges()).toEqual([{ kind: "set", timer: "ballot", delayMs: 2000 }]);
  hear(prepare(ballot(4, 1)), prepare(ballot(3, 1))).prepare();
  expect(ballots.state.b).toEqual(ballot(3, 1));
  expect(timers.takeChanges()).toEqual([{ kind: "set", timer: "ballot", delayMs: 4000 }]);
  ballots.timeout();
  expect(ballots.state).toMatchObject({ b: ballot(4, 1), ballotTimeouts: 1 });
});

test("the vote to commit switches to a higher incompatible ballot that is confirmed as prepared", () => {
  const x = ballot(1, 1);
  const { ballots, hear } = started({ phase: "prepare", b: x, p: x, h: x, c: x });
  const other = prepare(ballot(2, 2), { p: ballot(2, 2) });
  hear(other, other).prepare();
  const { b, p, h, c } = ballots.state;
  expect([b, p, h, c]).toEqual([ballot(2, 2), ballot(2, 2), ballot(2, 2), ballot(1, 2)]);
});

test("after a commit is accepted, a timeout changes the counter but never the values", () => {
  const two = ballot(2, 2);
  const { ballots } = started({ phase: "commit", b: two, p: two, h: two, c: two });
  ballots.timeout();
  ballots.commit();
  expect(ballots.state).toMatchObject({ phase: "commit", b: ballot(3, 2), h: two, c: two });
});

test("a vote to commit counts only for its own values, although B has not moved to them yet", () => {
  const { ballots, hear } = started({ b: ballot(1, 2) });
  const voted = { ...prepare(ballot(2, 2), { cn: 2, hn: 2 }), p: ballot(2, 1) };
  hear(voted, voted).prepare();
  expect(ballots.state).toMatchObject({ phase: "prepare", b: ballot(2, 1), c: ballot(2, 1) });
});

test("B skips a counter for the first confirmed values, and takes later ones at its timeout", () => {
  const { ballots, hear } = started({ b: ballot(2, 1) });
  for (const confirmed of [ballot(1, 2), ballot(2, 1)]) {
    const accepted = prepare(confirmed, { p: confirmed });
    hear(accepted, accepted).prepare();
    expect(ballots.state).toMatchObject({ b: ballot(3, 2), h: confirmed, c: undefined });
  }
  ballots.timeout();
  expect(ballots.state.b).toEqual(ballot(4, 1));
});

test.each([
  { outcome: "follows a peer that every quorum needs", confirmed: [2], thirdCounter: 1, next: [2] },
  { outcome: "ignores a peer if the others are a quorum", confirmed: [2], thirdCounter: 2, next: [1] },
  { outcome: "ignores values that cannot be combined", confirmed: [2, 2], thirdCounter: 1, next: [1] },
  { outcome: "ignores an empty list of values", confirmed: [], thirdCounter: 1, next: [1] },
])("a node that has confirmed no ballot $outcome", ({ confirmed, thirdCounter, next }) => {
  const { ballots, hear } = started({ b: ballot(2, 1) });
  const claim = prepare(ballot(2, ...confirmed), { p: ballot(1, ...confirmed), hn: 1 });
  hear(claim, prepare(ballot(2, 1)), prepare(ballot(thirdCounter, 1))).timeout();
  expect(ballots.state).toMatchObject({ b: ballot(3, ...next), p: undefined });
});

test("a node does not follow a needed peer to values whose block it cannot form", () => {
  const { ballots, hear } = started({ b: ballot(2, 1) }, () => false);
  hear(prepare(ballot(2, 2), { p: ballot(1, 2), hn: 1 }), prepare(ballot(2, 1))).timeout();
  expect(ballots.state.b).toEqual(ballot(3, 1));
});

test.each([
  { outcome: "follows a needed peer to values that it has accepted", accepted: 2, next: 2 },
  { outcome: "ignores a needed peer if it has only accepted other values", accepted: 3, next: 1 },
])("a node that cannot combine any values $outcome", ({ accepted, next }) => {
  using _combine = vi.spyOn(numberRules, "combine").mockReturnValue(undefined);
  const { ballots, hear } = started({ b: ballot(2, 1), told: [ballot(1, accepted)] });
  hear(prepare(ballot(2, 2), { p: ballot(1, 2), hn: 1 }), prepare(ballot(2, 1))).timeout();
  expect(ballots.state.b).toEqual(ballot(3, next));
});

test("a node that has confirmed a ballot keeps its values, although a needed peer claims a higher one", () => {
  const x = ballot(1, 1);
  const { ballots, hear } = started({ phase: "prepare", b: ballot(2, 1), p: x, h: x, c: x });
  const claim = prepare(ballot(2, 2), { p: ballot(2, 2), hn: 2 });
  hear(claim, prepare(ballot(2, 1))).timeout();
  expect(ballots.state).toMatchObject({ b: ballot(3, 1), h: x, c: x });
});
