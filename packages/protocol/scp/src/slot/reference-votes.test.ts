import { expect, test } from "vitest";
import { type Ballot, MAX_COUNTER } from "../ballot.ts";
import { idOf, numberRules, say, setOf } from "../testing/test-nodes.ts";
import type { Topic } from "../topic.ts";
import { HeardMessages } from "./heard-messages.ts";
import { ReferenceVotes } from "./reference-votes.ts";
import { type BallotState, initialSlotState } from "./state.ts";

const config = { local: idOf(1), quorumSet: setOf(2, 2, 3, 4), slotIndex: 1n, rules: numberRules };
const ballot = (counter: number, ...values: readonly number[]): Ballot<number> => ({ counter, values });
const own = (changes: Partial<BallotState<number>>) => ({ ...initialSlotState(config), ...changes });
/** Returns the votes of nodes 2, 3 and so on. */
const votesOf = (...topics: readonly Topic<number>[]) => {
  const messages = topics.map((topic, i) => say(i + 2, setOf(2, 1, 2, 3, 4), topic));
  return new ReferenceVotes(new HeardMessages(config, messages), numberRules.compare);
};
const prepared = (p: Ballot<number>): Topic<number> => ({
  kind: "prepare",
  b: p,
  p,
  pp: undefined,
  cn: 0,
  hn: 0,
});
const committed = (cn: number, hn: number): Topic<number> => ({
  kind: "commit",
  b: ballot(hn, 1),
  pn: hn,
  cn,
  hn,
});

test("a blocking set supports a ballot regardless of counters, while a quorum supports its lowest counter", () => {
  const votes = votesOf(prepared(ballot(5, 1)), prepared(ballot(3, 1)));
  expect(votes.acceptedPrepared(own({ b: ballot(4, 2) }))).toEqual([ballot(3, 1), ballot(5, 1)]);
  const voted = votesOf(prepared(ballot(5, 1)), { ...prepared(ballot(2, 1)), p: undefined } as Topic<number>);
  expect(voted.acceptedPrepared(own({ b: ballot(4, 1) }))).toEqual([ballot(2, 1)]);
  expect(votes.confirmedPrepared([ballot(4, 1), ballot(9, 2)])).toEqual([ballot(3, 1)]);
});

test("a range that a blocking set accepts as committed is extended by a quorum's votes", () => {
  const votes = votesOf(committed(2, 4), committed(3, 6));
  expect(votes.acceptedCommitted(own({}))).toEqual([{ values: [1], low: 3, high: 6 }]);
  const x = { b: ballot(9, 1), c: ballot(1, 1), h: ballot(9, 1) };
  expect(votes.acceptedCommitted(own(x))).toEqual([{ values: [1], low: 3, high: 9 }]);
  expect(votes.confirmedCommitted({ values: [1], low: 1, high: MAX_COUNTER })).toMatchObject({
    low: 3,
    high: 4,
  });
});
