import {
  Code,
  date,
  exactTime,
  type Fact,
  Facts,
  Link,
  number,
  Seal,
  time,
  Verbatim,
} from "@mobilecoin-ts/ui";
import { addressHashOf, timeOf } from "../../activity/entry-facts.ts";
import { addOtherRecipients } from "../../activity/entry-title.ts";
import { messages as activityMessages } from "../../activity/messages.ts";
import { useMaskableAmount } from "../../masking/hidden-amounts.ts";
import { messages as giftMessages } from "../../pay/gifts/messages.ts";
import { messages as receiveMessages } from "../../receive/messages.ts";
import { requestStateOf } from "../../receive/requests.ts";
import { useRequests } from "../../receive/use-requests.ts";
import { type HistoryEntry, tokenOf, useAccount, useSession } from "../../session/index.ts";
import { useLocalServices } from "../local-services.ts";
import { messages } from "./messages.ts";

/** Lists an entry's counterparty, date, fee and block. */
export function EntrySummary({ entry }: { readonly entry: HistoryEntry }) {
  const token = tokenOf(useSession().network, entry.tokenId);
  const request = useRequestFact(entry);
  const amount = useMaskableAmount();
  const { category, change, fee, address, giftNote } = entry;
  const timestamp = timeOf(entry);
  return (
    <Facts
      isText
      facts={[
        category === "received" || category === "sent"
          ? { name: category === "sent" ? messages.to : messages.from, value: <Counterparty entry={entry} /> }
          : undefined,
        address === undefined
          ? undefined
          : { name: messages.address, value: <Code value={address} label={messages.address} folded /> },
        category === "selfTransfer"
          ? { name: messages.amount, value: amount(entry.amount, token) }
          : undefined,
        { name: messages.status, value: entry.isPending ? activityMessages.pending : messages.confirmed },
        timestamp === undefined
          ? undefined
          : { name: messages.date, value: <span title={exactTime(timestamp)}>{date(timestamp)}</span> },
        timestamp === undefined ? undefined : { name: messages.time, value: time(timestamp) },
        fee > 0n ? { name: messages.fee, value: amount(fee, token) } : undefined,
        fee > 0n && change !== 0n
          ? { name: messages.total, value: amount(change - fee, token, "always") }
          : undefined,
        giftNote ? { name: giftMessages.gift, value: <Verbatim>{giftNote}</Verbatim> } : undefined,
        request,
        { name: messages.block, value: <Block index={entry.blockIndex} /> },
      ]}
    />
  );
}

/**
 * Returns the row for the request id in an entry's memo. The sender chooses that id, so a saved request is always shown
 * with the state that its payments justify.
 */
function useRequestFact({ kind, paymentRequestId }: HistoryEntry): Fact | undefined {
  const requests = useRequests();
  const { history, historyState } = useAccount().view.value;
  if (paymentRequestId === undefined) return undefined;
  const request =
    kind === "received" ? requests?.all.value.find(({ id }) => id === paymentRequestId) : undefined;
  if (request === undefined) return { name: messages.requestId, value: String(paymentRequestId) };
  return {
    name: messages.request,
    value: (
      <div class="entry-value">
        <Link to={`/receive/${request.id}`}>{request.note || receiveMessages.request}</Link>
        {historyState === "complete" && (
          <span class="quiet small">{receiveMessages.states[requestStateOf(request, history).state]}</span>
        )}
      </div>
    ),
  };
}

function Block({ index }: { readonly index: bigint }) {
  const { explorer } = useLocalServices();
  const text = number(index);
  if (explorer === undefined) return <>{text}</>;
  return (
    <Link to={`${explorer}#/blocks/${index}`} label={messages.viewBlock(text)}>
      {text}
    </Link>
  );
}

/** Shows the counterparty and whether their identity is verified. */
function Counterparty({ entry }: { readonly entry: HistoryEntry }) {
  const { person, name } = entry;
  const isIncoming = entry.kind === "received";
  const withOthers = (recipient: string) => addOtherRecipients(entry, recipient);
  if (entry.isTransfer) return <>{name}</>;
  if (person !== undefined) {
    return (
      <div class="entry-value">
        <Link to={`/people/${encodeURIComponent(person.id)}`}>{withOthers(person.name)}</Link>
        {isIncoming && (
          <Seal label={activityMessages.verifiedSender}>
            {messages.verifiedSenderExplanation(person.name)}
          </Seal>
        )}
      </div>
    );
  }
  if (addressHashOf(entry) === undefined) {
    return <>{isIncoming ? messages.unknownSender : withOthers(messages.unknownRecipient)}</>;
  }
  return (
    <div class="entry-value">
      <span>{withOthers(name ?? (isIncoming ? messages.unknownSender : messages.unsavedAddress))}</span>
      {isIncoming && <span class="quiet small">{messages.unverifiedSender}</span>}
      <Link to={`/people/add?entry=${encodeURIComponent(entry.id)}`}>
        {name === undefined ? messages.saveContact : messages.editName}
      </Link>
    </div>
  );
}
