import { Button, day, LinkButton, List, list, Notice, Page, Row, Section, toast } from "@mobilecoin-ts/ui";
import { describeEntry } from "../../activity/entry-title.ts";
import { listedAmount } from "../../activity/listed-amount.ts";
import { messages as activityMessages } from "../../activity/messages.ts";
import { MaskableMoney } from "../../masking/maskable-money.tsx";
import { readDeviceStatus } from "../../session/device-status.ts";
import { type HistoryEntry, type Session, tokenOf, useSession } from "../../session/index.ts";
import { messages as syncMessages } from "../../sync/messages.ts";
import { messages } from "./messages.ts";

/** Shows activity from other devices that use the same recovery phrase. */
export function DevicesPage() {
  const { network } = useSession();
  const { alerts, unchecked } = readDeviceStatus(useSession());
  // A cancellation or a merge also needs the account's keys, but sends nothing to anyone.
  const hasOutflow = alerts.some(({ entries }) => entries.some(({ change }) => change < 0n));
  const title = hasOutflow ? messages.detected : messages.used;
  return (
    <Page title={messages.title} back="/settings">
      <p>{messages.intro}</p>
      {alerts.length + unchecked.length === 0 && <Notice tone="good" title={messages.none} />}
      {alerts.length > 0 && (
        <Notice tone={hasOutflow ? "failed" : "warning"} title={title}>
          {messages.detectedText}
        </Notice>
      )}
      {alerts.map(({ id, name, entries, accept }) => (
        <Section key={id} title={name}>
          <List label={title}>
            {entries.map((entry) => (
              <Row
                key={entry.id}
                title={titleOf(entry, network)}
                detail={entry.time !== undefined && day(Number(entry.time) * 1000)}
                trailing={<MaskableMoney {...listedAmount(entry)} token={tokenOf(network, entry.tokenId)} />}
              />
            ))}
          </List>
          <div class="button-row">
            <Button onClick={() => void accept().catch(() => toast(syncMessages.saveFailed))}>
              {messages.wasMe}
            </Button>
            <LinkButton kind="danger" to="/settings/accounts/add">
              {messages.wasNotMe}
            </LinkButton>
          </div>
        </Section>
      ))}
      {unchecked.length > 0 && (
        <Notice tone="lagging" title={messages.unchecked(list(unchecked))}>
          {messages.uncheckedText}
        </Notice>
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
        <p>{messages.allAccounts}</p>
      </Section>
    </Page>
  );
}

/** Returns an entry's headline in Activity. A name alone would not show that the funds went to that person. */
function titleOf(entry: HistoryEntry, network: Session["network"]): string {
  const { title } = describeEntry(entry, network);
  const isName = entry.category === "sent" && entry.name !== undefined && !entry.isTransfer;
  return isName ? activityMessages.sentTo(title) : title;
}
