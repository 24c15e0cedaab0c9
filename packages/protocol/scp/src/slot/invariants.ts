/**
 * The rules that every input to a slot must preserve. They hold even if all peers are Byzantine, because a failed assertion
 * stops the node. They constrain only what an input changes, so a slot can start from any stored votes.
 *
 * P and the accepted commit range have no rule, because both can decrease when peers retract their statements.
 */
import { assertInvariant } from "@mobilecoin-ts/runtime/internal";
import { aborts, compareBallots, compareOptionalBallots, compatible, MAX_COUNTER } from "../ballot.ts";
import { type Compare, difference, intersection, type ValueSet } from "../value-set.ts";
import type { Ballots, NominationState, Phase } from "./state.ts";

type Nominations<V> = Pick<NominationState<V>, "x" | "y" | "z">;

const PHASE_ORDER: Readonly<Record<Phase, number>> = {
  nominatePrepare: 0,
  prepare: 1,
  commit: 2,
  externalize: 3,
};

/** Throws unless a change of the nominated values follows the nomination protocol. */
export function assertNominationChange<V>(
  before: Nominations<V>,
  after: Nominations<V>,
  compare: Compare<V>,
): void {
  const { x, y, z } = after;
  if (x === before.x && y === before.y && z === before.z) return;

  const isSubset = (part: ValueSet<V>, whole: ValueSet<V>) => difference(part, whole, compare).length === 0;
  assertInvariant(
    isSubset(difference(before.x, x, compare), y),
    "a vote to nominate ends only when its value is accepted",
  );
  assertInvariant(isSubset(before.y, y), "an accepted nomination stays accepted");
  assertInvariant(isSubset(before.z, z), "a confirmed nomination stays confirmed");
  assertInvariant(isSubset(z, y), "only accepted nominations are confirmed");
  assertInvariant(
    intersection(x, y, compare).length === 0,
    "the voted and accepted nominations are disjoint",
  );
}

/** Throws unless a change of the ballots follows the ballot protocol. */
export function assertBallotChange<V>(before: Ballots<V>, after: Ballots<V>, compare: Compare<V>): void {
  const { phase, b, p, pp, h, c } = after;
  assertInvariant(
    PHASE_ORDER[phase] >= PHASE_ORDER[before.phase],
    "a slot never returns to an earlier phase",
  );
  // An infinite counter cannot be raised when the values change.
  assertInvariant(
    b.counter === MAX_COUNTER || compareBallots(b, before.b, compare) >= 0,
    "the current ballot never decreases",
  );

  if (hasAcceptedCommit(before))
    assertInvariant(compatible(b, before.b, compare), "the values of an accepted commit never change");
  if (before.phase === "externalize")
    assertInvariant(
      compareOptionalBallots(c, before.c, compare) === 0,
      "an externalized ballot never changes",
    );
  // In the commit phase, H is the end of the accepted range instead.
  if (before.phase === "externalize" || !hasAcceptedCommit(after))
    assertInvariant(
      compareOptionalBallots(h, before.h, compare) >= 0,
      "the highest confirmed ballot never decreases",
    );

  if (hasAcceptedCommit(after)) {
    if (phase === before.phase && c === before.c) return;
    assertInvariant(c !== undefined && h !== undefined, "an accepted commit has a range");
    assertInvariant(c.counter <= h.counter, "an accepted commit's range is not empty");
    assertInvariant(compatible(c, b, compare), "an accepted commit starts with the current ballot's values");
    assertInvariant(compatible(h, b, compare), "an accepted commit ends with the current ballot's values");
  } else if (c !== undefined && c !== before.c) {
    assertInvariant(
      h !== undefined && c.counter <= h.counter,
      "a vote to commit needs a ballot that is confirmed as prepared",
    );
    assertInvariant(
      !aborts(p, c, compare) && !aborts(pp, c, compare),
      "a node never votes to commit an aborted ballot",
    );
  }
}

function hasAcceptedCommit<V>({ phase }: Ballots<V>): boolean {
  return phase === "commit" || phase === "externalize";
}
