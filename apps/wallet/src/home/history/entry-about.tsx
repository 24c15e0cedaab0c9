import { amount, exactTime, Facts, Link, number, Seal } from "@mobilecoin-ts/ui";
import { type HistoryEntry, tokenOf, useSession } from "../../session/index.ts";
import { addressHashOf, momentOf } from "../entry-facts.ts";
import { useLocalServices } from "../local-services.ts";
import { words as home } from "../words.ts";
import { words } from "./words.ts";

export function EntryAbout({ entry }: { readonly entry: HistoryEntry }) {
  const { network } = useSession();
  const services = useLocalServices();
  const moment = momentOf(entry);
  const block = number(entry.blockIndex);
  const { purpose, paymentRequestId } = entry;
  const isPayment = entry.kind === "received" || entry.recipients > 0;
  return (
    <Facts
      isText
      facts={[
        isPayment
          ? { name: entry.kind === "received" ? words.from : words.to, value: <Who entry={entry} /> }
          : undefined,
        moment === undefined ? undefined : { name: words.date, value: exactTime(moment) },
        {
          name: words.block,
          value:
            services === undefined ? (
              block
            ) : (
              <Link
                to={`${services.explorer}#/blocks/${entry.blockIndex}`}
                label={`${words.inExplorer}: ${block}`}
              >
                {block}
              </Link>
            ),
        },
        entry.kind === "sent" && entry.fee > 0n
          ? { name: words.fee, value: amount(entry.fee, tokenOf(network, entry.tokenId)) }
          : undefined,
        purpose === undefined || purpose === "pay"
          ? undefined
          : { name: words.whatFor, value: home.purposes[purpose] },
        paymentRequestId === undefined
          ? undefined
          : { name: words.request, value: words.requestWhat(String(paymentRequestId)) },
      ]}
    />
  );
}

/** Shows the counterparty and whether their identity is verified. */
function Who({ entry }: { readonly entry: HistoryEntry }) {
  const { person, name, kind } = entry;
  const others = entry.kind === "sent" && entry.recipients > 1 ? words.more(entry.recipients - 1) : "";
  if (person !== undefined) {
    return (
      <div class="entry-who">
        <span>
          <Link to={`/people/${encodeURIComponent(person.id)}`}>{person.name}</Link> {others}
        </span>
        {kind === "received" ? (
          <Seal label={words.recognised}>{words.recognisedHow(person.name)}</Seal>
        ) : (
          <span class="quiet small">{words.paidAddress}</span>
        )}
      </div>
    );
  }
  if (addressHashOf(entry) === undefined) {
    return <>{kind === "received" ? words.unknownSender : words.unknownRecipient}</>;
  }
  return (
    <div class="entry-who">
      <span>
        {name ?? words.unnamed} {others}
      </span>
      {kind === "received" && <span class="quiet small">{words.claims}</span>}
      <Link to={`/people/add?entry=${encodeURIComponent(entry.id)}`}>
        {name === undefined ? words.giveName : words.changeName}
      </Link>
    </div>
  );
}
