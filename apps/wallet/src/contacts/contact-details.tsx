import {
  Button,
  Code,
  Empty,
  Fold,
  focusUnlessTyping,
  Initial,
  LinkButton,
  Section,
} from "@mobilecoin-ts/ui";
import { useSignal } from "@preact/signals";
import { useEffect, useRef } from "preact/hooks";
import { type Contact, useSession } from "../session/index.ts";
import { AddressVerification } from "./address-verification.tsx";
import { ContactActivity } from "./contact-activity.tsx";
import { ContactForm } from "./contact-form.tsx";
import { messages } from "./messages.ts";
import { RemoveContact } from "./remove-contact.tsx";
import "./contact-details.css";

export interface ContactDetailsProps {
  readonly id: string;
  /** Whether the details appear next to the list. If so, they take focus when opened. */
  readonly isBeside?: boolean;
}

/** Shows a contact's details and actions. */
export function ContactDetails({ id, isBeside = false }: ContactDetailsProps) {
  const { people } = useSession();
  const element = useRef<HTMLElement>(null);
  useEffect(() => {
    if (isBeside) focusUnlessTyping(element.current, { preventScroll: true });
  }, []);
  const contact = people.all.value.find((known) => known.id === id);
  if (contact === undefined) {
    return (
      <Empty action={<LinkButton to="/people">{messages.viewContacts}</LinkButton>}>
        {messages.notFound}
      </Empty>
    );
  }
  return (
    <article ref={element} tabIndex={-1} class="contact" aria-label={contact.name}>
      <ContactHeader contact={contact} />
      <LinkButton kind="main" icon="pay" full to={`/pay?person=${encodeURIComponent(id)}`}>
        {messages.send}
      </LinkButton>
      <ContactActivity contact={contact} />
      <Section title={messages.address}>
        <Code value={contact.code} label={messages.address} folded />
        <AddressVerification contact={contact} />
      </Section>
      <Fold title={messages.senderVerification}>
        <p>{messages.senderVerificationExplanation(contact.name)}</p>
      </Fold>
      <RemoveContact contact={contact} />
    </article>
  );
}

function ContactHeader({ contact }: { readonly contact: Contact }) {
  const isEditing = useSignal(false);
  const { id, name, note } = contact;
  if (isEditing.value) {
    return (
      <ContactForm
        contact={contact}
        onClose={() => {
          isEditing.value = false;
        }}
      />
    );
  }
  return (
    <header class="contact-header" data-long={name.length > 24 || undefined}>
      <Initial name={name} id={id} size="large" />
      <div class="contact-names">
        <h2 translate={false}>{name}</h2>
        {note !== "" && <p class="quiet">{note}</p>}
      </div>
      <Button
        kind="quiet"
        icon="edit"
        label={messages.edit}
        onClick={() => {
          isEditing.value = true;
        }}
      />
    </header>
  );
}
