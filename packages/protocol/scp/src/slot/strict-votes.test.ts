import * as fc from "fast-check";
import { expect, test } from "vitest";
import { type Ballot, compatible, MAX_COUNTER } from "../ballot.ts";
import {
  acceptsCommit,
  acceptsPrepared,
  type CounterRange,
  type Message,
  votesOrAcceptsCommit,
  votesOrAcceptsPrepared,
} from "../message.ts";
import { isSatisfied } from "../quorum-search.ts";
import { nodeKey, type QuorumSet } from "../quorum-set.ts";
import { idOf, numberRules, say, setOf } from "../testing/test-nodes.ts";
import type { Topic } from "../topic.ts";
import { HeardMessages } from "./heard-messages.ts";
import { type BallotState, initialSlotState } from "./state.ts";
import { StrictVotes } from "./strict-votes.ts";

const { compare } = numberRules;
const counters = [1, 2, 3, 4, MAX_COUNTER];
const sequences = [[1], [2]];

const counter = fc.constantFrom(...counters);
const ballot: fc.Arbitrary<Ballot<number>> = fc.record({ counter, values: fc.constantFrom(...sequences) });
const maybe = fc.option(ballot, { nil: undefined });
const range = fc.tuple(counter, counter).map(([a, b]) => ({ cn: Math.min(a, b), hn: Math.max(a, b) }));
const topic: fc.Arbitrary<Topic<number>> = fc.oneof(
  fc.record({ b: ballot, p: maybe, pp: maybe, range }).map(({ range: votes, ...rest }) => ({
    kind: "prepare" as const,
    ...rest,
    ...votes,
  })),
  fc.record({ b: ballot, pn: counter, range }).map(({ range: accepted, ...rest }) => ({
    kind: "commit" as const,
    ...rest,
    ...accepted,
  })),
  fc.record({ kind: fc.constant("externalize" as const), c: ballot, hn: counter }),
);
const setAmong = (...ns: readonly number[]) =>
  fc
    .tuple(fc.integer({ min: 1, max: 3 }), fc.subarray([...ns], { minLength: 3 }))
    .map(([threshold, chosen]) => setOf(threshold, ...chosen));

interface Heard {
  readonly quorumSet: QuorumSet;
  readonly messages: readonly Message<number>[];
}
const received: fc.Arbitrary<Heard> = fc.record({
  quorumSet: setAmong(2, 3, 4, 5),
  messages: fc
    .tuple(
      ...[2, 3, 4, 5].map((n) =>
        fc.option(fc.tuple(setAmong(1, 2, 3, 4, 5), topic).map((statement) => say(n, ...statement))),
      ),
    )
    .map((all) => all.filter((message) => message !== null)),
});
const own: fc.Arbitrary<BallotState<number>> = fc
  .record({ b: ballot, p: maybe, pp: maybe, range, isCommitted: fc.boolean() })
  .map(({ b, p, pp, range: { cn, hn }, isCommitted }) => ({
    ...initialSlotState(configOf(setOf(0))),
    phase: isCommitted ? "commit" : "prepare",
    b,
    p,
    pp,
    c: { counter: cn, values: b.values },
    h: { counter: hn, values: b.values },
  }));

const configOf = (set: QuorumSet) => ({ local: idOf(1), quorumSet: set, slotIndex: 1n, rules: numberRules });
const votesOf = ({ quorumSet: set, messages }: Heard) =>
  new StrictVotes(new HeardMessages(configOf(set), messages), compare);

/**
 * Checks for a quorum by the definition: a set of agreeing nodes, including the local one, that satisfies each member's
 * quorum set.
 */
function isInQuorum(
  { quorumSet: set, messages }: Heard,
  says: (message: Message<number>) => boolean,
): boolean {
  const sets = new Map(
    messages.filter(says).map(({ sender, quorumSet: theirs }) => [nodeKey(sender), theirs]),
  );
  sets.set(nodeKey(idOf(1)), set);
  for (let before = -1; before !== sets.size;) {
    before = sets.size;
    for (const [key, theirs] of sets) if (!isSatisfied(theirs, (other) => sets.has(other))) sets.delete(key);
  }
  return sets.has(nodeKey(idOf(1)));
}

/** Checks for a blocking set by the definition: the local node has no quorum without the agreeing nodes. */
function isBlocking(
  { quorumSet: set, messages }: Heard,
  says: (message: Message<number>) => boolean,
): boolean {
  const keys = new Set(messages.filter(says).map(({ sender }) => nodeKey(sender)));
  return !isSatisfied(set, (other) => !keys.has(other));
}

const reaches = (ballots: readonly Ballot<number>[], target: Ballot<number>) =>
  ballots.some((each) => each.counter >= target.counter && compatible(each, target, compare));
const includes = (stated: CounterRange | undefined, point: number) =>
  stated !== undefined && stated.low <= point && point <= stated.high;

test("accepts a ballot as prepared if and only if a quorum votes for it or a blocking set accepts it", async () => {
  await fc.assert(
    fc.property(received, own, (network, state) => {
      const accepted = votesOf(network).acceptedPrepared(state);
      const confirmed = votesOf(network).confirmedPrepared(accepted);
      const mine = [state.b, ...(state.p === undefined ? [] : [state.p, ...(state.pp ? [state.pp] : [])])];
      for (const target of sequences.flatMap((values) => counters.map((n) => ({ counter: n, values })))) {
        const accepts = (message: Message<number>) => reaches(acceptsPrepared(message), target);
        const votes = (message: Message<number>) => reaches(votesOrAcceptsPrepared(message), target);
        const expected =
          isBlocking(network, accepts) || (reaches(mine, target) && isInQuorum(network, votes));
        expect(reaches(accepted, target)).toBe(expected);
        expect(reaches(confirmed, target)).toBe(expected && isInQuorum(network, accepts));
      }
    }),
  );
});

test("accepts or confirms a range as committed if and only if the definition holds for some counter, and it holds at both ends", async () => {
  await fc.assert(
    fc.property(received, own, (network, state) => {
      const votes = votesOf(network);
      const accepted = votes.acceptedCommitted(state);
      const mine = {
        low: state.c?.counter ?? 0,
        high: state.phase === "commit" ? MAX_COUNTER : (state.h?.counter ?? 0),
      };
      for (const values of sequences) {
        const says = (stated: typeof acceptsCommit, n: number) => (message: Message<number>) =>
          includes(stated(message, values, compare), n);
        const isAccepted = (n: number) =>
          isBlocking(network, says(acceptsCommit, n)) ||
          (values === state.b.values &&
            includes(mine, n) &&
            isInQuorum(network, says(votesOrAcceptsCommit, n)));
        const found = accepted.find((each) => each.values === values);
        expect(found !== undefined).toBe(counters.some(isAccepted));
        if (found === undefined) continue;
        expect([found.low, found.high].every(isAccepted)).toBe(true);
        const isConfirmed = (n: number) => includes(found, n) && isInQuorum(network, says(acceptsCommit, n));
        const confirmed = votes.confirmedCommitted(found);
        expect(confirmed !== undefined).toBe(counters.some(isConfirmed));
        if (confirmed !== undefined) expect([confirmed.low, confirmed.high].every(isConfirmed)).toBe(true);
      }
    }),
  );
});

test("a ballot announced to peers stays accepted after other nodes stop stating it", () => {
  const announced = [{ counter: 3, values: [1] }];
  const votes = votesOf({ quorumSet: setOf(1, 2), messages: [] });
  expect(votes.acceptedPrepared({ ...initialSlotState(configOf(setOf(1, 2))), told: announced })).toEqual(
    announced,
  );
});

test.for([
  ["prepare", 2],
  ["commit", 4],
] as const)("in the %s phase, the local vote to commit counts from C up to counter %i", ([phase, high]) => {
  const values = [1];
  const b = { counter: 4, values };
  const quorumSet = setOf(1, 2);
  const messages = [say(2, setOf(1, 1), { kind: "prepare", b, p: b, pp: undefined, cn: 1, hn: 4 })];
  const votes = votesOf({ quorumSet, messages });
  const state = { ...initialSlotState(configOf(quorumSet)), phase, b, h: { counter: 2, values } };
  expect(votes.acceptedCommitted(state)).toEqual([]);
  expect(votes.acceptedCommitted({ ...state, c: state.h })).toEqual([{ values, low: 2, high }]);
});
