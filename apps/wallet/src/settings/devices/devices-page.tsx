import { Button, day, LinkButton, List, Money, Notice, Page, Row, Section } from "@mobilecoin-ts/ui";
import { listedAmount } from "../../home/listed-amount.ts";
import { tokenOf, useAccount, useSession } from "../../session/index.ts";
import { messages } from "./messages.ts";

/** Shows activity from other devices that use the same recovery phrase. */
export function DevicesPage() {
  const { network } = useSession();
  const { view, acceptElsewhere } = useAccount();
  const { madeElsewhere } = view.value;
  return (
    <Page title={messages.title} back="/settings">
      <p>{messages.intro}</p>
      {madeElsewhere.length === 0 ? (
        <Notice tone="good" title={messages.none} />
      ) : (
        <>
          <Notice tone="failed" title={messages.detected}>
            {messages.detectedText}
          </Notice>
          <List label={messages.detected}>
            {madeElsewhere.map((entry) => (
              <Row
                key={entry.id}
                title={entry.person === undefined ? messages.sent : messages.sentTo(entry.person.name)}
                detail={entry.time !== undefined && day(Number(entry.time) * 1000)}
                trailing={<Money {...listedAmount(entry)} token={tokenOf(network, entry.tokenId)} />}
              />
            ))}
          </List>
          <div class="button-row">
            <Button onClick={() => void acceptElsewhere()}>{messages.wasMe}</Button>
            <LinkButton kind="danger" to="/settings/accounts/add">
              {messages.wasNotMe}
            </LinkButton>
          </div>
        </>
      )}
      <Section title={messages.syncing}>
        <ul class="plain-list">
          <li>{messages.syncedBalance}</li>
          <li>{messages.notSynced}</li>
          <li>{messages.conflict}</li>
        </ul>
      </Section>
      <Section title={messages.detection}>
        <p>{messages.detectionText}</p>
      </Section>
    </Page>
  );
}
