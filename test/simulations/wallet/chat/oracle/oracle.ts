import { checkCredits, checkLists } from "./check-books.ts";
import { checkClosings, checkPayouts, checkReviews } from "./check-calls.ts";
import { checkTransfers } from "./check-transfers.ts";
import { checkBubbles, checkEqualViews, checkFinalView, checkPayees } from "./check-views.ts";
import type { Facts } from "./read-facts.ts";
import type { ChatRecord, Violation } from "./record.ts";

/** Returns every distinct violation in a run. */
export function findViolations(facts: Facts): Violation[] {
  const { record } = facts;
  const violations = [
    ...record.violations,
    ...checkTransfers(facts),
    ...checkCredits(facts),
    ...checkReviews(facts),
    ...checkPayouts(facts),
    ...checkClosings(facts),
    ...record.views.flatMap((view) => [
      ...checkLists(facts, view),
      ...checkPayees(facts, view),
      ...checkBubbles(facts, view),
    ]),
    ...record.comparisons.flat().flatMap((view) => [...checkFinalView(facts, view)]),
    ...record.comparisons.flatMap((views) => [...checkEqualViews(views)]),
    ...checkTraffic(record),
  ];
  return [...new Map(violations.map((violation) => [violation.message, violation])).values()];
}

function* checkTraffic({ traffic: { informed, uninformed } }: ChatRecord): Iterable<Violation> {
  const i = [...informed, ""].findIndex((call, index) => call !== (uninformed[index] ?? ""));
  if (i >= 0)
    yield {
      property: "unequalTraffic",
      message: `call ${i} is "${informed[i]}" with messages, and "${uninformed[i]}" without`,
    };
}
