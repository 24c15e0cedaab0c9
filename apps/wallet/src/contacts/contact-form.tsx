import { Button, Field, Form, Notice } from "@mobilecoin-ts/ui";
import { useSignal } from "@preact/signals";
import { type Contact, useSession } from "../session/index.ts";
import { messages } from "./messages.ts";

export interface ContactFormProps {
  readonly contact: Contact;
  readonly onClose: () => void;
}

/** Renders the form for editing a contact's name and note. */
export function ContactForm({ contact, onClose }: ContactFormProps) {
  const { people } = useSession();
  const name = useSignal(contact.name);
  const note = useSignal(contact.note);
  const hasFailed = useSignal(false);
  const save = async () => {
    const change = { name: name.value.trim(), note: note.value.trim() };
    hasFailed.value = false;
    try {
      await people.change(contact.id, change);
      onClose();
    } catch {
      hasFailed.value = true;
    }
  };
  return (
    <Form class="stack" onSubmit={save}>
      <Field
        label={messages.name}
        value={name.value}
        autoFocus
        autocomplete="off"
        maxLength={100}
        ifEmpty={messages.errors.noName}
        onInput={(value) => {
          name.value = value;
        }}
      />
      <Field
        label={messages.note}
        value={note.value}
        autocomplete="off"
        maxLength={500}
        hint={messages.noteHint}
        onInput={(value) => {
          note.value = value;
        }}
      />
      {hasFailed.value && <Notice tone="failed" title={messages.errors.notSaved} />}
      <div class="button-row">
        <Button onClick={onClose}>{messages.cancel}</Button>
        <Button type="submit" kind="main">
          {messages.save}
        </Button>
      </div>
    </Form>
  );
}
