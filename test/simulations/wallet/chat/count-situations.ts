import { CodedError } from "@mobilecoin-ts/runtime";
import { SdkError } from "@mobilecoin-ts/sdk";
import type { Facts } from "./oracle/read-facts.ts";

/** Counts the situations that the users cannot cause directly, so that a sweep shows whether it has reached each. */
export function countSituations(facts: Facts): Record<string, number> {
  const { record, transfers } = facts;
  const count = <T>(items: readonly T[], matches: (item: T) => boolean) => items.filter(matches).length;
  const unattributed = record.views.flatMap(({ conversation }) => conversation.unattributed);
  const countUnattributed = (reason: string) =>
    new Set(unattributed.filter((entry) => entry.reason === reason).map(({ id }) => id)).size;
  const decided = record.views.flatMap(({ user, messages, conversation }) => {
    const claims = facts.listClaims(user, messages).filter(({ isProven }) => isProven);
    return conversation.received.filter(({ id, from }) =>
      claims.some(({ member, account }) => member !== from && account === facts.findTransfer(id)?.payer),
    );
  });
  const released = record.releases.flatMap(({ outputs }) => outputs);
  return {
    merges: facts.mergeCount,
    secondTokenPayments: count(transfers, ({ tokenId }) => tokenId !== 0n),
    disputedPayments: countUnattributed("disputed"),
    decidedDisputes: new Set(decided.map(({ id }) => id)).size,
    unprovenPayments: countUnattributed("unproven"),
    requestOnlyPayments: countUnattributed("request"),
    payoutsToNewAddress: count(transfers, ({ value, payee }) =>
      released.some((output) => output.value === value && output.holder !== payee.main),
    ),
    alreadyPaidReviews: count(
      record.reviews,
      ({ result }) => !(result instanceof CodedError) && result.isPaid,
    ),
    crossRoomRefusals: count(
      record.reviews,
      ({ result }) => result instanceof SdkError && result.data?.obstacle === "replacedElsewhere",
    ),
    closedDuringConfirm: record.closings.length,
  };
}
