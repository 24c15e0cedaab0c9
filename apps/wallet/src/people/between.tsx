import { Facts, Link, Section } from "@mobilecoin-ts/ui";
import { useMemo } from "preact/hooks";
import { EntryDays } from "../home/entry-days.tsx";
import { totalsOf } from "../home/entry-totals.ts";
import { entryPage } from "../home/history/entry-pages.ts";
import { OwnMoney } from "../home/own-money.tsx";
import { type Person, tokenOf, useAccount, useSession } from "../session/index.ts";
import { words } from "./words.ts";

/** The number of history entries shown. */
const LATEST = 5;

/** Shows the payments between the account and a contact. */
export function Between({ person: { id } }: { readonly person: Person }) {
  const { network } = useSession();
  const { history } = useAccount().view.value;
  const entries = useMemo(() => history.filter(({ person }) => person?.id === id), [history, id]);
  if (entries.length === 0) {
    return (
      <Section title={words.between}>
        <p class="quiet">{words.noneBetween}</p>
      </Section>
    );
  }
  return (
    <Section
      title={words.between}
      action={
        entries.length > LATEST && (
          <Link to={`/history?person=${encodeURIComponent(id)}`}>{words.allBetween}</Link>
        )
      }
    >
      {entries.length > 2 && (
        <Facts
          facts={totalsOf(entries).flatMap(({ tokenId, received, paid }) =>
            [
              { name: words.received, sum: received },
              { name: words.paid, sum: paid },
            ]
              .filter(({ sum }) => sum > 0n)
              .map(({ name, sum }) => ({
                name,
                value: <OwnMoney value={sum} token={tokenOf(network, tokenId)} />,
              })),
          )}
        />
      )}
      <div>
        <EntryDays hideWho days={entryPage(entries.slice(0, LATEST), 0)} />
      </div>
    </Section>
  );
}
