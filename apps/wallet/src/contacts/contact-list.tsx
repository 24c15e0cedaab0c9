import { Initial, List, Row, Seal, ShortCode, Verbatim, When } from "@mobilecoin-ts/ui";
import { useMemo } from "preact/hooks";
import { timeOf } from "../activity/entry-facts.ts";
import { useMaskableAmount } from "../masking/hidden-amounts.ts";
import { wordsOf } from "../recipients/payee.ts";
import { type Contact, type HistoryEntry, tokenOf, useSession, useWholeHistory } from "../session/index.ts";
import { lastEntries, summarizeEntry } from "./last-entries.ts";
import { messages } from "./messages.ts";

export interface ContactListProps {
  readonly contacts: readonly Contact[];
  /** The id of the contact whose details are open. */
  readonly current: string | undefined;
}

/** Lists contacts with their last payments. Contacts that share a name also show their addresses. */
export function ContactList({ contacts, current }: ContactListProps) {
  const { history, historyState } = useWholeHistory();
  const last = useMemo(() => lastEntries(history), [history]);
  const names = contacts.map(({ name }) => wordsOf(name).join(" "));
  const isShared = names.map((name) => names.indexOf(name) !== names.lastIndexOf(name));
  return (
    <List label={messages.title}>
      {contacts.map(({ id, name, code, isVerified }, index) => (
        <Row
          key={id}
          to={`/people/${encodeURIComponent(id)}`}
          current={id === current}
          leading={<Initial name={name} id={id} />}
          title={
            <>
              <Verbatim>{name}</Verbatim> {isVerified && <Seal small label={messages.verified} />}
            </>
          }
          detail={
            <>
              {isShared[index] && (
                <>
                  <ShortCode value={code} />
                  <br />
                </>
              )}
              {(last.has(id) || historyState === "complete") && <LastPayment entry={last.get(id)} />}
            </>
          }
        />
      ))}
    </List>
  );
}

function LastPayment({ entry }: { readonly entry: HistoryEntry | undefined }) {
  const { network } = useSession();
  const amount = useMaskableAmount();
  if (entry === undefined) return <>{messages.noPayments}</>;
  const token = tokenOf(network, entry.tokenId);
  const time = timeOf(entry);
  return (
    <>
      {summarizeEntry(entry, (value, sign) => amount(value, token, sign))}
      {time !== undefined && (
        <>
          {" · "}
          <When time={time} />
        </>
      )}
    </>
  );
}
