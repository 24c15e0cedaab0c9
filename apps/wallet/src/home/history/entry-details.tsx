import { Empty, focusUnlessTyping, LinkButton, Waiting } from "@mobilecoin-ts/ui";
import { useEffect, useRef } from "preact/hooks";
import { OlderHistory } from "../../activity/older-history.tsx";
import { useAccount } from "../../session/index.ts";
import { EntryHead } from "./entry-head.tsx";
import { EntryNote } from "./entry-note.tsx";
import { EntrySummary } from "./entry-summary.tsx";
import { messages } from "./messages.ts";
import { PaymentReceipts } from "./payment-receipts.tsx";
import "./entry-details.css";

export interface EntryDetailsProps {
  readonly id: string;
  /** Whether the details appear next to the list. If so, they take focus when opened. */
  readonly isBeside?: boolean;
}

/** Shows the full details of one payment. */
export function EntryDetails({ id, isBeside = false }: EntryDetailsProps) {
  const view = useAccount().view.value;
  const entry = view.history.find((known) => known.id === id || known.positions.includes(id));
  const element = useRef<HTMLElement>(null);
  useEffect(() => {
    if (isBeside) focusUnlessTyping(element.current, { preventScroll: true });
  }, []);
  if (entry === undefined) {
    if (view.syncStatus.state === "loading") return <Waiting shape="text" />;
    if (view.historyState !== "complete") return <OlderHistory />;
    return (
      <Empty action={<LinkButton to="/history">{messages.viewActivity}</LinkButton>}>
        {messages.notFound}
      </Empty>
    );
  }
  return (
    <article ref={element} tabIndex={-1} class="entry" aria-label={messages.details}>
      <EntryHead entry={entry} />
      <EntrySummary entry={entry} />
      <EntryNote key={entry.id} entry={entry} />
      {entry.category === "sent" && !entry.isPending && (
        <PaymentReceipts key={`${entry.id} receipts`} entry={entry} />
      )}
    </article>
  );
}
