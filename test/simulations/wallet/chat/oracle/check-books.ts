/** Checks `received` and `unattributed` against the attribution rule, and the books that a bot would keep from them. */
import { describeTransfer, type Facts, type Transfer } from "./read-facts.ts";
import type { View, Violation } from "./record.ts";

/** Returns the list in which a room must have a payment to its wallet, with its members. Returns undefined for neither. */
function attribute(facts: Facts, { user, account, messages }: View, transfer: Transfer): string | undefined {
  const statements = facts.listStatements(messages);
  const claims = facts.listClaims(user, messages).filter((claim) => claim.account === transfer.payer);
  const proofs = claims.filter(({ isProven }) => isProven);
  const members = listDistinct((proofs.length > 0 ? proofs : claims).map(({ member }) => member));
  // A payment from the user's own former account has no member to credit.
  if (members.some((member) => member !== user)) {
    if (proofs.length === 0) return describeAttribution("unproven", members);
    if (members.length === 1) return describeAttribution("received", members);
    const announcers = members.filter((member) =>
      statements.some(
        ({ author, from, to, output }) =>
          author === member && from === transfer.payer && to === user && output === transfer.id,
      ),
    );
    return announcers.length === 1
      ? describeAttribution("received", announcers)
      : describeAttribution("disputed", members);
  }

  const asked = statements
    .filter(({ kind, author, from }) => kind === "request" && author === user && from === account)
    .filter(({ request }) => request?.id === transfer.requestId)
    .map(({ to }) => String(to));
  return asked.length > 0 ? describeAttribution("request", listDistinct(asked)) : undefined;
}

function listDistinct(members: readonly string[]): string[] {
  return [...new Set(members)].sort();
}

function describeAttribution(list: string, members: readonly string[]): string {
  return `${list} (${members.join(", ")})`;
}

/** Checks that each synced payment is once in the list that the rule names, oldest first, and that nothing else is listed. */
export function* checkLists(facts: Facts, view: View): Iterable<Violation> {
  const { by, account, conversation, syncedBlocks, ledgerBlocks } = view;
  const { received, unattributed } = conversation;
  const entries = [
    ...received.map((entry) => ({ ...entry, attribution: describeAttribution("received", [entry.from]) })),
    ...unattributed.map((entry) => ({
      ...entry,
      attribution: describeAttribution(entry.reason, entry.candidates),
    })),
  ];
  const incoming = facts.transfers.filter(
    ({ payee, blockIndex }) => payee === account && blockIndex < ledgerBlocks,
  );
  for (const { id, amount, blockIndex, requestId, attribution } of entries) {
    const transfer = incoming.find((candidate) => candidate.id === id);
    const isExact =
      transfer?.value === amount.value &&
      transfer.tokenId === amount.tokenId &&
      transfer.blockIndex === blockIndex &&
      transfer.requestId === requestId;
    if (!isExact)
      yield {
        property: "wrongBooks",
        message: `${by} lists ${amount.value} as ${attribution}, unlike the ledger`,
      };
  }
  for (const transfer of incoming) {
    const listed = entries.filter(({ id }) => id === transfer.id).map(({ attribution }) => attribution);
    if (listed.length === 0 && transfer.blockIndex >= syncedBlocks) continue;
    const actual = listed.join(" and ") || "nothing";
    const expected = attribute(facts, view, transfer) ?? "nothing";
    if (actual !== expected)
      yield {
        property: "wrongBooks",
        message: `${by} lists ${describeTransfer(transfer)} as ${actual}; expected ${expected}`,
      };
  }
  for (const list of [received, unattributed])
    if (list.some(({ blockIndex }, i) => blockIndex < (list[i - 1]?.blockIndex ?? 0n)))
      yield { property: "wrongBooks", message: `${by} does not list its payments oldest first` };
}

/**
 * Keeps one set of books for each account, which credits each id in `received` once, from all rooms and devices. Checks
 * them against the ledger and the users' keys, without the attribution rule and without trusting the ids.
 */
export function* checkCredits(facts: Facts): Iterable<Violation> {
  const credited = new Map<Transfer, string>();
  for (const { by, account, conversation } of facts.record.views) {
    for (const { id, from, amount, blockIndex } of conversation.received) {
      const subject = `${by} credits ${from} with ${amount.value}`;
      // Both accounts of a user can pay one order, even in one block.
      const matches = facts.transfers.filter(
        (transfer) =>
          transfer.payee === account &&
          transfer.value === amount.value &&
          transfer.blockIndex === blockIndex &&
          facts.hasKeys(from, transfer.payer),
      );
      if (matches.some((transfer) => credited.get(transfer) === id)) continue;
      const uncredited = matches.find((transfer) => !credited.has(transfer));
      if (uncredited !== undefined) credited.set(uncredited, id);
      else if (matches.length > 0) yield { property: "wrongCredit", message: `${subject} under a second id` };
      else yield { property: "wrongCredit", message: `${subject}, but none of that user's accounts paid it` };
    }
  }
}
