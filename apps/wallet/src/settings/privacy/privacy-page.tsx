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
import { describeLink, hasSimulatedEnclaves, isLinkAction } from "../../privacy/knowledge.ts";
import { messages as privacyMessages } from "../../privacy/messages.ts";
import { PartyKnowledge } from "../../privacy/party-knowledge.tsx";
import { useSession } from "../../session/index.ts";
import { daysOf, type Event, listParties, type Party, summarizeEvent } from "./disclosure-summary.ts";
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
  const { action, times, at } = event;
  const { learned, hidden } = summarizeEvent(event, network);
  return (
    <Fold
      title={
        <>
          <span class="disclosure-title">
            {messages.actions[action]}
            <span class="quiet small">{times > 1 ? messages.times(number(times)) : time(at)}</span>
          </span>
          {learned && <span class="disclosure-summary">{messages.learned[learned]}</span>}
          {hidden && <span class="disclosure-summary">{messages.hidden[hidden]}</span>}
        </>
      }
    >
      <div class="stack">
        {listParties(event, network).map((party) => (
          <PartyKnowledge
            key={party.role}
            name={nameParty(event, party)}
            action={action === "pay" ? "payOrBurn" : action}
            party={party.role}
          />
        ))}
      </div>
    </Fold>
  );
}

function nameParty({ action }: Event, { role, hosts }: Party): string {
  if (role === "recipient" && isLinkAction(action))
    return privacyMessages.parties[describeLink(action).party];
  return messages.roles[role](list(hosts));
}
