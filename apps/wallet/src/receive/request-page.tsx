import { Button, CopyButton, Notice, Page, Section, ShareButton } from "@mobilecoin-ts/ui";
import { EntryDays } from "../activity/entry-days.tsx";
import { entryPage } from "../activity/entry-pages.ts";
import { OlderHistory } from "../activity/older-history.tsx";
import { useMaskableAmount } from "../masking/hidden-amounts.ts";
import { MaskableMoney } from "../masking/maskable-money.tsx";
import { tokenOf, useAccount, useSession } from "../session/index.ts";
import { CodeCard } from "../sharing/code-card.tsx";
import { ForOtherWallets } from "../sharing/for-other-wallets.tsx";
import { mobLink, webLink } from "../sharing/links.ts";
import type { StoredRequest } from "../vault/records/request-records.ts";
import { messages } from "./messages.ts";
import { type RequestState, requestStateOf } from "./requests.ts";
import { SyncNotice } from "./sync-notice.tsx";
import "../pay/actions.css";

export interface RequestPageProps {
  readonly request: StoredRequest;
  readonly onDelete: () => void;
}

/** Shows a shareable payment request and whether it has been paid. */
export function RequestPage({ request, onDelete }: RequestPageProps) {
  const { network } = useSession();
  const { history, historyState } = useAccount().view.value;
  const { tokenId, note, code } = request;
  const token = tokenOf(network, tokenId);
  const status = requestStateOf(request, history);
  const { state, payments } = status;
  const isPaid = state === "paid";
  return (
    <Page title={note === "" ? messages.request : note} back="/receive">
      {request.amount === undefined ? (
        <p class="quiet">{messages.anyAmount}</p>
      ) : (
        <MaskableMoney value={request.amount} token={token} size="balance" />
      )}
      {historyState === "complete" && state !== "open" && (
        <ReceivedNotice request={request} status={status} />
      )}
      {payments.some((payment) => payment.tokenId !== tokenId) && (
        <Notice tone="warning" title={messages.wrongToken}>
          {messages.wrongTokenExplanation(token.symbol)}
        </Notice>
      )}
      {!isPaid && (
        <>
          <CodeCard value={mobLink(code)} label={messages.request} />
          <div class="actions">
            <CopyButton text={webLink(code)} kind="main">
              {messages.copyLink}
            </CopyButton>
            <ShareButton title={note} url={webLink(code)} />
          </div>
          {historyState === "complete" && state === "open" && (
            <Notice title={messages.states.open}>{messages.openExplanation}</Notice>
          )}
          <SyncNotice />
          <ForOtherWallets code={code} label={messages.requestCode} />
        </>
      )}
      <OlderHistory />
      {payments.length > 0 && (
        <Section title={messages.payments}>
          <div>
            <EntryDays days={entryPage(payments, 0)} />
          </div>
        </Section>
      )}
      <div class="stack stack-close">
        <Button full onClick={onDelete}>
          {messages.delete}
        </Button>
        <p class="quiet small">{messages.deleteExplanation}</p>
      </div>
    </Page>
  );
}

interface ReceivedNoticeProps {
  readonly request: StoredRequest;
  readonly status: RequestState;
}

/** Reports the amount received. Any payment settles a request without an amount, so the amount is the headline. */
function ReceivedNotice({ request, status: { state, received } }: ReceivedNoticeProps) {
  const token = tokenOf(useSession().network, request.tokenId);
  const amount = useMaskableAmount();
  const total = amount(received, token);
  if (request.amount === undefined) return <Notice tone="good" title={messages.receivedTotal(total)} />;
  return state === "paid" ? (
    <Notice tone="good" title={messages.states.paid}>
      {messages.receivedTotal(total)}
    </Notice>
  ) : (
    <Notice tone="lagging" title={messages.states.partial}>
      {messages.partialExplanation(total, amount(request.amount - received, token))}
    </Notice>
  );
}
