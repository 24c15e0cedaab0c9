import {
  Button,
  day,
  Empty,
  Fold,
  list,
  Notice,
  number,
  Page,
  Section,
  Sheet,
  time,
} from "@mobilecoin-ts/ui";
import { useState } from "preact/hooks";
import { type Disclosure, useSession } from "../../session/index.ts";
import { daysOf, type Event, type Fact, knowledgeOf, type Role, roleOf } from "./learned.ts";
import { words } from "./words.ts";
import "./learned.css";

/** Shows the disclosure log, grouped by day. */
export function LearnedPage() {
  const { disclosures, network } = useSession();
  const [isAsking, setAsking] = useState(false);
  const days = daysOf(disclosures.all.value);
  const isSimulated = network.developmentRoot !== undefined;
  const clear = async () => {
    await disclosures.clear();
    setAsking(false);
  };
  return (
    <Page title={words.title} back="/settings">
      <p>{words.lead}</p>
      {isSimulated && (
        <Notice tone="lagging" title={words.simulated}>
          {words.simulatedMore}
        </Notice>
      )}
      {days.length === 0 && <Empty>{words.empty}</Empty>}
      {days.map(({ at, events }) => (
        <Section key={at.toDateString()} title={day(at)}>
          <div>
            {events.map((event) => (
              <EventFold key={`${event.action} ${event.at.getTime()}`} event={event} />
            ))}
          </div>
        </Section>
      ))}
      {days.length > 0 && (
        <div>
          <Button onClick={() => setAsking(true)}>{words.clear}</Button>
        </div>
      )}
      <Sheet
        open={isAsking}
        onClose={() => setAsking(false)}
        title={words.clearTitle}
        actions={
          <>
            <Button onClick={() => setAsking(false)}>{words.keep}</Button>
            <Button kind="danger" onClick={() => void clear()}>
              {words.clear}
            </Button>
          </>
        }
      >
        <p>{words.clearMore}</p>
      </Sheet>
    </Page>
  );
}

function EventFold({ event }: { readonly event: Event }) {
  const { network } = useSession();
  const { action, noticed, times, at } = event;
  const names = noticed.map((disclosure) => nameOf(disclosure, roleOf(disclosure, network)));
  return (
    <Fold
      title={
        <>
          {words.actions[action]}
          <span class="learned-names">{words.noticed(list(names))}</span>
        </>
      }
      trailing={<span class="quiet small">{times > 1 ? words.times(number(times)) : time(at)}</span>}
    >
      <div class="stack">
        {noticed.map((disclosure) => (
          <Party key={disclosure.who} {...disclosure} />
        ))}
      </div>
    </Fold>
  );
}

function Party(disclosure: Disclosure) {
  const { network } = useSession();
  const role = roleOf(disclosure, network);
  const isSimulated = network.developmentRoot !== undefined;
  const { learned, notLearned } = knowledgeOf(disclosure.action, role, { isSimulated });
  return (
    <section>
      <h3>{nameOf(disclosure, role)}</h3>
      <div class="learned-facts">
        <Facts title={words.learned} facts={learned} />
        <Facts title={words.notLearned} facts={notLearned} />
      </div>
    </section>
  );
}

function nameOf({ who, action }: Disclosure, role: Role): string {
  return role === "recipient" && action === "claimGift" ? words.giver : words.roles[role](who);
}

function Facts({ title, facts }: { readonly title: string; readonly facts: readonly Fact[] }) {
  if (facts.length === 0) return null;
  return (
    <div>
      <p class="quiet small">{title}</p>
      <ul class="learned-list">
        {facts.map((fact) => (
          <li key={fact}>{words.facts[fact]}</li>
        ))}
      </ul>
    </div>
  );
}
