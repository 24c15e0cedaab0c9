import { type Ballot, ballotSet, compareBallots, compatible, isZeroBallot } from "../ballot.ts";
import type { NominatePayload, PreparePayload, Topic } from "../topic.ts";
import { type Compare, compareSequences } from "../value-set.ts";
import type { Ballots } from "./state.ts";

/** Returns the statement for a slot's state, or undefined if there is nothing to send yet (04 section 2.4.9). */
export function statementOf<V>(
  { x, y }: NominatePayload<V>,
  own: Ballots<V>,
  compare: Compare<V>,
): Topic<V> | undefined {
  const { phase, b, h, c } = own;
  const prepared = clampedPrepared(own, compare);
  const hn = h !== undefined && compatible(h, b, compare) ? h.counter : 0;
  const cn = c !== undefined && hn !== 0 ? c.counter : 0;
  switch (phase) {
    case "nominatePrepare":
      if (!isZeroBallot(b)) return { kind: "nominatePrepare", x, y, b, ...prepared, cn, hn };
      return stateNominations({ x, y });
    case "prepare":
      return { kind: "prepare", b, ...prepared, cn, hn };
    case "commit":
      return { kind: "commit", b, pn: prepared.p?.counter ?? 0, cn, hn };
    case "externalize":
      return { kind: "externalize", c: c ?? b, hn: h?.counter ?? 0 };
  }
}

/** Returns the statement of a node without a ballot, or undefined if it has no nominations either. */
export function stateNominations<V>({ x, y }: NominatePayload<V>): Topic<V> | undefined {
  return x.length + y.length === 0 ? undefined : { kind: "nominate", x, y };
}

/** Returns P and PP clamped for sending, so that P is not above B and PP is below P. */
export function clampedPrepared<V>(
  { b, p, pp }: Ballots<V>,
  compare: Compare<V>,
): Pick<PreparePayload<V>, "p" | "pp"> {
  if (p === undefined) return { p: undefined, pp: undefined };
  const sent = clampedTo(p, b, compare);
  if (pp === undefined || (pp.counter === 0 && compareBallots(pp, sent, compare) > 0)) {
    return { p: sent, pp: undefined };
  }
  return { p: sent, pp: clampedTo(pp, sent, compare) };
}

/** The maximum number of announced ballots that a slot remembers. The highest ones are retained. */
const MAX_ANNOUNCED = 32;

/**
 * Adds a statement's prepared ballots to `announced`. For each list of values, the result holds the highest ballot that
 * the node has accepted as prepared and announced.
 */
export function updateAnnounced<V>(
  announced: readonly Ballot<V>[],
  topic: Topic<V>,
  compare: Compare<V>,
): readonly Ballot<V>[] {
  if (topic.kind !== "prepare" && topic.kind !== "nominatePrepare") return announced;
  let all = announced;
  for (const ballot of [topic.p, topic.pp]) {
    if (ballot === undefined) continue;
    const known = all.find((other) => compatible(other, ballot, compare));
    if (known !== undefined && known.counter >= ballot.counter) continue;
    const others = all.filter((other) => other !== known);
    all = ballotSet([...others, ballot], compare).slice(-MAX_ANNOUNCED);
  }
  return all;
}

/** Returns the ballot with its counter lowered as needed so that it does not exceed `bound`. */
function clampedTo<V>(ballot: Ballot<V>, bound: Ballot<V>, compare: Compare<V>): Ballot<V> {
  if (compareBallots(ballot, bound, compare) <= 0) return ballot;
  const above = compareSequences(ballot.values, bound.values, compare) > 0;
  return { counter: above ? bound.counter - 1 : bound.counter, values: ballot.values };
}
