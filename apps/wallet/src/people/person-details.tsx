import { Button, Code, Empty, Fold, Initial, LinkButton, Section } from "@mobilecoin-ts/ui";
import { useSignal } from "@preact/signals";
import { useEffect, useRef } from "preact/hooks";
import { type Person, useSession } from "../session/index.ts";
import { AddressProof } from "./address-proof.tsx";
import { Between } from "./between.tsx";
import { PersonForm } from "./person-form.tsx";
import { RemovePerson } from "./remove-person.tsx";
import { words } from "./words.ts";
import "./person-details.css";

export interface PersonDetailsProps {
  readonly id: string;
  /** Whether the details appear next to the list. If so, they take focus when opened. */
  readonly isBeside?: boolean;
}

/** Shows a contact's details and actions. */
export function PersonDetails({ id, isBeside = false }: PersonDetailsProps) {
  const { people } = useSession();
  const place = useRef<HTMLElement>(null);
  useEffect(() => {
    if (isBeside) place.current?.focus({ preventScroll: true });
  }, []);
  const person = people.all.value.find((known) => known.id === id);
  if (person === undefined) {
    return <Empty action={<LinkButton to="/people">{words.toPeople}</LinkButton>}>{words.gone}</Empty>;
  }
  return (
    <article ref={place} tabIndex={-1} class="person" aria-label={person.name}>
      <PersonHead person={person} />
      <LinkButton kind="main" icon="pay" full to={`/pay?person=${encodeURIComponent(id)}`}>
        {words.pay}
      </LinkButton>
      <AddressProof person={person} />
      <Between person={person} />
      <Section title={words.address}>
        <Code value={person.code} label={words.address} folded />
      </Section>
      <Fold title={words.recognised}>
        <p>{words.recognisedHow(person.name)}</p>
      </Fold>
      <RemovePerson person={person} />
    </article>
  );
}

function PersonHead({ person }: { readonly person: Person }) {
  const isEdited = useSignal(false);
  const { id, name, note } = person;
  if (isEdited.value) {
    return (
      <PersonForm
        person={person}
        onEnd={() => {
          isEdited.value = false;
        }}
      />
    );
  }
  return (
    <header class="person-head" data-long={name.length > 24 || undefined}>
      <Initial name={name} id={id} size="large" />
      <div class="person-names">
        <h2 class="person-name">{name}</h2>
        {note !== "" && <p class="quiet">{note}</p>}
      </div>
      <Button
        kind="quiet"
        icon="edit"
        label={words.edit}
        onClick={() => {
          isEdited.value = true;
        }}
      />
    </header>
  );
}
