import { Waiting } from "@mobilecoin-ts/ui";
import type { Signal } from "@preact/signals";
import { useEffect, useMemo, useRef } from "preact/hooks";
import type { HistoryEntry } from "../../session/index.ts";
import { EntryDays } from "../entry-days.tsx";
import { entryPage, PAGE_LENGTH } from "./entry-pages.ts";
import "./entry-list.css";

export interface EntryListProps {
  readonly entries: readonly HistoryEntry[];
  readonly current: string | undefined;
  /** The number of rendered pages, which grows as the user scrolls. */
  readonly drawn: Signal<number>;
}

/** Renders a list of any length lazily, so that the cost depends only on how much is viewed. */
export function EntryList({ entries, current, drawn }: EntryListProps) {
  const pages = Math.ceil(entries.length / PAGE_LENGTH);
  const count = Math.min(drawn.value, pages);
  return (
    <div class="entry-list">
      {Array.from({ length: count }, (_, page) => (
        <ListPage key={page} all={entries} page={page} current={current} />
      ))}
      {count < pages && <MoreWhenSeen key={count} onSeen={() => drawn.value++} />}
    </div>
  );
}

interface ListPageProps {
  readonly all: readonly HistoryEntry[];
  readonly page: number;
  readonly current: string | undefined;
}

function ListPage({ all, page, current }: ListPageProps) {
  const days = useMemo(() => entryPage(all, page), [all, page]);
  const here = days.some(({ entries }) => entries.some(({ id }) => id === current)) ? current : undefined;
  // Reusing the same virtual node lets Preact skip diffing it.
  const drawn = useMemo(() => <EntryDays days={days} current={here} />, [days, here]);
  return <div class="entry-list-page">{drawn}</div>;
}

function MoreWhenSeen({ onSeen }: { readonly onSeen: () => void }) {
  const place = useRef<HTMLDivElement>(null);
  useEffect(() => {
    const observer = new IntersectionObserver(
      (seen) => {
        if (seen.some(({ isIntersecting }) => isIntersecting)) onSeen();
      },
      // Load one screen ahead so that scrolling does not stall.
      { rootMargin: "0px 0px 800px" },
    );
    if (place.current !== null) observer.observe(place.current);
    return () => observer.disconnect();
  }, []);
  return (
    <div ref={place}>
      <Waiting />
    </div>
  );
}
