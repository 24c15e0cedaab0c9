import { Button, CopyButton, date, Notice, Page, ShareButton } from "@mobilecoin-ts/ui";
import { useState } from "preact/hooks";
import { claimPath } from "../../codes/gift-link.ts";
import { tokenOf, useAccount, useSession } from "../../session/index.ts";
import { CodeCard } from "../../sharing/code-card.tsx";
import { ForOtherWallets } from "../../sharing/for-other-wallets.tsx";
import { appLink } from "../../sharing/links.ts";
import { giftSpend } from "../../spend/link-spends.ts";
import { needsPassword } from "../../spend/needs-password.ts";
import { usePasswordGate } from "../../spend/password-gate.tsx";
import { CancelButton } from "../cancel-button.tsx";
import type { ListedGift } from "./gift-list.ts";
import { GiftSummary } from "./gift-summary.tsx";
import { messages } from "./messages.ts";
import "../actions.css";

/** How long the password that created a gift also reveals its link, in milliseconds. */
const JUST_CREATED_MS = 2 * 60_000;

export interface GiftPageProps {
  readonly gift: ListedGift;
  readonly onDismissReminder: () => void;
}

/** Shows a gift's status and, while it is unclaimed, its link. */
export function GiftPage({ gift, onDismissReminder }: GiftPageProps) {
  const { network } = useSession();
  const { value, tokenId, note, state } = gift;
  return (
    <Page title={note || messages.gift} back="/gifts">
      <GiftSummary isOwn value={value} token={tokenOf(network, tokenId)} status={messages.states[state]} />
      {state === "claimable" ? (
        <UnclaimedGift {...{ gift, onDismissReminder }} />
      ) : (
        <p>{messages.outcomes[state]}</p>
      )}
    </Page>
  );
}

function UnclaimedGift({ gift, onDismissReminder }: GiftPageProps) {
  const account = useAccount();
  const { code, isDue, remindAt } = gift;
  return (
    <>
      {isDue && (
        <Notice
          tone="lagging"
          title={messages.overdue}
          action={<Button onClick={onDismissReminder}>{messages.dismissReminder}</Button>}
        >
          {messages.overdueText}
        </Notice>
      )}
      <Notice tone="warning" title={messages.secretTitle}>
        {messages.secretText}
      </Notice>
      <GiftLink key={code} gift={gift} />
      {!isDue && remindAt !== undefined && <p class="quiet small">{messages.remindsOn(date(remindAt))}</p>}
      <CancelButton text={messages.cancel} spend={giftSpend(account, "cancelGift", gift)} receives={gift} />
    </>
  );
}

/** Shows a gift's link. Anyone who sees it can take the funds, so a large gift needs the password, like a payment. */
function GiftLink({ gift: { value, tokenId, code, fundingId } }: { readonly gift: ListedGift }) {
  const { network, settings } = useSession();
  const { payments } = useAccount();
  const token = tokenOf(network, tokenId);
  const attempt = fundingId === undefined ? undefined : payments.attempts.value.get(fundingId);
  const isJustCreated = attempt !== undefined && Date.now() - attempt.startedAt < JUST_CREATED_MS;
  const [isShown, setShown] = useState(
    () => !needsPassword({ amount: value }, token, settings.values.value.passwordThreshold) || isJustCreated,
  );
  const gate = usePasswordGate(value, token, () => setShown(true));
  if (!isShown) {
    return (
      <>
        <Button kind="main" full onClick={gate.confirm}>
          {messages.showLink}
        </Button>
        {gate.prompt}
      </>
    );
  }
  const link = appLink(claimPath(code));
  return (
    <>
      <div class="actions">
        <CopyButton text={link} kind="main">
          {messages.copyLink}
        </CopyButton>
        <ShareButton url={link} />
      </div>
      <CodeCard value={link} label={messages.link} />
      <p class="quiet small">{messages.supportedWallets}</p>
      <ForOtherWallets code={code} label={messages.code} />
    </>
  );
}
