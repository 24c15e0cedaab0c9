import type { Bubble } from "@mobilecoin-ts/client";
import { describeTransfer, type Facts, hasEnded } from "./read-facts.ts";
import type { View, Violation } from "./record.ts";

/** Checks that `received` has every synced payment from a known account once, and nothing that is not in the ledger. */
export function* checkBooks(facts: Facts, view: View): Iterable<Violation> {
  const { by, account, messages, conversation, syncedBlocks, ledgerBlocks } = view;
  const known = facts.listKnownAccounts(account.user, messages);
  const expected = facts.transfers.filter(
    ({ payer, payee, blockIndex }) => payee === account && known.has(payer) && blockIndex < ledgerBlocks,
  );
  for (const { id, from, amount, blockIndex, requestId } of conversation.received) {
    const transfer = expected.find((candidate) => candidate.id === id);
    const isExact =
      transfer?.payer.user === from &&
      transfer.value === amount.value &&
      transfer.blockIndex === blockIndex &&
      transfer.requestId === requestId;
    if (!isExact)
      yield { property: "wrongBooks", message: `${by} wrongly lists ${amount.value} from ${from}` };
  }
  for (const transfer of expected) {
    const count = conversation.received.filter(({ id }) => id === transfer.id).length;
    if (count > 1 || (count === 0 && transfer.blockIndex < syncedBlocks))
      yield { property: "wrongBooks", message: `${by} lists ${describeTransfer(transfer)} ${count} times` };
  }
}

/** Checks that exactly the members with a proven address message can be paid. */
export function* checkPayees(
  facts: Facts,
  { by, account, messages, conversation }: View,
): Iterable<Violation> {
  const authors = facts
    .listStatements(messages)
    .filter(({ kind, author }) => kind === "address" && author !== account.user)
    .map(({ author }) => author);
  const expected = [...new Set(authors)].sort().join(", ");
  const actual = conversation.payees.toSorted().join(", ");
  if (actual !== expected)
    yield { property: "wrongPayees", message: `${by} can pay [${actual}]; expected [${expected}]` };
}

/** Checks the claims that a bubble must not make at any time. */
export function* checkBubbles(facts: Facts, view: View): Iterable<Violation> {
  const statements = facts.listStatements(view.messages);
  const paid = new Set<bigint | undefined>();
  for (const bubble of view.conversation.bubbles) {
    const { kind, status, author, to, amount, messageId, requestId } = bubble;
    const subject = `${view.by} shows ${author}'s ${kind} of ${amount?.value} (${messageId ?? "unsent"}) as ${status}`;
    const copies = statements.filter(({ id }) => id === messageId);
    if (messageId !== undefined && copies.length === 0 && status !== "invalid")
      yield { property: "forgeryAccepted", message: subject };
    if (status === "open" && hasEnded(statements, requestId, author, to))
      yield { property: "wrongBubble", message: `${subject} after its end` };

    const isNamed = (id: string) => copies.some(({ output }) => output === id);
    if (
      status === "failed" &&
      (facts.transfers.some(({ id }) => isNamed(id)) || landsWithoutRetry(facts, view, bubble))
    )
      yield { property: "falseFailed", message: `${subject}, but it lands without a retry` };
    if (status !== "paid") continue;

    const isInLedger = facts.transfers.some((transfer) => {
      const { id, payer, payee, value, blockIndex } = transfer;
      if (value !== amount?.value || blockIndex >= view.ledgerBlocks) return false;
      if (kind === "request")
        return payee.user === author && payer.user === to && transfer.requestId === requestId;
      return payer.user === author && payee.user === to && (messageId === undefined || isNamed(id));
    });
    if (!isInLedger) yield { property: "falsePaid", message: subject };
    // Each of a user's accounts can pay an order once, but only one of them is this wallet's.
    if (kind !== "payment") continue;
    const count = facts.transfers.filter(({ value }) => value === amount?.value).length;
    if (paid.has(amount?.value) && count === 1)
      yield { property: "wrongBubble", message: `${subject} twice` };
    paid.add(amount?.value);
  }
}

/** A transaction that left the store before the read must never land. A later one needs a confirm that had not ended. */
function landsWithoutRetry({ record, transfers }: Facts, view: View, { messageId, amount }: Bubble): boolean {
  if (messageId !== undefined) return false;
  const isRetried = record.confirmations.some(
    ({ store, value, endedAt }) =>
      store === view.store && value === amount?.value && endedAt > view.startedAt,
  );
  return transfers.some(
    ({ value, fingerprint }) =>
      value === amount?.value &&
      record.releases.some(
        (release) =>
          release.fingerprint === fingerprint &&
          release.store === view.store &&
          (release.at < view.startedAt || !isRetried),
      ),
  );
}

/** Checks that both parties see each payment and each paid request, after every payment has ended. */
export function* checkFinalView(
  facts: Facts,
  { by, account, messages, conversation }: View,
): Iterable<Violation> {
  const known = facts.listKnownAccounts(account.user, messages);
  for (const { kind, isOriginal, author, output, request } of facts.listStatements(messages)) {
    if (!isOriginal || (kind !== "payment" && kind !== "request")) continue;
    const transfer = facts.transfers.find(
      ({ id, payer, payee, requestId }) =>
        (kind === "payment" ? id === output : requestId === request?.id) &&
        (payer === account || (payee === account && known.has(payer))),
    );
    const isShown = conversation.bubbles.some(
      (bubble) =>
        bubble.kind === kind &&
        bubble.author === author &&
        bubble.status === "paid" &&
        bubble.amount?.value === transfer?.value,
    );
    if (transfer !== undefined && !isShown)
      yield {
        property: "wrongBubble",
        message: `${by} has no paid ${kind} for ${describeTransfer(transfer)}`,
      };
  }
  for (const { status, amount, messageId } of conversation.bubbles) {
    if (status === "pending" || (messageId === undefined && status !== "failed"))
      yield {
        property: "neverEnds",
        message: `${by} still shows ${amount?.value} (${messageId ?? "unsent"}) as ${status}`,
      };
  }
}

/** Checks that views agree on everything except their stores' unsent payments. */
export function* checkEqualViews([first, ...others]: readonly View[]): Iterable<Violation> {
  if (first === undefined) return;
  const expected = describeView(first);
  for (const other of others) {
    const actual = describeView(other);
    const i = [...expected, ""].findIndex((line, index) => line !== (actual[index] ?? ""));
    if (i >= 0)
      yield {
        property: "unequalBubbles",
        message: `${first.by} shows ${expected[i]}, but ${other.by} shows ${actual[i]}`,
      };
  }
}

function describeView({ conversation: { bubbles, received, payees, isAddressShared } }: View): string[] {
  const sent = bubbles
    .filter(({ messageId }) => messageId !== undefined)
    .map((bubble) => ({ ...bubble, actions: Object.keys(bubble.actions) }));
  return [{ payees, isAddressShared }, ...received, ...sent].map((part) =>
    JSON.stringify(part, (_, value: unknown) => (typeof value === "bigint" ? String(value) : value)),
  );
}
