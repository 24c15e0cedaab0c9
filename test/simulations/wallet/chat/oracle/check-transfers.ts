import { describeTransfer, type Facts, hasEnded, parseFields, type Transfer } from "./read-facts.ts";
import type { Confirmation, Message, Violation } from "./record.ts";

/** Checks that each payment in the ledger was confirmed, was paid once, and was announced after it had landed. */
export function* checkTransfers(facts: Facts): Iterable<Violation> {
  const { record, transfers } = facts;
  const announcements = record.originals.flatMap((original) => {
    const { user: author, text } = original;
    const address = String(parseFields(text)?.fromAddress);
    const [statement] = facts.listStatements([{ id: "", author, text, address }]);
    return statement?.kind === "payment" ? { ...original, output: statement.output } : [];
  });
  for (const { store, output, blockCount } of announcements) {
    if (!transfers.some(({ id, blockIndex }) => id === output && blockIndex < blockCount))
      yield {
        property: "announcedEarly",
        message: `${store} announced an output that was not in the ledger`,
      };
  }

  const paid = new Set<string>();
  for (const transfer of transfers) {
    const { id, payer, value, fingerprint } = transfer;
    const subject = describeTransfer(transfer);
    const order = `${payer.name} ${record.appKeys.get(value) ?? value}`;
    if (paid.has(order)) yield { property: "paidTwice", message: `${subject} repeats an earlier payment` };
    paid.add(order);

    const releases = record.releases.filter((release) => release.fingerprint === fingerprint);
    const confirmations = record.confirmations.filter(
      (confirmation) =>
        confirmation.loaded.some((messages) => isAllowedBy(facts, transfer, confirmation, messages)) &&
        releases.some(
          ({ store, at }) =>
            store === confirmation.store &&
            at > confirmation.startedAt &&
            !isKnownAsOutdated(facts, transfer, confirmation, at),
        ),
    );
    if (confirmations.length === 0)
      yield {
        property: "unconfirmed",
        message: `${subject} has no confirm that its store's messages allowed`,
      };

    const rooms = record.confirmations
      .filter((confirmation) => confirmation.value === value)
      .map(({ room }) => room);
    const isAnnounced = announcements.some(
      ({ output, account, room }) => output === id && account === payer && rooms.includes(room),
    );
    // An app that cannot sign would credit both a request and its payment's message.
    const isSilent = confirmations.some(({ loaded }) =>
      facts
        .listStatements(loaded.flat())
        .some(
          ({ kind, isSigned, request }) =>
            kind === "request" && !isSigned && request?.id === transfer.requestId,
        ),
    );
    if (!isAnnounced && !isSilent && releases.some(({ store }) => !record.lostStores.has(store)))
      yield { property: "unannounced", message: `${subject} has no message, although its store survived` };
  }
}

/** Returns whether a room's messages allow a confirmed payment. */
function isAllowedBy(
  facts: Facts,
  transfer: Transfer,
  { user, account, to, value, tokenId }: Confirmation,
  messages: readonly Message[],
): boolean {
  const { payer, payee, requestId } = transfer;
  if (account !== payer || value !== transfer.value || tokenId !== transfer.tokenId) return false;
  if (requestId === undefined)
    return facts.listLatestAddresses(to, messages).some(({ from }) => from === payee);
  const statements = facts.listStatements(messages);
  const copies = statements.filter(
    ({ kind, author, from, to: asked, request }) =>
      kind === "request" &&
      author === to &&
      from === payee &&
      asked === user &&
      request?.id === requestId &&
      request.value === value,
  );
  const current = facts.listLatestAddresses(user, messages);
  const isShared = current.length === 0 || current.some(({ from }) => from === payer);
  const isForPayer = copies.every(
    ({ toAccount }) => toAccount === undefined || (toAccount === payer && isShared),
  );
  return copies.length > 0 && isForPayer && !hasEnded(statements, requestId, to, user);
}

/** Returns whether the store had read, in any room, that the request was withdrawn or that the address was replaced. */
function isKnownAsOutdated(
  facts: Facts,
  { payee, requestId }: Transfer,
  { store, to, startedAt }: Confirmation,
  releasedAt: number,
): boolean {
  const seen = facts.listSeen(store, startedAt, "certainly");
  if (requestId !== undefined && hasEnded(facts.listStatements(seen), requestId, to, undefined)) return true;

  const [latest] = facts.listLatestAddresses(to, seen);
  if (latest === undefined) return false;
  const isCurrent = facts
    .listStatements(facts.listSeen(store, releasedAt, "possibly"))
    .some(
      ({ kind, author, from, time, request }) =>
        author === to &&
        from === payee &&
        time >= latest.time &&
        (kind === "address" || (kind === "request" && request?.id === requestId)),
    );
  return !isCurrent;
}
