import { List, Page } from "@mobilecoin-ts/ui";
import { BURN } from "../recipients/payee.ts";
import { SessionProvider } from "../session/index.ts";
import {
  SAMPLE_CODE,
  sampleContacts,
  sampleEntry,
  sampleSession,
} from "../session/testing/sample-session.ts";
import { EntryRow } from "./entry-row.tsx";

const address = SAMPLE_CODE;
const sent = { kind: "sent", amount: 2_500_000_000_000n } as const;

const entries = [
  sampleEntry(0, { ...sent, address, person: sampleContacts[0] }),
  sampleEntry(1, { ...sent, address }),
  sampleEntry(2, { ...sent, address, recipients: 3 }),
  sampleEntry(3, { ...sent, address, recipients: 3, person: sampleContacts[0] }),
  sampleEntry(4, { ...sent, address: BURN.address }),
  sampleEntry(5, sent),
  sampleEntry(6, { ...sent, category: "giftCreated", giftNote: "Ann’s birthday" }),
];

export const stories = {
  "activity/recipients": () => (
    <SessionProvider value={sampleSession()}>
      <Page title="Activity">
        <List>
          {entries.map((entry) => (
            <EntryRow key={entry.id} entry={entry} />
          ))}
        </List>
      </Page>
    </SessionProvider>
  ),
};
