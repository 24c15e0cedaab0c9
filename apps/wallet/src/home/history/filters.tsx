import { Choice, Field, Select } from "@mobilecoin-ts/ui";
import { useMemo } from "preact/hooks";
import { tokenOf, useSession } from "../../session/index.ts";
import { totalsOf } from "../entry-totals.ts";
import { OwnMoney } from "../own-money.tsx";
import type { HistoryState } from "./history-state.ts";
import { words } from "./words.ts";
import "./filters.css";

/** Renders the history filters, and the count and totals of the matching entries. */
export function Filters({ state }: { readonly state: HistoryState }) {
  const { network } = useSession();
  const { filter, change, all, found } = state;
  const { text, direction, tokenId, person } = filter.value;
  const { tokens, people } = useMemo(
    () => ({
      tokens: [...new Set(all.value.map((entry) => entry.tokenId))].sort((a, b) => (a < b ? -1 : 1)),
      people: new Map(all.value.flatMap((entry) => (entry.person ? [[entry.person.id, entry.person]] : []))),
    }),
    [all.value],
  );
  const isNarrowed = found.value.length < all.value.length;
  return (
    <search class="filters">
      <Field
        type="search"
        label={words.search}
        hideLabel
        placeholder={words.searchHint}
        value={text}
        spellcheck={false}
        autocomplete="off"
        onInput={(value) => change({ text: value })}
      />
      <Choice
        hideLabel
        label={words.direction}
        value={direction}
        options={[
          { value: "all", label: words.all },
          { value: "received", label: words.received },
          { value: "sent", label: words.sent },
        ]}
        onChange={(value) => change({ direction: value })}
      />
      {(tokens.length > 1 || people.size > 0) && (
        <div class="filters-selects">
          {people.size > 0 && (
            <Select
              label={words.person}
              hideLabel
              value={person ?? ""}
              options={[
                { value: "", label: words.everybody },
                ...[...people.values()]
                  .toSorted((a, b) => a.name.localeCompare(b.name))
                  .map(({ id, name }) => ({ value: id, label: name })),
              ]}
              onChange={(value) => change({ person: value || undefined })}
            />
          )}
          {tokens.length > 1 && (
            <Select
              label={words.token}
              hideLabel
              value={tokenId === undefined ? "" : String(tokenId)}
              options={[
                { value: "", label: words.allTokens },
                ...tokens.map((id) => ({ value: String(id), label: tokenOf(network, id).symbol })),
              ]}
              onChange={(value) => change({ tokenId: value === "" ? undefined : BigInt(value) })}
            />
          )}
        </div>
      )}
      <div class="filters-found" role="status">
        {isNarrowed && (
          <>
            <span>{words.found(found.value.length)}</span>
            {totalsOf(found.value).map(({ tokenId: id, received, paid }) => (
              <span key={id}>
                {received > 0n && <OwnMoney value={received} token={tokenOf(network, id)} sign="always" />}{" "}
                {paid > 0n && <OwnMoney value={-paid} token={tokenOf(network, id)} sign="always" />}
              </span>
            ))}
          </>
        )}
      </div>
    </search>
  );
}
