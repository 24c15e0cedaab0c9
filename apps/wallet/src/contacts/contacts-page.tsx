import { Empty, Field, LinkButton, Page, route } from "@mobilecoin-ts/ui";
import { useSignal } from "@preact/signals";
import { useListPosition } from "../navigation/list-position.ts";
import { SidePanel } from "../navigation/side-panel.tsx";
import { isWideScreen } from "../navigation/wide-screen.ts";
import { contactsNamed } from "../recipients/payee.ts";
import { useSession } from "../session/index.ts";
import { AddContact } from "./add-contact.tsx";
import { ContactDetails } from "./contact-details.tsx";
import { ContactList } from "./contact-list.tsx";
import { messages } from "./messages.ts";

/** The number of contacts at which the search field appears. */
const SEARCH_THRESHOLD = 8;

export function ContactsPage() {
  const { parts, query } = route.value;
  const [, id] = parts;
  if (id !== "add") return <Contacts id={id} />;
  return <AddContact code={query.get("code")} entry={query.get("entry")} />;
}

/** Lists all contacts. On wide screens, a contact's details appear next to the list. */
export function Contacts({ id }: { readonly id?: string | undefined }) {
  const { people } = useSession();
  const text = useSignal("");
  const savePosition = useListPosition(id);
  const all = people.all.value;
  if (id !== undefined && !isWideScreen.value) {
    return (
      <Page
        title={all.find((contact) => contact.id === id)?.name ?? messages.contact}
        hideTitle
        back="/people"
      >
        <ContactDetails key={id} id={id} />
      </Page>
    );
  }
  const found = contactsNamed(text.value, all);
  return (
    <Page
      title={messages.title}
      actions={
        all.length > 0 && (
          <LinkButton kind="quiet" icon="add" label={messages.add} to="/people/add">
            {messages.addShort}
          </LinkButton>
        )
      }
      aside={
        id === undefined ? undefined : (
          <SidePanel>
            <ContactDetails key={id} id={id} isBeside />
          </SidePanel>
        )
      }
    >
      {all.length >= SEARCH_THRESHOLD && (
        <search>
          <Field
            type="search"
            label={messages.search}
            hideLabel
            placeholder={messages.search}
            value={text.value}
            spellcheck={false}
            autocomplete="off"
            onInput={(value) => {
              text.value = value;
            }}
          />
        </search>
      )}
      {all.length === 0 ? (
        <Empty
          action={
            <LinkButton kind="main" icon="add" to="/people/add">
              {messages.add}
            </LinkButton>
          }
        >
          {messages.empty}
        </Empty>
      ) : found.length === 0 ? (
        <Empty>{messages.noResults}</Empty>
      ) : (
        <div onClickCapture={savePosition}>
          <ContactList contacts={found} current={id} />
        </div>
      )}
    </Page>
  );
}
