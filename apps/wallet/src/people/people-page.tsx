import { Empty, Field, LinkButton, Page, route } from "@mobilecoin-ts/ui";
import { useSignal } from "@preact/signals";
import { Beside } from "../home/beside.tsx";
import { useListPlace } from "../home/list-place.ts";
import { isWideScreen } from "../home/wide-screen.ts";
import { peopleNamed } from "../pay/payee.ts";
import { useSession } from "../session/index.ts";
import { AddPerson } from "./add-person.tsx";
import { PeopleList } from "./people-list.tsx";
import { PersonDetails } from "./person-details.tsx";
import { words } from "./words.ts";

/** The number of contacts at which the search field appears. */
const SEARCH_FROM = 8;

export function PeoplePage() {
  const { parts, query } = route.value;
  const [, id] = parts;
  if (id !== "add") return <People id={id} />;
  return <AddPerson code={query.get("code")} entry={query.get("entry")} />;
}

/** Lists all contacts. On wide screens, a contact's details appear next to the list. */
export function People({ id }: { readonly id?: string | undefined }) {
  const { people } = useSession();
  const text = useSignal("");
  const notePlace = useListPlace(id);
  const all = people.all.value;
  if (id !== undefined && !isWideScreen.value) {
    return (
      <Page title={all.find((person) => person.id === id)?.name ?? words.person} hideTitle back="/people">
        <PersonDetails key={id} id={id} />
      </Page>
    );
  }
  const found = peopleNamed(text.value, all);
  return (
    <Page
      title={words.title}
      actions={
        all.length > 0 && (
          <LinkButton kind="quiet" icon="add" label={words.add} to="/people/add">
            {words.addShort}
          </LinkButton>
        )
      }
      aside={
        id === undefined ? undefined : (
          <Beside>
            <PersonDetails key={id} id={id} isBeside />
          </Beside>
        )
      }
    >
      {all.length >= SEARCH_FROM && (
        <search>
          <Field
            type="search"
            label={words.search}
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
              {words.add}
            </LinkButton>
          }
        >
          {words.nobody}
        </Empty>
      ) : found.length === 0 ? (
        <Empty>{words.noneFound}</Empty>
      ) : (
        <div onClickCapture={notePlace}>
          <PeopleList people={found} current={id} />
        </div>
      )}
    </Page>
  );
}
