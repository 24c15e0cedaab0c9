import { amount, Initial, List, Row, relativeTime, Seal } from "@mobilecoin-ts/ui";
import { useMemo } from "preact/hooks";
import { momentOf } from "../home/entry-facts.ts";
import { useHiddenAmounts } from "../home/hidden-amounts.ts";
import { type HistoryEntry, type Person, tokenOf, useAccount, useSession } from "../session/index.ts";
import { lastEntries } from "./last-entries.ts";
import { words } from "./words.ts";

export interface PeopleListProps {
  readonly people: readonly Person[];
  /** The id of the contact whose details are open. */
  readonly current: string | undefined;
}

export function PeopleList({ people, current }: PeopleListProps) {
  const { history } = useAccount().view.value;
  const last = useMemo(() => lastEntries(history), [history]);
  return (
    <List label={words.title}>
      {people.map(({ id, name, isVerified }) => (
        <Row
          key={id}
          to={`/people/${encodeURIComponent(id)}`}
          current={id === current}
          leading={<Initial name={name} id={id} />}
          title={name}
          detail={<LastPayment entry={last.get(id)} />}
          trailing={isVerified ? <Seal small label={words.verified} /> : undefined}
        />
      ))}
    </List>
  );
}

function LastPayment({ entry }: { readonly entry: HistoryEntry | undefined }) {
  const { network } = useSession();
  const { areHidden } = useHiddenAmounts();
  if (entry === undefined) return <>{words.nothingYet}</>;
  const { kind, tokenId } = entry;
  const token = tokenOf(network, tokenId);
  const sum = areHidden ? token.symbol : amount(entry.amount, token);
  const moment = momentOf(entry);
  const when = moment === undefined ? "" : relativeTime(moment);
  return <>{kind === "received" ? words.paidYou(sum, when) : words.youPaid(sum, when)}</>;
}
