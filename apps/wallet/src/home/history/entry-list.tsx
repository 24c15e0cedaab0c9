import { Waiting } from "@mobilecoin-ts/ui";
import type { Signal } from "@preact/signals";
import type { ComponentChildren } from "preact";
import { useEffect, useMemo, useRef } from "preact/hooks";
import { EntryDays } from "../../activity/entry-days.tsx";
import { entryPage, PAGE_LENGTH } from "../../activity/entry-pages.ts";
import type { HistoryEntry } from "../../session/index.ts";
import "./entry-list.css";

export interface EntryListProps {
  readonly entries: readonly HistoryEntry[];
  readonly current: string | undefined;
  /** The number of rendered pages, which grows as the user scrolls. */
  readonly pageCount: Signal<number>;
  /** The content that follows the last row. */
  readonly children: ComponentChildren;
}

/** Renders a list of any length lazily, so that the cost depends only on how much is viewed. */
export function EntryList({ entries, current, pageCount, children }: EntryListProps) {
  const pages = Math.ceil(entries.length / PAGE_LENGTH);
  const count = Math.min(pageCount.value, pages);
  return (
    <div class="entry-list">
      {Array.from({ length: count }, (_, page) => (
        <ListPage key={page} all={entries} page={page} current={current} />
      ))}
      {count < pages ? <LoadMore key={count} onVisible={() => pageCount.value++} /> : children}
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
  const currentOnPage = days.some(({ entries }) => entries.some(({ id }) => id === current))
    ? current
    : undefined;
  // Reusing the same virtual node lets Preact skip diffing it.
  const content = useMemo(() => <EntryDays days={days} current={currentOnPage} />, [days, currentOnPage]);
  return <div class="entry-list-page">{content}</div>;
}

function LoadMore({ onVisible }: { readonly onVisible: () => void }) {
  const element = useRef<HTMLDivElement>(null);
  useEffect(() => {
    const observer = new IntersectionObserver(
      (changes) => {
        if (changes.some(({ isIntersecting }) => isIntersecting)) onVisible();
      },
      // Load one screen ahead so that scrolling does not stall.
      { rootMargin: "0px 0px 800px" },
    );
    if (element.current !== null) observer.observe(element.current);
    return () => observer.disconnect();
  }, []);
  return (
    <div ref={element}>
      <Waiting />
    </div>
  );
}
