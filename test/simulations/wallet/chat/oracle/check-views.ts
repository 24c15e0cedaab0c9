import type { Bubble } from "@mobilecoin-ts/client";
import type { ChatAccount } from "../../world/parties.ts";
import { describeTransfer, type Facts, hasEnded, isReplaced } from "./read-facts.ts";
import type { View, Violation } from "./record.ts";

/** Checks that exactly the members with an address message can be paid, unless the latest one is for this account. */
export function* checkPayees(
  facts: Facts,
  { by, user, account, messages, conversation: { payees } }: View,
): Iterable<Violation> {
  const authors = facts.listStatements(messages).map(({ author }) => author);
  for (const member of new Set([...authors, ...payees])) {
    const latest = member === user ? [] : facts.listLatestAddresses(member, messages);
    const allowed = latest.length === 0 ? [false] : latest.map(({ from }) => from !== account);
    const isPayee = payees.includes(member);
    if (!allowed.includes(isPayee))
      yield { property: "wrongPayees", message: `${by} ${isPayee ? "can" : "cannot"} pay ${member}` };
  }
}

/** Checks the claims that a bubble must not make at any time. */
export function* checkBubbles(facts: Facts, view: View): Iterable<Violation> {
  const statements = facts.listStatements(view.messages);
  const paid = new Set<string>();
  for (const bubble of view.conversation.bubbles) {
    const { kind, status, author, to, amount, messageId, requestId } = bubble;
    const subject = `${view.by} shows ${author}'s ${kind} of ${amount?.value} (${messageId ?? "unsent"}) as ${status}`;
    const copies = statements.filter(({ id }) => id === messageId);
    if (messageId !== undefined && copies.length === 0 && status !== "invalid")
      yield { property: "forgeryAccepted", message: subject };
    const isClosed =
      hasEnded(statements, requestId, author, to) || copies.some((copy) => isReplaced(statements, copy));
    if (status === "open" && isClosed) yield { property: "wrongBubble", message: `${subject} after its end` };

    const isNamed = (id: string) => copies.some(({ output }) => output === id);
    if (
      status === "failed" &&
      (facts.transfers.some(({ id }) => isNamed(id)) || landsWithoutRetry(facts, view, bubble))
    )
      yield { property: "falseFailed", message: `${subject}, but it lands without a retry` };
    if (status !== "paid") continue;

    const isInLedger = facts.transfers.some((transfer) => {
      const { id, payer, payee, value, tokenId, blockIndex } = transfer;
      if (value !== amount?.value || tokenId !== amount.tokenId || blockIndex >= view.ledgerBlocks)
        return false;
      if (kind === "request")
        return facts.hasKeys(author, payee) && facts.hasKeys(to, payer) && transfer.requestId === requestId;
      const isParty =
        author === view.user ? payer === view.account : to === view.user && payee === view.account;
      return isParty && facts.hasKeys(author, payer) && (messageId === undefined || isNamed(id));
    });
    if (!isInLedger) yield { property: "falsePaid", message: subject };
    // Each of a user's accounts can pay an order once, but only one of them is this wallet's.
    if (kind !== "payment") continue;
    const count = facts.transfers.filter(({ value }) => value === amount?.value).length;
    const payment = `${author} ${amount?.value}`;
    if (paid.has(payment) && count === 1) yield { property: "wrongBubble", message: `${subject} twice` };
    paid.add(payment);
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
  { by, user, account, messages, conversation }: View,
): Iterable<Violation> {
  const claims = facts.listClaims(user, messages);
  for (const { kind, isOriginal, author, to, output, request } of facts.listStatements(messages)) {
    if (!isOriginal || (kind !== "payment" && kind !== "request")) continue;
    const payingUser = kind === "payment" ? author : to;
    const paidUser = kind === "payment" ? to : author;
    const isKnown = (payer: ChatAccount) =>
      claims.some((claim) => claim.member === payingUser && claim.account === payer);
    const transfer = facts.transfers.find(
      ({ id, payer, payee, requestId }) =>
        (kind === "payment" ? id === output : requestId === request?.id) &&
        (payingUser === user ? payer === account : paidUser === user && payee === account && isKnown(payer)),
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

function describeView({
  conversation: { bubbles, received, unattributed, payees, isAddressShared },
}: View): string[] {
  const sent = bubbles
    .filter(({ messageId }) => messageId !== undefined)
    .map((bubble) => ({ ...bubble, actions: Object.keys(bubble.actions) }));
  return [{ payees, isAddressShared }, ...received, ...unattributed, ...sent].map((part) =>
    JSON.stringify(part, (_, value: unknown) => (typeof value === "bigint" ? String(value) : value)),
  );
}
