import { Button, Field, go } from "@mobilecoin-ts/ui";
import { useSignal } from "@preact/signals";
import { words } from "./words.ts";
import "./search-box.css";

/** Renders a search box that accepts a block number, key or hash. */
export function SearchBox({ text = "" }: { readonly text?: string }) {
  const query = useSignal(text);
  return (
    <search>
      <form
        class="search-box"
        onSubmit={(event) => {
          event.preventDefault();
          const wanted = query.value.trim();
          if (wanted !== "") go(`/search?q=${encodeURIComponent(wanted)}`);
        }}
      >
        <Field
          label={words.search}
          type="search"
          value={query.value}
          onInput={(value) => {
            query.value = value;
          }}
          hint={words.searchHint}
          spellcheck={false}
          autocomplete="off"
          suffix={<Button type="submit" kind="quiet" icon="search" label={words.find} />}
        />
      </form>
    </search>
  );
}
