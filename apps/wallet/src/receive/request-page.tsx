import {
  amount as amountText,
  Button,
  CopyButton,
  Money,
  Notice,
  Page,
  ShareButton,
} from "@mobilecoin-ts/ui";
import { tokenOf, useAccount, useSession } from "../session/index.ts";
import { CodeCard } from "./code-card.tsx";
import { ForOtherWallets } from "./for-other-wallets.tsx";
import { mobLink, webLink } from "./links.ts";
import { type KeptRequest, requestStateOf } from "./requests.ts";
import { StandingNotice } from "./standing-notice.tsx";
import { words } from "./words.ts";
import "../pay/actions.css";

export interface RequestPageProps {
  readonly request: KeptRequest;
  readonly onRemove: () => void;
}

/** Shows a shareable payment request and whether it has been paid. */
export function RequestPage({ request, onRemove }: RequestPageProps) {
  const { network } = useSession();
  const { history } = useAccount().view.value;
  const { amount, tokenId, note, code } = request;
  const token = tokenOf(network, tokenId);
  const { state, received, payments } = requestStateOf(request, history);
  const isPaid = state === "paid";
  return (
    <Page title={note === "" ? words.request : note} back="/receive">
      {amount === undefined ? (
        !isPaid && <p class="quiet">{words.anyAmount}</p>
      ) : (
        <Money value={amount} token={token} size="balance" />
      )}
      {isPaid ? (
        <Notice tone="good" title={words.paid}>
          {payments.map(({ id, amount: paid, person }) => (
            <p key={id}>{words.paidBy(amountText(paid, token), person?.name ?? words.unknown)}</p>
          ))}
        </Notice>
      ) : (
        <>
          <CodeCard value={mobLink(code)} label={words.request} />
          <div class="actions">
            <CopyButton text={webLink(code)} kind="main">
              {words.copyLink}
            </CopyButton>
            <ShareButton title={note} url={webLink(code)} />
          </div>
          {state === "partly" && amount !== undefined ? (
            <Notice
              tone="lagging"
              title={words.partly(amountText(received, token), amountText(amount - received, token))}
            />
          ) : (
            <Notice title={words.waiting}>{words.waitingAdvice}</Notice>
          )}
          <StandingNotice />
          <ForOtherWallets code={code} label={words.code} />
        </>
      )}
      <div class="stack stack-close">
        <Button full onClick={onRemove}>
          {isPaid ? words.remove : words.withdraw}
        </Button>
        {!isPaid && <p class="quiet small">{words.withdrawWhy}</p>}
      </div>
    </Page>
  );
}
