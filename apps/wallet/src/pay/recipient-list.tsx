import {
  announce,
  Empty,
  Initial,
  List,
  Notice,
  Row,
  Seal,
  Section,
  ShortCode,
  Verbatim,
} from "@mobilecoin-ts/ui";
import { useEffect } from "preact/hooks";
import type { Contact } from "../vault/records/contact-records.ts";
import { messages } from "./messages.ts";
import type { OwnAccount } from "./own-accounts.ts";

const MAX_MATCHES = 30;
/** The number of contacts listed before the user searches, which keeps the sections below within reach. */
const MAX_RECENT = 8;

export interface RecipientListProps {
  readonly contacts: readonly Contact[];
  readonly accounts: readonly OwnAccount[];
  readonly testRecipients: readonly OwnAccount[];
  /** Whether the lists are filtered by a name. */
  readonly isSearch: boolean;
  /** Whether the text is known to be a name. Until then, it may be an address, which has no matches to announce. */
  readonly isName: boolean;
  readonly onSelect: (code: string) => void;
}

/** Lists contacts, the user's other accounts and test recipients, each with its address because names can repeat. */
export function RecipientList(props: RecipientListProps) {
  const { contacts, accounts, testRecipients, isSearch, isName, onSelect } = props;
  const count = contacts.length + accounts.length + testRecipients.length;
  useEffect(() => {
    if (isName) announce(messages.matches(count));
  }, [isName, count]);
  if (count === 0) {
    if (!isSearch) return <Empty>{messages.noContacts}</Empty>;
    return <Notice title={messages.noMatches}>{messages.noMatchesAdvice}</Notice>;
  }
  const section = (title: string, recipients: readonly (OwnAccount & Partial<Contact>)[]) =>
    recipients.length > 0 && (
      <Section title={title}>
        <List>
          {recipients.map(({ id, name, code, isVerified }) => (
            <Row
              key={id}
              leading={<Initial name={name} id={id} />}
              title={
                <>
                  <Verbatim>{name}</Verbatim> {isVerified && <Seal small label={messages.verified} />}
                </>
              }
              detail={<ShortCode value={code} />}
              onClick={() => onSelect(code)}
            />
          ))}
        </List>
      </Section>
    );
  return (
    <>
      {section(messages.contacts, contacts.slice(0, isSearch ? MAX_MATCHES : MAX_RECENT))}
      {section(messages.ownAccounts, accounts)}
      {section(messages.testRecipient, testRecipients)}
    </>
  );
}
