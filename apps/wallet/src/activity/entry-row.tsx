import { INTERRUPTED_MS } from "@mobilecoin-ts/sdk/internal/values";
import { type IconName, Initial, Row, RowIcon, Seal, time, Verbatim } from "@mobilecoin-ts/ui";
import { MaskableMoney } from "../masking/maskable-money.tsx";
import { BURN } from "../recipients/payee.ts";
import { type HistoryEntry, tokenOf, useSession } from "../session/index.ts";
import { useAcknowledgement } from "../session/payments/use-acknowledgement.ts";
import { timeOf } from "./entry-facts.ts";
import { addOtherRecipients, describeEntry, type EntryText, labelEntry } from "./entry-title.ts";
import { listedAmount } from "./listed-amount.ts";
import { messages } from "./messages.ts";

const ICONS: Readonly<Record<HistoryEntry["category"], IconName>> = {
  received: "receive",
  sent: "pay",
  selfTransfer: "token",
  incomplete: "info",
  merged: "token",
  giftCreated: "gift",
  giftClaimed: "gift",
  giftCanceled: "gift",
  giftReceived: "gift",
  swapped: "swap",
  offerCanceled: "swap",
  paymentCanceled: "close",
  fee: "token",
};

export interface EntryRowProps {
  readonly entry: HistoryEntry;
  /** Whether this entry's details are open. */
  readonly current?: boolean | undefined;
  /** Whether to omit the counterparty because the list covers a single contact. */
  readonly hideCounterparty?: boolean | undefined;
}

/** Renders one history row with counterparty or label, note and amount, linked to the entry's page. */
export function EntryRow({ entry, current, hideCounterparty = false }: EntryRowProps) {
  const { network } = useSession();
  const { person, category, proceeds } = entry;
  const isPayment = category === "received" || category === "sent";
  const showsCounterparty = isPayment && !hideCounterparty && !entry.isTransfer;
  const name = showsCounterparty ? entry.name : undefined;
  const text = describeEntry(entry, network);
  const timestamp = timeOf(entry);
  const mayBeInterrupted = timestamp === undefined || Date.now() - timestamp < INTERRUPTED_MS;
  useAcknowledgement(mayBeInterrupted && !entry.isPending ? entry.paymentId : undefined);
  const isClaim = category === "giftClaimed";
  const remark = isClaim ? messages.alreadyDeducted : undefined;
  return (
    <Row
      to={`/history/${encodeURIComponent(entry.id)}`}
      current={current}
      leading={
        name === undefined ? <RowIcon name={ICONS[category]} /> : <Initial name={name} id={person?.id} />
      }
      title={
        name === undefined ? (
          showsCounterparty && category === "sent" ? (
            <UnnamedRecipient entry={entry} text={text} />
          ) : (
            labelEntry(entry)
          )
        ) : (
          <>
            <Verbatim within={(value) => addOtherRecipients(entry, value)}>{name}</Verbatim>{" "}
            {person !== undefined && category === "received" && (
              <Seal small label={messages.verifiedSender} />
            )}
          </>
        )
      }
      detail={text.note ?? (timestamp === undefined ? undefined : time(timestamp))}
      trailing={
        <span class={isClaim ? "quiet" : "entry-amounts"}>
          {proceeds && (
            <MaskableMoney value={proceeds.value} sign="always" token={tokenOf(network, proceeds.tokenId)} />
          )}
          <MaskableMoney {...listedAmount(entry)} token={tokenOf(network, entry.tokenId)} />
        </span>
      }
      trailingDetail={entry.isPending ? messages.pending : remark}
    />
  );
}

/** Shows the address that a payment went to. Only the device that sent the payment knows it. */
function UnnamedRecipient({ entry, text }: { readonly entry: HistoryEntry; readonly text: EntryText }) {
  if (text.name === undefined || entry.address === BURN.address) return <>{text.title}</>;
  return (
    <Verbatim within={(value) => messages.sentTo(addOtherRecipients(entry, value))}>
      <span class="short-code">{text.name}</span>
    </Verbatim>
  );
}
