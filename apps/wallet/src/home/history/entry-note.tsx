import { announce, Button, TextArea } from "@mobilecoin-ts/ui";
import { useSignal } from "@preact/signals";
import { type HistoryEntry, useSession } from "../../session/index.ts";
import { messages } from "./messages.ts";
import "./entry-note.css";

/** Renders the editor for the user's private note on a payment. */
export function EntryNote({
  entry: { noteKey, otherNoteKeys, note = "" },
}: {
  readonly entry: HistoryEntry;
}) {
  const { notes } = useSession();
  const text = useSignal(note);
  const failed = useSignal(false);
  const save = async (event: Event) => {
    event.preventDefault();
    failed.value = false;
    try {
      await notes.set(noteKey, text.value);
      for (const key of otherNoteKeys) await notes.set(key, "");
      announce(messages.saved);
    } catch {
      failed.value = true;
    }
  };
  return (
    <form class="entry-note" onSubmit={save}>
      <TextArea
        rows={1}
        label={messages.note}
        value={text.value}
        maxLength={500}
        hint={messages.noteHint}
        error={failed.value ? messages.saveFailed : undefined}
        onInput={(value) => {
          text.value = value;
          failed.value = false;
        }}
      />
      {text.value.trim() !== note && <Button type="submit">{messages.save}</Button>}
    </form>
  );
}
