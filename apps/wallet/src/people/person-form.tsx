import { Button, Field } from "@mobilecoin-ts/ui";
import { useSignal } from "@preact/signals";
import { type Person, useSession } from "../session/index.ts";
import { words } from "./words.ts";

export interface PersonFormProps {
  readonly person: Person;
  readonly onEnd: () => void;
}

/** Renders the form for editing a contact's name and note. */
export function PersonForm({ person, onEnd }: PersonFormProps) {
  const { people } = useSession();
  const name = useSignal(person.name);
  const note = useSignal(person.note);
  const error = useSignal<"noName" | "notSaved" | undefined>(undefined);
  const save = async (event: Event) => {
    event.preventDefault();
    const change = { name: name.value.trim(), note: note.value.trim() };
    if (change.name === "") {
      error.value = "noName";
      return;
    }
    try {
      await people.change(person.id, change);
      onEnd();
    } catch {
      error.value = "notSaved";
    }
  };
  return (
    <form class="stack" onSubmit={save}>
      <Field
        label={words.name}
        value={name.value}
        autoFocus
        autocomplete="off"
        maxLength={100}
        error={error.value && words.errors[error.value]}
        onInput={(value) => {
          name.value = value;
        }}
      />
      <Field
        label={words.note}
        value={note.value}
        autocomplete="off"
        maxLength={500}
        hint={words.noteHint}
        onInput={(value) => {
          note.value = value;
        }}
      />
      <div class="button-row">
        <Button onClick={onEnd}>{words.cancel}</Button>
        <Button type="submit" kind="main">
          {words.save}
        </Button>
      </div>
    </form>
  );
}
