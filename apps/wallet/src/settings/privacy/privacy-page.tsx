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
import { hasSimulatedEnclaves, type Role } from "../../privacy/knowledge.ts";
import { PartyKnowledge } from "../../privacy/party-knowledge.tsx";
import { type Disclosure, useSession } from "../../session/index.ts";
import { daysOf, type Event, roleOf } from "./disclosure-summary.ts";
import { messages } from "./messages.ts";

/** Shows the disclosure log, grouped by day. */
export function PrivacyPage() {
  const { disclosures, network } = useSession();
  const [isConfirming, setConfirming] = useState(false);
  const days = daysOf(disclosures.all.value);
  const clear = async () => {
    await disclosures.clear();
    setConfirming(false);
  };
  return (
    <Page title={messages.title} back="/settings">
      <p>{messages.intro}</p>
      {hasSimulatedEnclaves(network) && (
        <Notice tone="lagging" title={messages.simulated}>
          {messages.simulatedDetail}
        </Notice>
      )}
      {days.length === 0 && <Empty>{messages.empty}</Empty>}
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
          <Button onClick={() => setConfirming(true)}>{messages.clear}</Button>
        </div>
      )}
      <Sheet
        open={isConfirming}
        onClose={() => setConfirming(false)}
        title={messages.clearTitle}
        actions={
          <>
            <Button onClick={() => setConfirming(false)}>{messages.cancel}</Button>
            <Button kind="danger" onClick={() => void clear()}>
              {messages.clear}
            </Button>
          </>
        }
      >
        <p>{messages.clearDetail}</p>
      </Sheet>
    </Page>
  );
}

function EventFold({ event }: { readonly event: Event }) {
  const { network } = useSession();
  const { action, observers, times, at } = event;
  const names = observers.map((disclosure) => nameOf(disclosure, roleOf(disclosure, network)));
  return (
    <Fold
      title={
        <>
          {messages.actions[action]}
          <span class="disclosure-names">{messages.visibleTo(list(names))}</span>
        </>
      }
      trailing={<span class="quiet small">{times > 1 ? messages.times(number(times)) : time(at)}</span>}
    >
      <div class="stack">
        {observers.map((disclosure) => (
          <Party key={disclosure.who} {...disclosure} />
        ))}
      </div>
    </Fold>
  );
}

function Party(disclosure: Disclosure) {
  const role = roleOf(disclosure, useSession().network);
  return <PartyKnowledge name={nameOf(disclosure, role)} action={disclosure.action} party={role} />;
}

function nameOf({ who, action }: Disclosure, role: Role): string {
  return role === "recipient" && action === "claimGift" ? messages.giftSender : messages.roles[role](who);
}
