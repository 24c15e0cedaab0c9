import { Button, Field, go } from "@mobilecoin-ts/ui";
import { useSignal } from "@preact/signals";
import { useExplorer } from "../source/explorer.ts";
import { messages } from "./messages.ts";
import { toSearchPath, toSearchQuery } from "./search-query.ts";
import "./search-box.css";

export interface SearchBoxProps {
  readonly text?: string;
  /** Whether to show the label and the hint, for pages whose main task is searching. */
  readonly isProminent?: boolean;
}

/** Renders a search box that accepts a block number, key or hash. Other text never leaves the field. */
export function SearchBox({ text = "", isProminent = false }: SearchBoxProps) {
  const { answers } = useExplorer();
  const input = useSignal(text);
  const isRejected = useSignal(false);
  return (
    <search>
      <form
        class="search-box"
        onSubmit={(event) => {
          event.preventDefault();
          const query = toSearchQuery(input.value);
          isRejected.value = query === undefined && input.value.trim() !== "";
          if (query === undefined) return;
          // If this query's results are already shown, the navigation alone would request nothing.
          answers.renew(toSearchPath(query));
          go(toSearchPath(query));
        }}
      >
        <Field
          label={messages.search}
          type="search"
          value={input.value}
          onInput={(value) => {
            input.value = value;
            isRejected.value = false;
          }}
          hideLabel={!isProminent}
          placeholder={isProminent ? undefined : messages.search}
          hint={isProminent ? messages.searchHint : undefined}
          error={isRejected.value ? messages.invalidQuery : undefined}
          spellcheck={false}
          autocomplete="off"
          suffix={<Button type="submit" kind="quiet" icon="search" label={messages.find} />}
        />
      </form>
    </search>
  );
}
