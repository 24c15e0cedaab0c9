import { announce, Button, TextArea } from "@mobilecoin-ts/ui";
import { useSignal } from "@preact/signals";
import { type HistoryEntry, useSession } from "../../session/index.ts";
import { words } from "./words.ts";
import "./entry-note.css";

/** Renders the editor for the user's private note on a payment. */
export function EntryNote({ entry: { id, note = "" } }: { readonly entry: HistoryEntry }) {
  const { notes } = useSession();
  const text = useSignal(note);
  const failed = useSignal(false);
  const save = async (event: Event) => {
    event.preventDefault();
    failed.value = false;
    try {
      await notes.set(id, text.value);
      announce(words.saved);
    } catch {
      failed.value = true;
    }
  };
  return (
    <form class="entry-note" onSubmit={save}>
      <TextArea
        rows={1}
        label={words.note}
        value={text.value}
        maxLength={500}
        hint={words.noteHint}
        error={failed.value ? words.notSaved : undefined}
        onInput={(value) => {
          text.value = value;
        }}
      />
      {text.value.trim() !== note && <Button type="submit">{words.save}</Button>}
    </form>
  );
}
