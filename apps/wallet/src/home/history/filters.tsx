import { Choice, Field, Select } from "@mobilecoin-ts/ui";
import { useMemo } from "preact/hooks";
import { splitByToken } from "../../activity/entry-facts.ts";
import { TotalsTable } from "../../activity/totals-table.tsx";
import { tokenOf, useSession } from "../../session/index.ts";
import type { HistoryState } from "./history-state.ts";
import { messages } from "./messages.ts";
import "./filters.css";

/** Renders the history filters, and the count and totals of the matching entries. */
export function Filters({
  state,
  showsTotals,
}: {
  readonly state: HistoryState;
  readonly showsTotals: boolean;
}) {
  const { network } = useSession();
  const { filter, change, all, results } = state;
  const { text, direction, tokenId, person } = filter.value;
  const { tokens, contacts } = useMemo(
    () => ({
      tokens: [...new Set(all.value.flatMap(splitByToken).map((entry) => entry.tokenId))].sort((a, b) =>
        a < b ? -1 : 1,
      ),
      contacts: new Map(
        all.value.flatMap((entry) => (entry.person ? [[entry.person.id, entry.person]] : [])),
      ),
    }),
    [all.value],
  );
  const isFiltered = results.value.length < all.value.length;
  return (
    <search class="filters">
      <Field
        type="search"
        label={messages.search}
        hideLabel
        placeholder={messages.searchPlaceholder}
        value={text}
        spellcheck={false}
        autocomplete="off"
        onInput={(value) => change({ text: value })}
      />
      <Choice
        hideLabel
        label={messages.direction}
        value={direction}
        options={[
          { value: "all", label: messages.all },
          { value: "received", label: messages.received },
          { value: "sent", label: messages.sent },
        ]}
        onChange={(value) => change({ direction: value })}
      />
      {(tokens.length > 1 || contacts.size > 0) && (
        <div class="filters-selects">
          {contacts.size > 0 && (
            <Select
              label={messages.contact}
              hideLabel
              value={person ?? ""}
              options={[
                { value: "", label: messages.allContacts },
                ...[...contacts.values()]
                  .toSorted((a, b) => a.name.localeCompare(b.name))
                  .map(({ id, name }) => ({ value: id, label: name })),
              ]}
              onChange={(value) => change({ person: value || undefined })}
            />
          )}
          {tokens.length > 1 && (
            <Select
              label={messages.token}
              hideLabel
              value={tokenId === undefined ? "" : String(tokenId)}
              options={[
                { value: "", label: messages.allTokens },
                ...tokens.map((id) => ({ value: String(id), label: tokenOf(network, id).symbol })),
              ]}
              onChange={(value) => change({ tokenId: value === "" ? undefined : BigInt(value) })}
            />
          )}
        </div>
      )}
      <div class="filters-totals" role="status">
        {showsTotals && isFiltered && results.value.length > 0 && (
          <>
            <p class="quiet small">{messages.resultCount(results.value.length)}</p>
            <TotalsTable entries={results.value} />
          </>
        )}
      </div>
    </search>
  );
}
