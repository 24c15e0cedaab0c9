import { Button, Link, LinkButton, Notice, Sheet, toast, When } from "@mobilecoin-ts/ui";
import { useSignal } from "@preact/signals";
import type { ComponentChildren } from "preact";
import { timeOf } from "../activity/entry-facts.ts";
import { labelEntry } from "../activity/entry-title.ts";
import { listedAmount } from "../activity/listed-amount.ts";
import { MaskableMoney } from "../masking/maskable-money.tsx";
import { readDeviceStatus } from "../session/device-status.ts";
import { type AccountView, type HistoryEntry, tokenOf, useAccount, useSession } from "../session/index.ts";
import { messages as syncMessages } from "../sync/messages.ts";
import { messages } from "./messages.ts";
import "./notices.css";

/** The maximum number of transactions listed in the notice about other devices. */
const MAX_LISTED = 3;

/** Shows only the first of its notices until the user asks for the rest. Each notice must be a single element. */
export function NoticeStack({ children }: { readonly children: ComponentChildren }) {
  const isExpanded = useSignal(false);
  return (
    <div class="notice-stack">
      <div class={isExpanded.value ? "notice-stack-items" : "notice-stack-items notice-stack-collapsed"}>
        {children}
      </div>
      <Button
        kind="quiet"
        onClick={() => {
          isExpanded.value = !isExpanded.value;
        }}
      >
        {isExpanded.value ? messages.fewerNotices : messages.moreNotices}
      </Button>
    </div>
  );
}

/** Warns about each unselected account from which another device has spent. */
export function OtherAccountNotices() {
  const session = useSession();
  const alerts = readDeviceStatus(session).alerts.filter(({ id }) => id !== session.account.value.id);
  const review = (id: string) => session.chooseAccount(id).catch(() => toast(messages.switchFailed));
  return (
    <>
      {alerts.map(({ id, name }) => (
        <div key={id} class="other-account-alert">
          <Notice
            tone="warning"
            title={messages.otherAccountTitle(name)}
            action={<Button onClick={() => void review(id)}>{messages.reviewActivity}</Button>}
          />
        </div>
      ))}
    </>
  );
}

/** Shows a reminder until the user has verified their written copy of the recovery phrase. */
export function BackupReminder() {
  if (useAccount().provenAt !== undefined) return null;
  return (
    <Notice
      tone="warning"
      title={messages.backupTitle}
      action={<LinkButton to="/settings/phrase">{messages.backUp}</LinkButton>}
    >
      {messages.backupExplanation}
    </Notice>
  );
}

/** Asks the user to confirm transactions that were made elsewhere with this account's keys. */
export function OtherDeviceNotice({ view: { madeElsewhere } }: { readonly view: AccountView }) {
  const { acceptElsewhere } = useAccount();
  const isHelpOpen = useSignal(false);
  const count = madeElsewhere.length;
  if (count === 0) return null;
  return (
    <div>
      <Notice
        tone="warning"
        title={messages.otherDeviceTitle}
        action={
          <div class="button-row">
            <Button onClick={() => void acceptElsewhere().catch(() => toast(syncMessages.saveFailed))}>
              {messages.recognized}
            </Button>
            <Button
              onClick={() => {
                isHelpOpen.value = true;
              }}
            >
              {messages.notRecognized}
            </Button>
          </div>
        }
      >
        <p>{messages.otherDeviceExplanation(count)}</p>
        <ul class="other-device-entries">
          {madeElsewhere.slice(0, MAX_LISTED).map((entry) => (
            <OtherDeviceEntry key={entry.id} entry={entry} />
          ))}
          {count > MAX_LISTED && (
            <li>
              <Link to="/history">{messages.otherDeviceMore(count - MAX_LISTED)}</Link>
            </li>
          )}
        </ul>
      </Notice>
      <SecureAccountSheet
        open={isHelpOpen.value}
        onClose={() => {
          isHelpOpen.value = false;
        }}
      />
    </div>
  );
}

function OtherDeviceEntry({ entry }: { readonly entry: HistoryEntry }) {
  const { network } = useSession();
  const timestamp = timeOf(entry);
  return (
    <li>
      <Link to={`/history/${encodeURIComponent(entry.id)}`}>
        {labelEntry(entry)}
        {timestamp !== undefined && (
          <>
            {" · "}
            <When time={timestamp} />
          </>
        )}
      </Link>
      <MaskableMoney {...listedAmount(entry)} token={tokenOf(network, entry.tokenId)} />
    </li>
  );
}

export interface SecureAccountSheetProps {
  readonly open: boolean;
  readonly onClose: () => void;
}

/** Explains what to do if someone else has the account's keys. */
export function SecureAccountSheet({ open, onClose }: SecureAccountSheetProps) {
  const { create, move, share } = messages.secureSteps;
  return (
    <Sheet
      open={open}
      onClose={onClose}
      title={messages.secureTitle}
      actions={
        <LinkButton kind="main" full to="/settings/accounts/add">
          {messages.addAccount}
        </LinkButton>
      }
    >
      <div class="stack">
        <p>{messages.secureExplanation}</p>
        <ol class="secure-account-steps">
          <li>{create}</li>
          <li>{move}</li>
          <li>{share}</li>
        </ol>
      </div>
    </Sheet>
  );
}
