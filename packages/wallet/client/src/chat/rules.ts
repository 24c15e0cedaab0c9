/** Decides what a message shows. Each result depends only on the set of messages, the synced ledger and this store's drafts. */
import type {
  AddressMessage,
  Draft,
  LedgerEntry,
  Party,
  PaymentMessage,
  RequestMessage,
} from "@mobilecoin-ts/sdk/internal/values";
import type { Amount } from "@mobilecoin-ts/sdk/worker";
import type { LedgerView } from "./ledger-view.ts";
import type { MessageIndex } from "./message-index.ts";
import type { Observer } from "./topics.ts";
import type { Bubble } from "./types.ts";

export interface Facts {
  readonly user: string;
  readonly messages: MessageIndex;
  readonly ledger: LedgerView;
}

export type Verdict = Pick<Bubble, "status"> &
  Partial<Pick<Bubble, "amount" | "time" | "reason" | "requestId">>;

/** What a payment is for: a member's address, or a request. */
export type Purpose = Pick<Draft, "to" | "toAddress" | "request">;

function isEqual(a: Amount, b: Amount | undefined): boolean {
  return a.value === b?.value && a.tokenId === b.tokenId;
}

/** Returns the total value of the payments in one token. */
export function sumPayments(payments: readonly LedgerEntry[], tokenId: Amount["tokenId"]): bigint {
  return payments.reduce((sum, { amount }) => (amount.tokenId === tokenId ? sum + amount.value : sum), 0n);
}

/** The ledger's facts replace the message's claims. */
function describePaid({ amount, time, requestId }: LedgerEntry): Verdict {
  return { status: "paid", amount, time, requestId };
}

export async function judgePayment(
  { user, ledger }: Facts,
  message: PaymentMessage,
  observer: Observer,
): Promise<Verdict> {
  const { author, from, to, toAddress, own, claimed } = message;
  if (author === user && own !== undefined) {
    const sent = ledger
      .listSent(toAddress, "block", own.blockIndex, observer)
      .find(({ amount }) => isEqual(amount, own.amount));
    if (sent !== undefined) return describePaid(sent);
    return { status: ledger.hasBlocks(own.blockIndex + 1n, observer) ? "unverified" : "pending" };
  }

  if (to !== user || !toAddress.isOwn) return { status: "unverified" };
  if (claimed === undefined) return { status: "invalid" };
  const output = ledger.findOutput(message.output, observer);
  if (output === undefined) {
    const hasExpired = ledger.hasBlocks(message.tombstoneBlock, observer) && ledger.hasBlocks(1n, observer);
    return { status: hasExpired && !ledger.mayLackOutputs(observer) ? "failed" : "pending" };
  }
  const isAuthentic = isEqual(output.amount, claimed) && (await ledger.isPaidBy(output, from, observer));
  if (isAuthentic === undefined) return { status: "pending" };
  return isAuthentic ? describePaid(output) : { status: "invalid" };
}

/** @param isSending Whether this store has a payment for the request that can still land. */
export async function judgeRequest(
  facts: Facts,
  message: RequestMessage,
  isSending: boolean,
  observer: Observer,
): Promise<Verdict> {
  const { user, messages, ledger } = facts;
  const { author, from, to, requestId, amount, key } = message;
  const isRequester = author === user && from.isOwn;
  if (!isRequester && key === undefined) return { status: "unverified" };
  if (!isRequester && from.isOwnAccount) return { status: "invalid" };

  const payments = isRequester
    ? await listRequestPayments(facts, message, observer)
    : ledger.listSent(from, "request", requestId, observer);
  const paid = sumPayments(payments, amount.tokenId);
  if (paid >= amount.value) return { status: "paid" };
  if (!ledger.hasBlocks(1n, observer)) return { status: "pending" };

  if (!isRequester) {
    const claims = messages.listClaims(user, message, observer);
    // Only the wallet that has announced a payment can verify it.
    if (claims.some((claim) => !claim.from.isOwn)) return { status: "unverified" };
    const isUnsynced = claims.some(({ own }) => own && !ledger.hasBlocks(own.blockIndex + 1n, observer));
    if (isSending || isUnsynced) return { status: "pending" };
  }

  const end = findRequestEnd(facts, author, to, message.name, observer);
  const reason =
    (end === "payerReplaced" ? "replaced" : end) ??
    (paid > 0n ? "partlyPaid" : undefined) ??
    (key !== undefined && (await ledger.isCancelled(key, observer)) ? "declined" : undefined);
  if (reason !== undefined) return { status: "closed", reason };
  return { status: !isRequester && namesOtherWallet(facts, message, observer) ? "unverified" : "open" };
}

/** Returns whether a request to the user names another wallet. That wallet may have paid it, under a key that is not this wallet's. */
function namesOtherWallet({ messages }: Facts, request: RequestMessage, observer?: Observer): boolean {
  return messages
    .listRequests(request.author, request.name, observer)
    .some(({ to, toAddress }) => to === request.to && toAddress?.isOwn === false);
}

async function listRequestPayments(
  { messages, ledger }: Facts,
  { to, requestId }: RequestMessage,
  observer: Observer,
) {
  const claims = messages.listAddresses(to, observer);
  const lists = await Promise.all(claims.map(({ party }) => ledger.listPaidBy(party, observer, requestId)));
  return [...new Set(lists.flat())];
}

/** Returns why a request must no longer be paid. Each reason comes from an address, a message that is newer than the request, or a copy. */
function findRequestEnd(
  { messages, ledger }: Facts,
  requester: string,
  payer: string,
  request: string,
  observer: Observer | undefined,
): Bubble["reason"] | "payerReplaced" {
  if (messages.hasEnded("withdraw", requester, request, observer)) return "withdrawn";
  if (messages.hasEnded("decline", payer, request, observer)) return "declined";
  const copies = messages.listRequests(requester, request, observer);
  if (copies.some(({ expiresAt }) => expiresAt !== undefined && ledger.hasPassed(expiresAt, observer)))
    return "expired";
  const requesterChoices = messages.listAddressMessages(requester, observer);
  const current = requesterChoices.at(-1);
  const isReplaced = copies.some(
    ({ from, addressTime }) =>
      (current && current.from.code !== from.code && current.time >= addressTime) ||
      hasLeft(requesterChoices, from, addressTime),
  );
  if (isReplaced) return "replaced";

  // The payer's next wallet cannot see whether the named one has paid, so only a new request is safe.
  const payerChoices = messages.listAddressMessages(payer, observer);
  const hasPayerMoved = copies.some(({ to, toAddress, toAddressTime, time }) => {
    if (to !== payer || toAddress === undefined || payerChoices.length === 0) return false;
    if (payerChoices.at(-1)?.from.code !== toAddress.code) return true;
    // Without a rank, the requester's clock decides, but it cannot date the request before the wallet that it names.
    const firstChoice = payerChoices.find(({ from }) => from.code === toAddress.code);
    return hasLeft(payerChoices, toAddress, toAddressTime ?? Math.max(time, firstChoice?.time ?? 0));
  });
  return hasPayerMoved ? "payerReplaced" : undefined;
}

/** Returns whether a user has chosen another wallet after a time. A return does not undo that, because a new request may have been paid. */
function hasLeft(choices: readonly AddressMessage[], wallet: Party, since: number): boolean {
  return choices.some(({ from, time }) => from.code !== wallet.code && time > since);
}

/**
 * Returns why the user must not pay for this purpose now. A draft can be older than the loaded messages, so the result is
 * `missing` unless the message that it pays is among them.
 */
export function findObstacle(
  facts: Facts,
  { to, toAddress, request }: Purpose,
  observer?: Observer,
): Bubble["reason"] | "missing" | "otherWallet" | "payerReplaced" {
  const { user, messages } = facts;
  if (request === undefined) {
    const current = messages.findAddress(to, observer);
    return current === undefined ? "missing" : current.from.code === toAddress ? undefined : "replaced";
  }
  const loaded = messages
    .listRequests(to, request.name, observer)
    .find((copy) => copy.code === request.code && copy.to === user);
  if (loaded === undefined) return "missing";
  if (messages.listClaims(user, loaded, observer).some(({ from }) => !from.isOwn)) return "otherWallet";
  const end = findRequestEnd(facts, to, user, request.name, observer);
  return end ?? (namesOtherWallet(facts, loaded, observer) ? "payerReplaced" : undefined);
}
