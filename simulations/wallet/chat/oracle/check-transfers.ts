import { describeTransfer, type Facts, hasEnded, type Transfer } from "./read-facts.ts";
import type { Confirmation, Violation } from "./record.ts";

/** Checks that each payment in the ledger was confirmed, was paid once, and was announced after it had landed. */
export function* checkTransfers(facts: Facts): Iterable<Violation> {
  const { record, transfers } = facts;
  const announcements = record.originals.flatMap((original) => {
    const [statement] = facts.listStatements([
      { id: "", author: original.account.user, text: original.text },
    ]);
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
        releases.some(({ store, at }) => store === confirmation.store && at > confirmation.startedAt) &&
        isAllowedBy(facts, transfer, confirmation),
    );
    if (confirmations.length === 0)
      yield {
        property: "unconfirmed",
        message: `${subject} has no confirm that the loaded messages allowed`,
      };

    const rooms = record.confirmations
      .filter((confirmation) => confirmation.value === value)
      .map(({ room }) => room);
    const isAnnounced = announcements.some(
      ({ output, account, room }) => output === id && account === payer && rooms.includes(room),
    );
    if (!isAnnounced && releases.some(({ store }) => !record.lostStores.has(store)))
      yield { property: "unannounced", message: `${subject} has no message, although its store survived` };
  }
}

function isAllowedBy(
  facts: Facts,
  transfer: Transfer,
  { account, to, value, messages }: Confirmation,
): boolean {
  const { payer, payee, requestId } = transfer;
  if (account !== payer || to !== payee.user || value !== transfer.value) return false;
  const statements = facts.listStatements(messages);
  if (requestId !== undefined) {
    const isRequested = statements.some(
      ({ kind, from, to: asked, request }) =>
        kind === "request" &&
        from === payee &&
        asked === payer.user &&
        request?.id === requestId &&
        request.value === value,
    );
    return isRequested && !hasEnded(statements, requestId, to, payer.user);
  }
  const addresses = statements.filter(({ kind, author }) => kind === "address" && author === to);
  const latest = Math.max(...addresses.map(({ time }) => time));
  return addresses.some(({ from, time }) => from === payee && time === latest);
}
